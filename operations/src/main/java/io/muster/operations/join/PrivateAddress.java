package io.muster.operations.join;

import io.muster.node.error.ErrorCode;
import io.muster.node.settings.MasterMembers;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;

/** Finds the address of this machine in the network of a cluster. */
public final class PrivateAddress
{
    private PrivateAddress()
    {
    }

    /**
     * Returns the address from which packets to the masters leave. Sends nothing.
     *
     * @throws io.muster.node.error.CodedException JOIN_UNREACHABLE if there is no route to any master.
     */
    public static String towards(final MasterMembers masters)
    {
        String cause = "";
        for (final MasterMembers.Member master : masters.all())
        {
            try (DatagramChannel channel = DatagramChannel.open())
            {
                channel.connect(new InetSocketAddress(master.host(), master.basePort()));

                return ((InetSocketAddress)channel.getLocalAddress()).getAddress().getHostAddress().split("%")[0];
            }
            catch (final IOException | IllegalArgumentException ex)
            {
                cause = master.host() + " (" + ex + ")";
            }
        }

        throw ErrorCode.JOIN_UNREACHABLE.exception("this machine has no route to the master at " + cause);
    }
}
