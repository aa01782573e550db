package io.muster.failover.simulation.node;

import io.muster.codecs.RefusalCode;
import org.agrona.DirectBuffer;

/** The player's end of a {@link SimulatedConnection}. */
public interface ConnectionListener
{
    /** Handles a frame of the session node. */
    void onFrame(DirectBuffer frame);

    /** Handles the end of the connection. @param code reason of the session node, or NONE. */
    void onLost(RefusalCode code);
}
