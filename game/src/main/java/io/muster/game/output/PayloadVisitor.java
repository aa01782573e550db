package io.muster.game.output;

import org.agrona.DirectBuffer;

/** Receives the outputs or the states in a buffer, in the order of their numbers. */
@FunctionalInterface
public interface PayloadVisitor
{
    /** @param key 0 for an output. */
    void onPayload(long seq, int key, long tick, DirectBuffer payload);
}
