package io.muster.master;

import io.muster.codecs.Capability;
import io.muster.master.engine.Engine;
import io.muster.master.engine.NodeView;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.settings.EngineSettings;

/**
 * Decides when the next tick is due. Each tick is an entry of the log, which all replicas sync and apply, so a cluster
 * without commands ticks less often. Its timers, such as a grace time or the end of a season, are then late by up to
 * that interval. The leases of nodes are not, nor are the timers of the first seconds after a command.
 * <p>
 * Only the leader's decision has an effect, so this class need not be part of the replicated state.
 */
final class TickPace
{
    static final long RESTING_MS = 5 * LogClock.TICK_MS;

    /** Ticks at the full rate after a command. */
    static final int EMPTY_TICKS_MAX = 30;

    private final Engine engine;

    private long commandsApplied;
    private long emptyTicks;
    private boolean isResting;

    TickPace(final Engine engine)
    {
        this.engine = engine;
    }

    /** Records an entry that is no command of a node, but may begin something: a new term, or an operator's request. */
    void onActivity()
    {
        emptyTicks = 0;
    }

    /** Applies a tick to the engine. @return the time until the next tick. */
    long tick(final long timestampMs, final long position)
    {
        final long digest = engine.tablesDigest();
        engine.tick(timestampMs, position);
        emptyTicks = commandsApplied == engine.commandsApplied() ? emptyTicks + 1 : 0;
        commandsApplied = engine.commandsApplied();
        // A tick does a bounded part of some work, so one that has changed anything may have left more.
        isResting = isQuiet() && digest == engine.tablesDigest() && mayRest();
        return isResting ? RESTING_MS : LogClock.TICK_MS;
    }

    /** Returns true once if a command has followed a tick with the long interval. The next tick must come earlier. */
    boolean endsRest()
    {
        final boolean isEnding = isResting && commandsApplied != engine.commandsApplied();
        isResting &= !isEnding;
        return isEnding;
    }

    /** True if the log has had only ticks and heartbeats for some seconds. */
    boolean isQuiet()
    {
        return emptyTicks > EMPTY_TICKS_MAX && commandsApplied == engine.commandsApplied();
    }

    private boolean mayRest()
    {
        final EngineSettings settings = engine.settings().inForce();
        final NodeView nodes = engine.nodes();
        boolean mayRest = nodes.featureLevel() >= Capability.RESTING_TICKS.level() &&
            settings.silenceMaxMs() >= 2 * RESTING_MS;
        for (int slot = 0; mayRest && slot < nodes.slotsUsed(); slot++)
        {
            mayRest = !nodes.isTaken(slot) || !nodes.isUp(slot) ||
                nodes.silentMs(slot) + RESTING_MS < settings.leaseMs();
        }
        return mayRest;
    }
}
