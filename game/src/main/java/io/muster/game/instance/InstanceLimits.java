package io.muster.game.instance;

import io.muster.game.output.OutputLimits;

/**
 * The limits of all instances.
 *
 * @param instancesMax    per worker; more are rejected with GAME_NODES_FULL.
 * @param seatInputsMax   inputs of a player between two ticks; more are rejected with INPUTS_TOO_MANY.
 * @param outputs         unacknowledged outputs of a player, and of all players of the node.
 * @param resendNs        time after which unacknowledged outputs are sent again.
 * @param lingerNs        time that an ended instance waits for the acknowledgement of its last outputs.
 * @param replyIntervalNs minimum time between two replies to a player that sends inputs out of order.
 * @param hasStandbys     false if no instance of this node asks for a standby. Instances can still move.
 * @param standbyTimeoutNs silence of its primary after which a standby asks to take over.
 */
public record InstanceLimits(
    int instancesMax, int seatInputsMax, OutputLimits outputs, long resendNs, long lingerNs, long replyIntervalNs,
    boolean hasStandbys, long standbyTimeoutNs)
{
    /** Creates the limits of a node whose instances run alone. */
    public InstanceLimits(
        final int instancesMax,
        final int seatInputsMax,
        final OutputLimits outputs,
        final long resendNs,
        final long lingerNs,
        final long replyIntervalNs)
    {
        this(instancesMax, seatInputsMax, outputs, resendNs, lingerNs, replyIntervalNs, false, resendNs);
    }
}
