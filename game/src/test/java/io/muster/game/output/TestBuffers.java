package io.muster.game.output;

import io.muster.node.status.Counters;

/** Creates pools of buffers for tests. */
public final class TestBuffers
{
    private TestBuffers()
    {
    }

    /** Creates the only pool of a node with this much memory. */
    public static BufferPool pool(final long bytesMax)
    {
        return new BufferPool(new BufferBudget(new Counters().counter("buffer_bytes", "memory"), bytesMax));
    }
}
