package io.muster.node.thread;

import java.net.InetSocketAddress;

/** Records if a socket may have a datagram, so that the driver does not ask the kernel in vain. */
final class SocketReadiness
{
    private boolean isReady;

    boolean isReady()
    {
        return isReady;
    }

    void onSelected()
    {
        isReady = true;
    }

    /** Returns the result of a read. The socket stays ready until a read finds nothing. */
    InetSocketAddress onRead(final InetSocketAddress sourceOrNull)
    {
        isReady = sourceOrNull != null;
        return sourceOrNull;
    }
}
