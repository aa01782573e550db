package io.muster.world.account;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.HttpCaller;
import io.muster.node.status.HttpCaller.HttpReply;
import io.muster.node.time.RunClock;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;

import static io.muster.node.text.PlainJson.JSON;

/** The HTTP requests to one external service. It reports when the service fails, and when it is back. */
public final class ServiceRequests
{
    public static final String URL_RULE = " must be a URL with https, or with http and a loopback address";

    private static final int TIMEOUT_MS = 3_000;
    private static final int REPLY_BYTES_MAX = 256 * 1024;
    private static final HttpCaller HTTP = HttpCaller.of(TIMEOUT_MS).withReplyBytesMax(REPLY_BYTES_MAX);
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[::1]");

    private final AtomicBoolean isAway = new AtomicBoolean();
    private final String service;
    private final Consumer<String> warnings;

    /** Takes what it needs from a reply. */
    @FunctionalInterface
    interface ReplyReader<T>
    {
        /** Reads a reply. @throws IOException with a message for the log if the reply cannot be used. */
        T read(JsonNode reply) throws IOException;
    }

    ServiceRequests(final String service, final Consumer<String> warnings)
    {
        this.service = service;
        this.warnings = warnings;
    }

    /** True if nobody in the network can read or forge the traffic to a URL. */
    public static boolean isSecure(final String url)
    {
        try
        {
            final URI uri = new URI(url);
            return uri.getHost() != null && uri.getUserInfo() == null && ("https".equals(uri.getScheme()) ||
                "http".equals(uri.getScheme()) && LOOPBACK.matcher(uri.getHost()).matches());
        }
        catch (final URISyntaxException ex)
        {
            return false;
        }
    }

    /** True if the last request has failed. */
    boolean isAway()
    {
        return isAway.get();
    }

    /** Gets a JSON document without following redirects. This method blocks. */
    <T> T get(final String url, final ReplyReader<T> reader) throws IOException
    {
        try
        {
            final T result = reader.read(fetch(url));
            if (isAway.getAndSet(false))
            {
                warnings.accept(service + " is back");
            }
            return result;
        }
        catch (final IOException ex)
        {
            if (!isAway.getAndSet(true))
            {
                warnings.accept(ErrorCode.ISSUER_AWAY.exception(service + ": " + ex.getMessage()).getMessage());
            }
            throw ex;
        }
    }

    /** The URL may contain a key, and the JDK's exceptions may quote the URL. So only their class is passed on. */
    static JsonNode fetch(final String url) throws IOException
    {
        final HttpReply reply;
        try
        {
            reply = send(url);
            if (reply.isOk())
            {
                return JSON.readTree(reply.body());
            }
        }
        catch (final IOException | IllegalArgumentException ex)
        {
            throw new IOException("no valid reply (" + ex.getClass().getSimpleName() + ")");
        }
        throw new IOException("HTTP status " + reply.status());
    }

    /** A login must not fail because the server did not run during its request. */
    private static HttpReply send(final String url) throws IOException
    {
        final Map<String, String> headers = Map.of("Accept", "application/json");
        final long pausedNs = RunClock.INSTANCE.pausedNs();
        try
        {
            return HTTP.send(url, headers, null);
        }
        catch (final IOException ex)
        {
            if (!RunClock.INSTANCE.wasHeldUp(pausedNs))
            {
                throw ex;
            }
            return HTTP.send(url, headers, null);
        }
    }
}
