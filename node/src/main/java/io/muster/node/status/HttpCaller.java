package io.muster.node.status;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;

/**
 * The HTTP client of all processes: for status pages, host agents, the admin API and the services that check logins. It
 * follows no redirect, and never repeats a POST. Any thread may use it.
 * <p>
 * It uses {@link HttpURLConnection}. The client of {@code java.net.http} would make each command slower: it loads TLS,
 * and its selector thread delays the exit of the JVM.
 *
 * @param trustOrNull   the authorities for {@code https}; null for those of the JVM.
 * @param replyBytesMax a longer body is not read to its end, and the request fails.
 */
public record HttpCaller(int connectTimeoutMs, int replyTimeoutMs, SSLContext trustOrNull, int replyBytesMax)
{
    /** A whole reply. The JDK drops the body of the status 401 to a POST. */
    public record HttpReply(int status, byte[] body)
    {
        public boolean isOk()
        {
            return status == HttpURLConnection.HTTP_OK;
        }

        public String text()
        {
            return new String(body, StandardCharsets.UTF_8);
        }
    }

    /** Returns a client with one timeout, which trusts the authorities of the JVM. */
    public static HttpCaller of(final int timeoutMs)
    {
        return new HttpCaller(timeoutMs, timeoutMs, null, Integer.MAX_VALUE);
    }

    public HttpCaller withReplyTimeout(final int timeoutMs)
    {
        return new HttpCaller(connectTimeoutMs, timeoutMs, trustOrNull, replyBytesMax);
    }

    public HttpCaller withTrust(final SSLContext trust)
    {
        return new HttpCaller(connectTimeoutMs, replyTimeoutMs, trust, replyBytesMax);
    }

    public HttpCaller withReplyBytesMax(final int bytesMax)
    {
        return new HttpCaller(connectTimeoutMs, replyTimeoutMs, trustOrNull, bytesMax);
    }

    /**
     * Sends a request, and reads the reply of any status.
     *
     * @param bodyOrNull of a POST; null for a GET.
     * @throws IOException if there is no reply in time, only a part of a reply, or too long a reply.
     */
    public HttpReply send(final String url, final Map<String, String> headers, final byte[] bodyOrNull)
        throws IOException
    {
        final HttpURLConnection connection = open(url);
        connection.setRequestProperty("Accept", "*/*");
        headers.forEach(connection::setRequestProperty);
        if (bodyOrNull != null)
        {
            // The JDK would send a buffered body again if the connection closed before the reply.
            connection.setDoOutput(true);
            connection.setFixedLengthStreamingMode(bodyOrNull.length);
            try (OutputStream out = connection.getOutputStream())
            {
                out.write(bodyOrNull);
            }
        }
        return read(connection);
    }

    /** Only encrypted requests use the proxy of the JVM, since the others would show it their tokens. */
    private HttpURLConnection open(final String url) throws IOException
    {
        final URL target = URI.create(url).toURL();
        final HttpURLConnection connection = (HttpURLConnection)
            (url.startsWith("https:") ? target.openConnection() : target.openConnection(Proxy.NO_PROXY));
        if (trustOrNull != null && connection instanceof HttpsURLConnection encrypted)
        {
            encrypted.setSSLSocketFactory(trustOrNull.getSocketFactory());
        }
        connection.setConnectTimeout(connectTimeoutMs);
        connection.setReadTimeout(replyTimeoutMs);
        connection.setInstanceFollowRedirects(false);
        return connection;
    }

    private HttpReply read(final HttpURLConnection connection) throws IOException
    {
        final int status = connection.getResponseCode();
        try (InputStream in = status < HttpURLConnection.HTTP_BAD_REQUEST ?
            connection.getInputStream() : connection.getErrorStream())
        {
            final byte[] body = in == null ? new byte[0] : in.readNBytes(replyBytesMax);
            if (body.length == replyBytesMax && in.read() >= 0)
            {
                throw new IOException("the reply is longer than " + replyBytesMax + " bytes");
            }
            if (in != null && body.length < connection.getContentLengthLong())
            {
                throw new EOFException("the reply is shorter than announced");
            }
            return new HttpReply(status, body);
        }
    }
}
