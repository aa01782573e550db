package io.muster.master.recovery;

import io.muster.master.engine.Engine;

/**
 * The state from which a replica starts.
 *
 * @param engine   restored at the position.
 * @param position log position at which replay begins; 0 without a snapshot.
 */
public record RestoredState(Engine engine, long position)
{
}
