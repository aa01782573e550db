package io.muster.master.engine.operation;

import io.muster.codecs.SeatReason;

/** Ends the games that are still running at the deadline of a drain. */
@FunctionalInterface
public interface InstanceEnder
{
    /** Ends the game of an instance. @param operationId whose reason is the text for the players. */
    void end(int instance, SeatReason reason, long operationId);
}
