package io.muster.game.saved;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** One worker's end of the {@link SaveChannel}, and its part in the start and the stop of the node. */
public final class SaveClient
{
    public final SaveChannel channel;
    /** Tasks that the saving thread has left for the worker's thread. */
    public final Queue<Runnable> synced = new ConcurrentLinkedQueue<>();
    /** The saved games that this worker has yet to restore. */
    public final Queue<SavedGame> recovered = new ConcurrentLinkedQueue<>();
    /** Set by the game agent: the worker reads its remaining events, and then saves all instances. */
    public volatile boolean isStopDue;
    /** Set by the worker when each of its instances is saved or ended. */
    public volatile boolean isStopped;

    public SaveClient(final SaveChannel channel)
    {
        this.channel = channel;
    }

    /** Returns an {@code onSynced} that runs a task on the worker's thread. */
    public Runnable onWorker(final Runnable task)
    {
        return () -> synced.add(task);
    }

    /** True if the worker must not sleep. Any thread may call it. */
    public boolean hasUrgent()
    {
        return !synced.isEmpty() || !recovered.isEmpty() || isStopDue;
    }
}
