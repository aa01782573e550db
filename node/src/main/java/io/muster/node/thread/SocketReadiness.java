package io.muster.node.thread;

import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;

/** Records if a socket may have a datagram, so that the driver does not ask the kernel in vain. */
final class SocketReadiness
{
    private final SelectionKey key;
    private boolean isReady;

    /** Attaches itself to the key of its socket. */
    SocketReadiness(final SelectionKey key)
    {
        this.key = key;
        key.attach(this);
    }

    boolean isReady()
    {
        return isReady;
    }

    void onSelected()
    {
        isReady = true;
    }

    /** Keeps datagrams of this socket from ending a sleep. They wait in the kernel. */
    void mute()
    {
        setInterest(0);
    }

    /** Lets the driver read what has arrived meanwhile. The selector calls the kernel only for a lasting change. */
    void unmute()
    {
        setInterest(SelectionKey.OP_READ);
        isReady = true;
    }

    private void setInterest(final int operations)
    {
        if (key.isValid())
        {
            key.interestOps(operations);
        }
    }

    /** Returns the result of a read. The socket stays ready until a read finds nothing. */
    InetSocketAddress onRead(final InetSocketAddress sourceOrNull)
    {
        isReady = sourceOrNull != null;
        return sourceOrNull;
    }
}
