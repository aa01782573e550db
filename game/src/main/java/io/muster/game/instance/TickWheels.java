package io.muster.game.instance;

import io.muster.codecs.Keyword;
import io.muster.game.GameType;
import io.muster.game.progress.WorkerProgress;
import io.muster.game.version.LoadedVersion;
import io.muster.game.version.VersionLibrary;
import org.agrona.concurrent.NanoClock;

import java.util.ArrayList;
import java.util.List;

/** The wheels of one worker: one for each game of each version that the worker uses. */
public final class TickWheels
{
    /** To be read only. Callers walk it by index, which allocates nothing. */
    public final List<TickWheel> all = new ArrayList<>();

    private final int phase;
    public final VersionLibrary library;
    private final NanoClock clock;
    private final InstanceCounters counters;
    private final WorkerProgress progress;

    /** The wheels of the node's own games exist from the start, so that their metrics do. */
    public TickWheels(
        final int phase,
        final VersionLibrary library,
        final NanoClock clock,
        final InstanceCounters counters,
        final WorkerProgress progress)
    {
        this.phase = phase;
        this.library = library;
        this.clock = clock;
        this.counters = counters;
        this.progress = progress;
        library.registered().forEach((game) -> forNew(game, Keyword.NONE));
    }

    /** Returns the wheel for a new instance, or null. @param version 0 for the node's own version of the game. */
    public TickWheel forNew(final String game, final long version)
    {
        return wheelOf(game, library.forNew(game, version));
    }

    /** Returns the wheel of the version with a checksum; otherwise that of the node's own version, or null. */
    public TickWheel forCopy(final String game, final long checksum)
    {
        return wheelOf(game, library.forCopy(game, checksum));
    }

    private TickWheel wheelOf(final String game, final LoadedVersion version)
    {
        final GameType type = version == null ? null : version.typeOf(game);
        for (final TickWheel wheel : all)
        {
            if (wheel.version == version && wheel.type() == type)
            {
                return wheel;
            }
        }
        if (type == null || !version.hold())
        {
            return null;
        }
        all.add(new TickWheel(phase, version, type, clock, counters, progress));
        return all.get(all.size() - 1);
    }

    /** Removes the unused wheels of the versions that the node has dropped. */
    public void prune()
    {
        for (int i = all.size() - 1; i >= 0; i--)
        {
            if (all.get(i).version.isDropped() && all.get(i).isUnused())
            {
                all.remove(i).version.release();
            }
        }
    }
}
