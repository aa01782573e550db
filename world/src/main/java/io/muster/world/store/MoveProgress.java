package io.muster.world.store;

/**
 * The progress of moving slots to the latest shard.
 *
 * @param slotsTotal the slots that the latest shard has in the end.
 */
public record MoveProgress(int slotsLeft, int slotsTotal)
{
    public boolean isDone()
    {
        return slotsLeft == 0;
    }
}
