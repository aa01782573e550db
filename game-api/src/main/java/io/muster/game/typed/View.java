package io.muster.game.typed;

import io.muster.game.typed.wire.RunWriter;

/** The state as some users see it. */
interface View
{
    /** True if the last tick has changed the view. */
    boolean isChanged();

    /** Returns the base of a delta for a client that has the state of a tick: that tick, or 0 for the whole state. */
    int baseFor(int ack);

    /**
     * Writes the changes after a tick, from a slot on.
     *
     * @return the first slot that did not fit before an index, or the number of slots.
     */
    int putRuns(RunWriter writer, int base, int from, int endMax);
}
