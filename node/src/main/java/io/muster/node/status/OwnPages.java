package io.muster.node.status;

import io.muster.node.machine.Endpoint;
import io.muster.node.status.HttpCaller.HttpReply;
import io.muster.node.status.HttpPageServer.PageReply;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The pages of the nodes of a server, which that server reads by a call. An exchange over HTTP would cost more than the
 * page itself. Commands keep their way, with its tokens. Thread-safe.
 */
public final class OwnPages
{
    private static final Map<String, HttpPageServer> BY_ADDRESS = new ConcurrentHashMap<>();

    private static volatile boolean isCalling;

    private OwnPages()
    {
    }

    /** Lets this process call the pages that it starts before the result is closed. */
    public static AutoCloseable call()
    {
        isCalling = true;
        return () -> isCalling = false;
    }

    static void add(final InetSocketAddress address, final HttpPageServer pages)
    {
        if (isCalling)
        {
            BY_ADDRESS.put(Endpoint.of(address.getAddress().getHostAddress(), address.getPort()), pages);
        }
    }

    static void remove(final HttpPageServer pages)
    {
        BY_ADDRESS.values().remove(pages);
    }

    /** Returns null for a request that must take HTTP. */
    static HttpReply replyOrNull(final URI target, final byte[] bodyOrNull) throws IOException
    {
        final HttpPageServer pages = target.getRawQuery() == null ? BY_ADDRESS.get(target.getRawAuthority()) : null;
        final PageReply reply = pages == null ? null : pages.readOrNull(target.getPath(), bodyOrNull);
        return reply == null ? null : new HttpReply(reply.status(), reply.body(), reply.type(), 0);
    }
}
