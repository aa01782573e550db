package io.muster.client.wire;

import org.agrona.DirectBuffer;

import java.net.ProtocolException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.regex.Pattern;

/** The HTTP request that opens one WebSocket connection (RFC 6455), and the check of the response. */
final class WebSocketHandshake
{
    private static final String ACCEPT_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private static final String SWITCHING = "HTTP/1.1 101";
    private static final String END = "\r\n\r\n";
    /** The replies of a session node and of a proxy that expect TLS. */
    private static final String TLS_ADVICE = "connect to wss://";
    private static final String TLS_ALERT = "\u0015\u0003";
    private static final int KEY_BYTES = 16;
    private static final SecureRandom KEYS = new SecureRandom();

    private final URI url;
    private final String key;

    /** The peer has refused a request without TLS. */
    static final class TlsPeerException extends ProtocolException
    {
        private static final long serialVersionUID = 1;

        TlsPeerException()
        {
            super("the session node uses TLS, but the client does not");
        }
    }

    WebSocketHandshake(final URI url)
    {
        this.url = URI.create(url.toASCIIString());
        final byte[] nonce = new byte[KEY_BYTES];
        KEYS.nextBytes(nonce);
        key = Base64.getEncoder().encodeToString(nonce);
    }

    String request()
    {
        return "GET " + (url.getRawPath().isEmpty() ? "/" : url.getRawPath()) +
            (url.getRawQuery() == null ? "" : "?" + url.getRawQuery()) + " HTTP/1.1\r\nHost: " + url.getRawAuthority() +
            "\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: " + key +
            END;
    }

    /**
     * Returns the length of the response, or 0 while the response is incomplete.
     *
     * @throws ProtocolException if the peer does not accept the connection.
     */
    int read(final DirectBuffer buffer, final int offset, final int available) throws ProtocolException
    {
        final String text = buffer.getStringWithoutLengthAscii(offset, available);
        if (!text.startsWith(SWITCHING) && !SWITCHING.startsWith(text))
        {
            throw text.contains(TLS_ADVICE) || text.startsWith(TLS_ALERT) ?
                new TlsPeerException() : new ProtocolException(url + " does not accept WebSocket connections");
        }
        final int end = text.indexOf(END);
        if (end < 0 && available < Connection.FRAME_BYTES_MAX)
        {
            return 0;
        }
        final Pattern proof = Pattern.compile("(?m)^(?i:Sec-WebSocket-Accept):\\h*\\Q" + accept(key) + "\\E\\h*$");
        if (end < 0 || !proof.matcher(text).region(0, end).find())
        {
            throw new ProtocolException(url + " sent an invalid response to the WebSocket handshake");
        }
        return end + END.length();
    }

    /** Returns the value with which a server accepts a key. */
    static String accept(final String key)
    {
        try
        {
            return Base64.getEncoder().encodeToString(
                MessageDigest.getInstance("SHA-1").digest((key + ACCEPT_SUFFIX).getBytes(StandardCharsets.US_ASCII)));
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new IllegalStateException("every JVM has SHA-1", ex);
        }
    }
}
