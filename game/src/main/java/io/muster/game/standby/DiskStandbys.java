package io.muster.game.standby;

import io.muster.game.instance.Instance;
import io.muster.game.instance.InstanceHost;
import io.muster.game.instance.Replica;
import io.muster.game.journal.CopiedState;
import io.muster.game.runner.StateCheck;
import io.muster.game.saved.SaveClient;
import io.muster.game.saved.SavedPart;
import io.muster.node.error.ErrorCode;
import io.muster.node.log.NodeLog;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;

/** The instances of one worker whose output waits for the disk. */
final class DiskStandbys
{
    final SaveClient saves;
    /** The instances that have ticked in this duty cycle. */
    final List<DiskStandby> ticked = new ArrayList<>();
    long nowNs;

    private final Long2ObjectHashMap<DiskStandby> byId = new Long2ObjectHashMap<>();
    /** The game types whose failed snapshot has been logged with its trace. */
    private final Set<String> failedTypes = new HashSet<>();
    private final StandbyContext context;
    /** The instance that was called last. Its output may still be in {@link #held}. */
    private DiskStandby current;
    private DivertedPorts held;

    DiskStandbys(final StandbyContext context, final SaveClient saves)
    {
        this.context = context;
        this.saves = saves;
    }

    /** Handles an instance that has started on this node, or has come from another node. */
    void onStarted(final Instance instance)
    {
        if (isDurable(instance))
        {
            open(instance, 0);
        }
    }

    /** Handles an instance that continues from its saved game. */
    DiskStandby onResumed(final Instance instance, final long appliedCommands)
    {
        final DiskStandby disk = open(instance, appliedCommands);
        if (!isDurable(instance))
        {
            disk.remove();
        }
        return disk;
    }

    private boolean isDurable(final Instance instance)
    {
        return saves.channel.isDurable(instance.type());
    }

    private DiskStandby open(final Instance instance, final long appliedCommands)
    {
        if (isDurable(instance))
        {
            context.host.master().makeDurable(instance.id());
        }
        final DiskStandby disk = new DiskStandby(instance, context, appliedCommands);
        byId.put(instance.id(), disk);
        switchTo(disk, nowNs);
        return disk;
    }

    /** Returns the disk of an instance, or null. The output of the last instance is collected first. */
    DiskStandby settled(final long instanceId)
    {
        switchTo(null, nowNs);
        return of(instanceId);
    }

    DiskStandby of(final long instanceId)
    {
        return byId.get(instanceId);
    }

    List<DiskStandby> all()
    {
        switchTo(null, nowNs);
        return List.copyOf(byId.values());
    }

    /** Lets the last instance take its output, before another is called. @param next null for none. */
    void switchTo(final DiskStandby next, final long timeNs)
    {
        final DiskStandby last = current;
        nowNs = timeNs;
        current = next;
        if (last != next && last != null && of(last.replica.instance.id()) == last)
        {
            last.collect();
        }
    }

    /** Returns the receivers for what an instance may send as far as its standby is concerned. */
    InstanceHost.Ports outletOf(final long instanceId)
    {
        final DiskStandby disk = of(instanceId);
        if (disk == null || !disk.isHolding())
        {
            return context.host.ports();
        }
        switchTo(disk, nowNs);
        return held.ports;
    }

    /** Returns the same for its writes. */
    Executor gateOf(final long instanceId)
    {
        return byId.containsKey(instanceId) ? of(instanceId) : Runnable::run;
    }

    DivertedPorts held()
    {
        held = held == null ? DivertedPorts.held(context.host) : held;
        return held;
    }

    /** Ends a duty cycle: writes seeds, and sends what the disk has passed. Returns the work done. */
    int poll(final long timeNs)
    {
        switchTo(null, timeNs);
        for (int i = 0; i < ticked.size(); i++)
        {
            context.instances.startCall(ticked.get(i).replica.instance.id());
            ticked.get(i).afterTick();
        }
        ticked.clear();
        int work = 0;
        for (Runnable task = saves.synced.poll(); task != null; task = saves.synced.poll(), work++)
        {
            task.run();
        }
        return work;
    }

    /**
     * Writes the seed of a saved game. No input may be queued.
     *
     * @param commands the counted commands after the applied ones, except those that wait for a standby.
     * @return null, or the reason for which nothing was written.
     */
    SeedObstacle seed(
        final Replica replica, final StepWriter writer, final long appliedCommands,
        final Collection<DirectBuffer> commands)
    {
        if (replica.accounts != null && !replica.accounts.isComplete())
        {
            return SeedObstacle.WRITES;
        }
        final List<DirectBuffer> unapplied = new ArrayList<>(commands);
        final Primary primary = context.primaries.get(replica.instance.id());
        unapplied.addAll(primary == null ? List.of() : primary.heldCommands());
        final DirectBuffer snapshot = replica.snapshot();
        if (replica.runner().snapshotFailure() != null)
        {
            if (failedTypes.add(replica.instance.type().name()))
            {
                saves.channel.log(NodeLog.withTrace(ErrorCode.GAME_NOT_SAVED.code() + " the snapshot of instance " +
                    replica.instance.id() + " has failed", replica.runner().snapshotFailure()));
            }
            return SeedObstacle.SNAPSHOT_FAILED;
        }
        if (snapshot == null || snapshot.capacity() > CopiedState.SNAPSHOT_BYTES_MAX)
        {
            return snapshot == null ? SeedObstacle.SNAPSHOT_MISSING : SeedObstacle.SNAPSHOT_TOO_LARGE;
        }
        if (StateCheck.lossOf(replica.runner()) != null)
        {
            return SeedObstacle.SNAPSHOT_LOSES;
        }
        writer.seed(replica, replica.state(snapshot), nowNs);
        writer.unresolved(replica, appliedCommands, unapplied);
        return null;
    }

    /** Submits what a writer has. @param onSynced runs on the worker's thread. */
    void save(
        final Replica replica, final StepWriter writer, final boolean isSeed, final boolean isDurable,
        final Runnable onSynced)
    {
        final Primary primary = context.primaries.get(replica.instance.id());
        saves.channel.save(
            new SavedPart(replica.instance.id(), replica.version(), isSeed, isDurable,
            primary == null || !primary.isPaired(), writer.take()),
            isSeed ? replica.jar() : null, saves.onWorker(onSynced));
    }

    /** @param isSaved true if the disk may have the instance. */
    void onEnded(final Replica replica, final boolean isSaved)
    {
        byId.remove(replica.instance.id());
        if (isSaved)
        {
            removeAfterWrites(replica);
        }
    }

    /** Removes a saved game when the spool has the writes of its instance. */
    void removeAfterWrites(final Replica replica)
    {
        final long instanceId = replica.instance.id();
        if (replica.accounts == null || !replica.instance.isGone())
        {
            remove(instanceId);
        }
        else
        {
            replica.accounts.afterSpooled(() -> remove(instanceId));
        }
    }

    /** Any thread may call this. */
    void remove(final long instanceId)
    {
        saves.channel.remove(instanceId, () -> {});
    }

    /** Discards what an instance holds. Its saved game stays. */
    void forget(final long instanceId)
    {
        if (settled(instanceId) != null)
        {
            byId.remove(instanceId).discard();
        }
    }
}
