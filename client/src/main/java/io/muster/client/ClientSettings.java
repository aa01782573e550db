package io.muster.client;

import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

/**
 * The settings of a {@link Client}, which reads them once in its constructor. Only {@link #sessionNodes} has no
 * default.
 */
public final class ClientSettings
{
    /** Initial session nodes. The full list is requested from the first one that replies. */
    public List<SessionNode> sessionNodes = List.of();

    /**
     * The certificates to trust, from {@link Trust}; null for no TLS. With a value every connection uses TLS, and the
     * certificate of a node must be for the host name by which the client reaches it. With a {@code wss}
     * address, null stands for {@link Trust#system}.
     */
    public SSLContext tls;

    /** True if play travels over UDP where the session node offers that, and the network lets it through. */
    public boolean datagrams = true;

    /** The region that players prefer to the nearest one, as long as it replies; empty for none. */
    public String region = "";

    /** Maximum number of unacknowledged inputs of one player, 1 to 4,096; {@link Player#input} refuses more. */
    public int inputsMax = 64;

    /** Maximum size of the unacknowledged inputs of one player in bytes, at least 1,024. No input may be longer. */
    public int inputBytesMax = 8 * 1024;

    /**
     * Size of a player's send buffer in bytes, at least 2,048. The buffer holds at least the longest login, which is
     * 9,216 bytes and more than two of the longest inputs. Messages that do not fit are sent later.
     */
    public int sendBytesMax = 8 * 1024;

    /** Timeout for opening a TCP connection, after which another session node is tried. */
    public long connectTimeoutNs = TimeUnit.SECONDS.toNanos(2);

    /** Timeout for the reply to a login or resume, after which another session node is tried. */
    public long entryTimeoutNs = TimeUnit.SECONDS.toNanos(5);

    /** Timeout of a query, after which it is sent again. */
    public long queryTimeoutNs = TimeUnit.SECONDS.toNanos(3);

    /** Pause after the first failed attempt to connect. It doubles with each further failure. */
    public long retryMinNs = TimeUnit.MILLISECONDS.toNanos(50);

    /** Longest pause between two attempts to connect. */
    public long retryMaxNs = TimeUnit.SECONDS.toNanos(2);

    /**
     * Longest pause before a player of a stopping session node connects to another one. Each player draws its own, so
     * that they do not all log in at once.
     */
    public long stopSpreadNs = TimeUnit.SECONDS.toNanos(1);

    /** Time after which the list of session nodes is requested again with the next connection. */
    public long checkInEveryNs = TimeUnit.MINUTES.toNanos(1);

    /** Seed of the choice of session nodes and of the random pauses, for tests; 0 draws one. Ids are always random. */
    public long seed;

    void check()
    {
        require(!sessionNodes.isEmpty(), "sessionNodes must contain at least one session node");
        require(inputsMax >= 1 && inputsMax <= 4_096, "inputsMax must be 1 to 4,096");
        require(inputBytesMax >= 1_024, "inputBytesMax must be at least 1,024");
        require(sendBytesMax >= 2_048, "sendBytesMax must be at least 2,048");
        require(stopSpreadNs >= 0, "stopSpreadNs must not be negative");
        require(retryMinNs > 0 && retryMinNs <= retryMaxNs, "retryMinNs must be above 0 and not above retryMaxNs");
    }

    private static void require(final boolean holds, final String sentence)
    {
        if (!holds)
        {
            throw new IllegalArgumentException(sentence);
        }
    }
}
