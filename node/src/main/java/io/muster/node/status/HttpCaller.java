package io.muster.node.status;

import io.muster.node.time.RunTimeout;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/**
 * The HTTP client of all processes: for status pages, host agents, the admin API and the services that check logins. It
 * follows no redirect, and never repeats a POST. Any thread may use it.
 * <p>
 * It uses {@link HttpURLConnection}. The client of {@code java.net.http} would make each command slower: it loads TLS,
 * and its selector thread delays the exit of the JVM.
 *
 * @param trustOrNull   the authorities for {@code https}; null for those of the JVM.
 * @param replyBytesMax for an outside service. A longer body is not read to its end, and the request fails. So does a
 *                      request that takes longer than both timeouts together, however steadily its bytes arrive.
 * @param peersOrNull   makes the sockets of {@code https} within the cluster, which use no proxy.
 */
public record HttpCaller(
    int connectTimeoutMs, int replyTimeoutMs, SSLContext trustOrNull, int replyBytesMax, SSLSocketFactory peersOrNull)
{
    private static final int PART_BYTES = 4_096;
    /** The timeout of a socket whose caller has a timeout of its own. It only frees the thread of a stalled body. */
    private static final int ABANDONED_MS = 3_600_000;
    private static final Executor READERS = Executors.newCachedThreadPool((work) ->
    {
        final Thread thread = new Thread(work, "http-reply");
        thread.setDaemon(true);
        return thread;
    });

    /**
     * A whole reply. The JDK drops the body of the status 401 to a POST.
     *
     * @param body         without its Content-Encoding.
     * @param type         the Content-Type, or empty.
     * @param retryAfterMs the wait that the header Retry-After asks for, or 0.
     */
    public record HttpReply(int status, byte[] body, String type, long retryAfterMs)
    {
        public boolean isOk()
        {
            return status == HttpURLConnection.HTTP_OK;
        }

        /** Returns the body in its charset, with a replacement for each unreadable character. */
        public String text()
        {
            return withoutMark(new String(body, Objects.requireNonNullElse(charsetOrNull(), StandardCharsets.UTF_8)));
        }

        /** @throws UnusableBody if the charset is unknown, or the body is no text in it. */
        public String exactText() throws UnusableBody
        {
            final Charset charset = body.length == 0 ? StandardCharsets.UTF_8 : charsetOrNull();
            if (charset == null)
            {
                throw new UnusableBody(this, false, "the reply has an unknown charset");
            }
            try
            {
                return withoutMark(charset.newDecoder().decode(ByteBuffer.wrap(body)).toString());
            }
            catch (final CharacterCodingException ex)
            {
                throw new UnusableBody(this, false, "the reply is no text in " + charset);
            }
        }

        /** A byte order mark outranks the header, as in a browser. */
        private Charset charsetOrNull()
        {
            final String start = HexFormat.of().formatHex(body, 0, Math.min(3, body.length));
            return start.equals("efbbbf") ? StandardCharsets.UTF_8 :
                start.matches("(feff|fffe).*") ? StandardCharsets.UTF_16 : HttpHeaders.charsetOf(type);
        }

        private static String withoutMark(final String text)
        {
            return text.startsWith("\uFEFF") ? text.substring(1) : text;
        }
    }

    /** A reply whose body is above the limit, or cannot be decoded. */
    public static final class UnusableBody extends IOException
    {
        private static final long serialVersionUID = 1;

        /** The reply, whose body does not count. */
        public final transient HttpReply head;
        public final boolean isTooLong;

        UnusableBody(final HttpReply head, final boolean isTooLong, final String sentence)
        {
            super(sentence);
            this.head = head;
            this.isTooLong = isTooLong;
        }
    }

    /** Returns a client with one timeout, which trusts the authorities of the JVM. */
    public static HttpCaller of(final int timeoutMs)
    {
        return new HttpCaller(timeoutMs, timeoutMs, null, Integer.MAX_VALUE, null);
    }

    public HttpCaller withReplyTimeout(final int timeoutMs)
    {
        return new HttpCaller(connectTimeoutMs, timeoutMs, trustOrNull, replyBytesMax, peersOrNull);
    }

    public HttpCaller withTrust(final SSLContext trust)
    {
        return new HttpCaller(connectTimeoutMs, replyTimeoutMs, trust, replyBytesMax, peersOrNull);
    }

    public HttpCaller withReplyBytesMax(final int bytesMax)
    {
        return new HttpCaller(connectTimeoutMs, replyTimeoutMs, trustOrNull, bytesMax, peersOrNull);
    }

    HttpCaller withPeers(final SSLSocketFactory sockets)
    {
        return new HttpCaller(connectTimeoutMs, replyTimeoutMs, trustOrNull, replyBytesMax, sockets);
    }

    /**
     * Sends a request, and reads the reply of any status.
     *
     * @param bodyOrNull of a POST; null for a GET.
     * @throws IOException if there is no reply in time, only a part of a reply, or an {@link UnusableBody}.
     */
    public HttpReply send(final String url, final Map<String, String> headers, final byte[] bodyOrNull)
        throws IOException
    {
        return send(bodyOrNull == null ? "GET" : "POST", url, headers, bodyOrNull);
    }

    /** Sends a POST whose reply counts whatever its body is, since the receiver would otherwise get it again. */
    public HttpReply deliver(final String url, final Map<String, String> headers, final byte[] body) throws IOException
    {
        try
        {
            return send(url, headers, body);
        }
        catch (final UnusableBody ex)
        {
            return ex.head;
        }
    }

    /** Sends a request with any method, as above. */
    public HttpReply send(
        final String method, final String url, final Map<String, String> headers, final byte[] bodyOrNull)
        throws IOException
    {
        final HttpURLConnection connection = open(url);
        connection.setRequestMethod(method);
        if (replyBytesMax == Integer.MAX_VALUE && url.startsWith("http:"))
        {
            connection.setReadTimeout(replyTimeoutMs == 0 ? 0 : Math.max(ABANDONED_MS, replyTimeoutMs));
            write(connection, headers, bodyOrNull);
            return replyTimeoutMs == 0 ? read(connection, () -> false, new AtomicLong()) : await(connection);
        }
        if (replyBytesMax == Integer.MAX_VALUE)
        {
            return exchange(connection, headers, bodyOrNull, () -> false);
        }

        final int limitMs = connectTimeoutMs + replyTimeoutMs;
        final CompletableFuture<Void> end =
            RunTimeout.failAfter(new CompletableFuture<>(), limitMs, TimeUnit.MILLISECONDS);
        end.exceptionallyAsync((late) ->
        {
            connection.disconnect();
            return null;
        });
        try
        {
            return exchange(connection, headers, bodyOrNull, end::isDone);
        }
        catch (final IOException | RuntimeException ex)
        {
            if (end.isDone())
            {
                throw new SocketTimeoutException("no whole reply within " + limitMs + " ms");
            }
            throw ex;
        }
        finally
        {
            end.complete(null);
        }
    }

    private HttpReply exchange(final HttpURLConnection connection, final Map<String, String> headers,
        final byte[] bodyOrNull, final BooleanSupplier isLate) throws IOException
    {
        try
        {
            write(connection, headers, bodyOrNull);
        }
        catch (final SocketTimeoutException ex)
        {
            // The JDK leaves the socket open if the handshake of TLS times out.
            connection.disconnect();
            throw ex;
        }
        try
        {
            return read(connection, isLate, new AtomicLong());
        }
        catch (final SocketTimeoutException ex)
        {
            // So a caller knows that the receiver may have the body.
            ex.bytesTransferred = bodyOrNull == null ? 0 : bodyOrNull.length;
            throw ex;
        }
    }

    private static void write(
        final HttpURLConnection connection, final Map<String, String> headers, final byte[] bodyOrNull)
        throws IOException
    {
        connection.setRequestProperty("Accept", "*/*");
        connection.setRequestProperty("Accept-Encoding", "identity");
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
        connection.connect();
    }

    /**
     * Reads a reply on another thread, for as long as its bytes arrive. A pause of the machine stops both ends of a
     * request to a node, and the timeout of a socket would then expire before the node can reply.
     */
    private HttpReply await(final HttpURLConnection connection) throws IOException
    {
        final AtomicLong received = new AtomicLong();
        final CompletableFuture<HttpReply> reply = new CompletableFuture<>();
        READERS.execute(() ->
        {
            try
            {
                reply.complete(read(connection, reply::isDone, received));
            }
            catch (final Throwable ex)
            {
                reply.completeExceptionally(ex);
            }
        });
        try
        {
            for (long seen = -1; received.get() > seen;)
            {
                seen = received.get();
                final HttpReply whole =
                    RunTimeout.completeAfter(reply.copy(), null, replyTimeoutMs, TimeUnit.MILLISECONDS).join();
                if (whole != null)
                {
                    return whole;
                }
            }
        }
        catch (final CompletionException ex)
        {
            if (ex.getCause() instanceof IOException failure)
            {
                throw failure;
            }
            throw ex;
        }
        reply.cancel(false);
        READERS.execute(connection::disconnect);
        throw new SocketTimeoutException("Read timed out");
    }

    /** Only encrypted requests use the proxy of the JVM, since the others would show it their tokens. */
    private HttpURLConnection open(final String url) throws IOException
    {
        final URL target = URI.create(url).toURL();
        final HttpURLConnection connection = (HttpURLConnection)(peersOrNull == null && url.startsWith("https:") ?
            target.openConnection() : target.openConnection(Proxy.NO_PROXY));
        if ((peersOrNull != null || trustOrNull != null) && connection instanceof HttpsURLConnection encrypted)
        {
            encrypted.setSSLSocketFactory(peersOrNull != null ? peersOrNull : trustOrNull.getSocketFactory());
        }
        connection.setConnectTimeout(connectTimeoutMs);
        connection.setReadTimeout(replyTimeoutMs);
        connection.setInstanceFollowRedirects(false);
        return connection;
    }

    private HttpReply read(final HttpURLConnection connection, final BooleanSupplier isLate, final AtomicLong received)
        throws IOException
    {
        final int status = connection.getResponseCode();
        final HttpReply head = new HttpReply(status, new byte[0],
            Objects.requireNonNullElse(connection.getContentType(), ""), HttpHeaders.retryAfterMsOf(connection));
        try (InputStream in = status < HttpURLConnection.HTTP_BAD_REQUEST ?
            connection.getInputStream() : connection.getErrorStream())
        {
            final ByteArrayOutputStream body = new ByteArrayOutputStream();
            final byte[] part = new byte[PART_BYTES];
            for (int length = in == null ? -1 : in.read(part); length >= 0 && !isLate.getAsBoolean();
                length = in.read(part))
            {
                if (length > replyBytesMax - body.size())
                {
                    throw tooLong(head);
                }
                body.write(part, 0, length);
                received.addAndGet(length);
            }
            if (isLate.getAsBoolean() || in != null && body.size() < connection.getContentLengthLong())
            {
                throw new EOFException("the reply is shorter than announced");
            }
            return new HttpReply(status, decoded(head, body.toByteArray(), connection.getContentEncoding()),
                head.type, head.retryAfterMs);
        }
    }

    /** Some hosts compress although the request asks for identity. The limit holds for the result too. */
    private byte[] decoded(final HttpReply head, final byte[] body, final String encodingOrNull) throws UnusableBody
    {
        if (encodingOrNull == null || body.length == 0)
        {
            return body;
        }
        final byte[] plain;
        try (InputStream in = decoding(encodingOrNull, new ByteArrayInputStream(body)))
        {
            plain = in.readNBytes((int)Math.min(Integer.MAX_VALUE, replyBytesMax + 1L));
        }
        catch (final IOException ex)
        {
            throw new UnusableBody(head, false, "the Content-Encoding of the reply cannot be decoded");
        }
        if (plain.length > replyBytesMax)
        {
            throw tooLong(head);
        }
        return plain;
    }

    private static InputStream decoding(final String encoding, final InputStream packed) throws IOException
    {
        return switch (encoding.strip().toLowerCase(Locale.ROOT))
        {
            // Some hosts put their charset there.
            case "", "identity", "none", "utf-8" -> packed;
            case "gzip", "x-gzip" -> new GZIPInputStream(packed);
            case "deflate" -> new InflaterInputStream(packed);
            default -> throw new IOException("the encoding is unknown");
        };
    }

    private UnusableBody tooLong(final HttpReply head)
    {
        return new UnusableBody(head, true, "the reply is longer than " + replyBytesMax + " bytes");
    }
}
