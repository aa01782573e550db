package io.muster.game.saved;

import java.util.ArrayList;
import java.util.List;

/** An instance that an earlier process has saved. Its worker restores it, and the game agent decides its fate. */
public final class SavedGame
{
    /** The progress of the worker. */
    public enum Restore
    {
        PENDING,
        RESTORED,
        /** The game has resumed, has been terminated, or cannot be restored. */
        SETTLED
    }

    /** The decision of the master. */
    public enum Fate
    {
        OPEN,
        /** TakeOver is on its way to the worker. */
        RESUME,
        /** The instance has ended meanwhile. The game is terminated, so that it stores what its players have won. */
        TERMINATE,
        /** The game is not called again, since the store may have moved on without this copy. */
        DISCARD
    }

    public final long instanceId;
    public final long version;
    public final boolean isDurable;
    public volatile Restore restore = Restore.PENDING;
    public volatile Fate fate = Fate.OPEN;

    private final List<byte[]> steps = new ArrayList<>();
    private boolean isAlone;

    SavedGame(final SavedPart seed)
    {
        instanceId = seed.instanceId();
        version = seed.version();
        isDurable = seed.isDurable();
    }

    void add(final SavedPart part)
    {
        steps.add(part.steps());
        isAlone = part.isAlone();
    }

    /** True if no standby on another node can have continued the instance. */
    public boolean isAlone()
    {
        return isAlone;
    }

    /** Returns the parts of the stream, and forgets them. */
    public List<byte[]> takeSteps()
    {
        final List<byte[]> taken = List.copyOf(steps);
        steps.clear();
        return taken;
    }
}
