package io.muster.node.status;

import io.muster.node.key.ClusterCertificates;
import io.muster.node.key.PageKey;
import io.muster.node.status.HttpPageServer.PageReply;
import io.muster.node.time.RunClock;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;

/**
 * One connection of an {@link HttpListener}, with one request and its reply. A thread of its own reads and writes it.
 * The listener's thread closes it when a deadline has passed, which ends a blocked read or write.
 * <p>
 * The first byte tells TLS from plain HTTP. The handshake is a part of the request, and has the same deadline. A
 * caller with the cluster's key may send further GET requests, since a handshake costs more than most pages.
 */
final class HttpConnection
{
    private static final int DRAINED_BYTES_MAX = 64 << 10;
    /** The time for which a caller may keep an idle connection. */
    private static final int KEPT_S = 3;

    private final Socket socket;
    private final PageKey key;
    private final long limitNs;
    private long deadlineNs;
    private boolean isHandling;
    private SSLSocket encrypted;
    private boolean hasClusterKey;
    private List<String> methods = List.of();
    private String location = "";

    /** Reads a request and returns the reply. */
    interface RequestHandler
    {
        PageReply reply(RequestReader reader, HttpConnection connection) throws IOException;
    }

    /** @param limitMs for the whole request, and again for the whole reply. */
    HttpConnection(final Socket socket, final long limitMs, final PageKey key)
    {
        this.socket = socket;
        this.key = key;
        limitNs = TimeUnit.MILLISECONDS.toNanos(limitMs);
        deadlineNs = RunClock.INSTANCE.nanoTime() + limitNs;
    }

    void serve(final RequestHandler handler)
    {
        // Only the socket below TLS is ever closed, since the one above would wait for a blocked write.
        try (socket)
        {
            final byte[] first = socket.getInputStream().readNBytes(1);
            final Optional<ClusterCertificates> certificates =
                first.length == 1 && first[0] == RequestReader.TLS_HANDSHAKE ? key.certificates() : Optional.empty();
            encrypted = certificates.isPresent() ? certificates.get().accept(socket, first) : null;
            final Socket stream = isEncrypted() ? encrypted : socket;
            final PushbackInputStream input = new PushbackInputStream(new BufferedInputStream(stream.getInputStream()));
            input.unread(first, 0, isEncrypted() ? 0 : first.length);
            while (exchange(handler, new RequestReader(input), stream.getOutputStream()))
            {
                awaitRequest(input);
            }
            // An earlier close could discard the reply on its way, if a part of the request is unread.
            stream.shutdownOutput();
            input.readNBytes(DRAINED_BYTES_MAX);
        }
        catch (final IOException ignore)
        {
            // Closed by the peer, or by the listener at the deadline; or idle; or the handshake has failed.
        }
    }

    /** Replies to one request. Returns true if the connection is kept for another. */
    private boolean exchange(final RequestHandler handler, final RequestReader reader, final OutputStream output)
        throws IOException
    {
        hasClusterKey = isEncrypted() && key.certificates().orElseThrow().isMember(encrypted.getSession());
        final PageReply reply = handler.reply(reader, this);
        renewDeadline();
        final boolean isKept = hasClusterKey && reader.isKeepingGet() && reply.status() == HttpPageServer.OK;
        write(reply, !reader.isHead(), isKept, output);
        return isKept;
    }

    /** An idle connection ends before its deadline, so that it does not count as an unfinished request. */
    private void awaitRequest(final PushbackInputStream input) throws IOException
    {
        renewDeadline();
        socket.setSoTimeout((int)TimeUnit.SECONDS.toMillis(KEPT_S + 1));
        final byte[] first = input.readNBytes(1);
        input.unread(first);
        socket.setSoTimeout(0);
        renewDeadline();
    }

    boolean isEncrypted()
    {
        return encrypted != null;
    }

    /** True if the peer has proved that it has a secret of the cluster's key file. */
    boolean hasClusterKey()
    {
        return hasClusterKey;
    }

    Socket socket()
    {
        return socket;
    }

    /** Sets the methods of the requested page, which the refusal of another method lists. */
    void allow(final List<String> pageMethods)
    {
        methods = pageMethods;
    }

    /** Sets the address to which the reply redirects. */
    void redirectTo(final String url)
    {
        location = url;
    }

    /** Marks the request as complete. The time of the page does not count, and the connection stays open meanwhile. */
    synchronized void beginHandling()
    {
        isHandling = true;
    }

    private synchronized void renewDeadline()
    {
        isHandling = false;
        deadlineNs = RunClock.INSTANCE.nanoTime() + limitNs;
    }

    private void write(final PageReply reply, final boolean hasBody, final boolean isKept, final OutputStream output)
        throws IOException
    {
        final String head = "HTTP/1.1 " + reply.status() +
            (reply.status() == HttpPageServer.OK ? " OK" : location.isEmpty() ? " Error" : " Redirect") +
            (location.isEmpty() ? "" : "\r\nLocation: " + location) +
            "\r\nContent-Type: " + reply.type() +
            "\r\nContent-Length: " + reply.body().length +
            (reply.status() == HttpPageServer.UNAUTHORIZED ? "\r\nWWW-Authenticate: Bearer" : "") +
            (reply.status() == HttpPageServer.METHOD_NOT_ALLOWED ? "\r\nAllow: " + String.join(", ", methods) : "") +
            "\r\nCache-Control: no-store\r\nX-Content-Type-Options: nosniff\r\nConnection: " +
            (isKept ? "keep-alive\r\nKeep-Alive: timeout=" + KEPT_S : "close") + "\r\n\r\n";
        output.write(head.getBytes(StandardCharsets.ISO_8859_1));
        if (hasBody)
        {
            output.write(reply.body());
        }
    }

    /** Closes the connection if its request or its reply takes too long. Returns true if it was closed. */
    synchronized boolean closeIfLate(final long nowNs)
    {
        return nowNs - deadlineNs >= 0 && closeIfWaiting();
    }

    /** Closes the connection if it waits for its peer. Returns true if it was closed. */
    synchronized boolean closeIfWaiting()
    {
        if (!isHandling)
        {
            close();
        }
        return !isHandling;
    }

    void close()
    {
        try
        {
            socket.close();
        }
        catch (final IOException ignore)
        {
            // The peer has closed it already.
        }
    }
}
