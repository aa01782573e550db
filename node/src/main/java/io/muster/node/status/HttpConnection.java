package io.muster.node.status;

import io.muster.node.status.HttpPageServer.PageReply;
import io.muster.node.time.RunClock;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * One connection of an {@link HttpListener}, with one request and its reply. A thread of its own reads and writes it.
 * The listener's thread closes it when a deadline has passed, which ends a blocked read or write.
 */
final class HttpConnection
{
    private static final int DRAINED_BYTES_MAX = 64 << 10;

    private final Socket socket;
    private final long limitNs;
    private long deadlineNs;
    private boolean isHandling;
    private List<String> methods = List.of();
    private String location = "";

    /** Reads a request and returns the reply. */
    interface RequestHandler
    {
        PageReply reply(RequestReader reader, HttpConnection connection) throws IOException;
    }

    /** @param limitMs for the whole request, and again for the whole reply. */
    HttpConnection(final Socket socket, final long limitMs)
    {
        this.socket = socket;
        limitNs = TimeUnit.MILLISECONDS.toNanos(limitMs);
        deadlineNs = RunClock.INSTANCE.nanoTime() + limitNs;
    }

    void serve(final RequestHandler handler)
    {
        try (socket)
        {
            final InputStream input = new BufferedInputStream(socket.getInputStream());
            final RequestReader reader = new RequestReader(input);
            final PageReply reply = handler.reply(reader, this);
            endHandling();
            write(reply, !reader.isHead());
            // An earlier close could discard the reply on its way, if a part of the request is unread.
            socket.shutdownOutput();
            input.readNBytes(DRAINED_BYTES_MAX);
        }
        catch (final IOException ignore)
        {
            // Closed by the peer, or by the listener at the deadline.
        }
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

    private synchronized void endHandling()
    {
        isHandling = false;
        deadlineNs = RunClock.INSTANCE.nanoTime() + limitNs;
    }

    private void write(final PageReply reply, final boolean hasBody) throws IOException
    {
        final String head = "HTTP/1.1 " + reply.status() +
            (reply.status() == HttpPageServer.OK ? " OK" : location.isEmpty() ? " Error" : " Redirect") +
            (location.isEmpty() ? "" : "\r\nLocation: " + location) +
            "\r\nContent-Type: " + reply.type() +
            "\r\nContent-Length: " + reply.body().length +
            (reply.status() == HttpPageServer.UNAUTHORIZED ? "\r\nWWW-Authenticate: Bearer" : "") +
            (reply.status() == HttpPageServer.METHOD_NOT_ALLOWED ? "\r\nAllow: " + String.join(", ", methods) : "") +
            "\r\nCache-Control: no-store\r\nX-Content-Type-Options: nosniff\r\nConnection: close\r\n\r\n";
        final OutputStream output = socket.getOutputStream();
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
