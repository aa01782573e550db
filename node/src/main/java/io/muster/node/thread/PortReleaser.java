package io.muster.node.thread;

import io.aeron.driver.media.WildcardPortManager;

import java.net.InetSocketAddress;

/**
 * Frees the port of each socket that the media driver closes. Without this, the port would stay bound until the thread
 * sleeps, and the driver could not open it again in the same duty cycle.
 */
final class PortReleaser extends WildcardPortManager
{
    private final DriverSockets sockets;

    /** @param portRange in the format of Aeron; null: the system chooses. */
    PortReleaser(final DriverSockets sockets, final String portRange, final boolean isSender)
    {
        super(parsePortRange(portRange), isSender);
        this.sockets = sockets;
    }

    /** Called after a socket was closed. */
    @Override
    public void freeManagedPort(final InetSocketAddress address)
    {
        super.freeManagedPort(address);
        sockets.removeClosed();
    }
}
