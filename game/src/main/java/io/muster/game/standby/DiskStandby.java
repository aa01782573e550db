package io.muster.game.standby;

import io.muster.codecs.BooleanType;
import io.muster.codecs.DurableCountedDecoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.StepKind;
import io.muster.game.WriteOutcome;
import io.muster.game.instance.Instance;
import io.muster.game.instance.InstanceSteps;
import io.muster.game.instance.Replica;
import io.muster.game.output.StepBuffer;
import io.muster.node.error.ErrorCode;
import org.agrona.DirectBuffer;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The disk as the standby of one instance. The steps go to the disk in numbered parts, and what the instance emits
 * leaves when the next part is synced. A step from which nothing leaves causes no part.
 * <p>
 * An instance that is not durable has such a standby after its resume, until its saved game is removed. Otherwise a
 * crash could bring that old state back.
 */
final class DiskStandby implements StepRecorder, Executor
{
    /** A game stands still while its disk has not answered for this time. */
    private static final long PAUSE_AFTER_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long REPORT_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** A new seed is due when the steps are as long as the last seed, and at least so long. */
    private static final int STEP_BYTES_MIN = 32 << 10;
    /** A new seed is also due after so many seconds of ticks, since a start repeats them all. */
    private static final int STEP_SECONDS_MAX = 60;

    private enum DiskState
    {
        BEFORE_SEED, RECORDING, REMOVING, DONE
    }

    final Replica replica;
    /** Null unless the game has resumed, and waits for its players. */
    ReturningPlayers returning;

    /** The counted commands that the master may not have applied. */
    private final Queue<DirectBuffer> commands = new ArrayDeque<>();
    private final StandbyContext context;
    private final DiskStandbys disks;
    private final HeldOutput held;
    private final int ticksPerSecond;
    private DiskState state = DiskState.BEFORE_SEED;
    private StepWriter writer;
    private long appliedCommands;
    private long submitted;
    private long synced;
    private long waitingSinceNs;
    private long reportedNs;
    private long seedBytes;
    private int ticksSinceSeed;
    private long checkedPart;
    private boolean isPartDue;
    private boolean isClosed;

    /** @param appliedCommands the master's count of the instance's commands. */
    DiskStandby(final Instance instance, final StandbyContext context, final long appliedCommands)
    {
        this.context = context;
        this.appliedCommands = appliedCommands;
        disks = context.disks;
        replica = new Replica(instance, context.scratch);
        held = new HeldOutput(context.scratch, commands);
        ticksPerSecond = replica.runner().setup().type().ticksPerSecond();
        replica.saveTo(this);
        replica.connect(disks.held().ports);
        if (replica.accounts != null)
        {
            replica.accounts.gate(this);
            replica.accounts.keepOutcomes(true);
        }
    }

    @Override
    public void onTime(final long nowNs)
    {
        disks.switchTo(this, nowNs);
        if (recording() != null)
        {
            writer.time(nowNs);
        }
    }

    @Override
    public StepWriter recording()
    {
        return state == DiskState.RECORDING && !replica.instance.isGone() ? writer : null;
    }

    @Override
    public void onStep(final StepKind kind, final long id, final long number, final String text)
    {
        StepRecorder.super.onStep(kind, id, number, text);
        if (returning != null && kind == StepKind.VACATE)
        {
            returning.onVacated(id);
        }
    }

    @Override
    public void onPacket(final DirectBuffer packet, final int offset, final int length)
    {
        StepRecorder.super.onPacket(packet, offset, length);
        if (returning != null)
        {
            returning.onPacket(packet, offset, disks.nowNs);
        }
    }

    /** The spool keeps an outcome only for a while. */
    @Override
    public void onOutcome(final long fence, final WriteOutcome outcome)
    {
        StepRecorder.super.onOutcome(fence, outcome);
        isPartDue = true;
    }

    @Override
    public void onTicked()
    {
        disks.ticked.add(this);
    }

    /** No start shall repeat that step. */
    @Override
    public void onStopped()
    {
        remove();
    }

    @Override
    public int heldBytes()
    {
        return isSynced() ? 0 : held.bytes();
    }

    @Override
    public boolean awaitsPlayers()
    {
        return returning != null;
    }

    @Override
    public boolean isPaused(final long nowNs)
    {
        if (returning != null && !returning.isWaiting(nowNs))
        {
            disks.switchTo(this, nowNs);
            returning.detachAbsent();
            returning = null;
        }
        final boolean isBehind = !isSynced() && nowNs - waitingSinceNs >= PAUSE_AFTER_NS;
        held.dropPackets(isBehind);
        if (isBehind && (nowNs - reportedNs >= REPORT_INTERVAL_NS || reportedNs == 0))
        {
            reportedNs = nowNs;
            replica.reportPause(context.host.ports());
        }
        return isBehind || returning != null;
    }

    /** Holds a write until the step that has made it is on the disk. */
    @Override
    public void execute(final Runnable write)
    {
        if (isHolding())
        {
            held.execute(write);
        }
        else
        {
            write.run();
        }
    }

    /** Holds what the instance has emitted, and submits the steps that have caused it. No step may be running. */
    void collect()
    {
        isPartDue |= isHolding() && held.collect(disks.held(), submitted + 1);
        if (state == DiskState.BEFORE_SEED && !replica.instance.isRunning())
        {
            remove();
        }
        else if (state == DiskState.RECORDING && isPartDue && isSynced())
        {
            submit(false);
        }
        if (replica.instance.isGone() ?
            held.isEmpty() && (isClosed || !isHolding()) : !isHolding() && returning == null)
        {
            end();
        }
    }

    /** Writes a seed or a check if one is due. To be called after a tick, and before any further step. */
    void afterTick()
    {
        ticksSinceSeed++;
        final boolean isSecondOver = ticksSinceSeed % ticksPerSecond == 0;
        if (state == DiskState.BEFORE_SEED || recording() != null && isSecondOver &&
            (writer.end() - seedBytes >= Math.max(STEP_BYTES_MIN, seedBytes) ||
            ticksSinceSeed >= STEP_SECONDS_MAX * ticksPerSecond))
        {
            trySeed();
        }
        else if (recording() != null && isSecondOver && checkedPart < submitted && replica.instance.isRunning())
        {
            checkedPart = submitted;
            writer.step(StepKind.CHECK, replica.takeOutputHash(), replica.stateHash(), "");
        }
    }

    /**
     * Without a new seed the steps go on, up to the limit that a standby has too. Then the game ends, since its players
     * must not see a move that a crash would take back.
     */
    private boolean trySeed()
    {
        if (!replica.canSeed())
        {
            return false;
        }
        final StepWriter seed = new StepWriter(new StepBuffer());
        final SeedObstacle obstacle = disks.seed(replica, seed, appliedCommands, commands);
        if (obstacle == null)
        {
            state = DiskState.RECORDING;
            writer = seed;
            seedBytes = seed.end();
            ticksSinceSeed = 0;
            submit(true);
        }
        else if (state == DiskState.BEFORE_SEED ?
            obstacle != SeedObstacle.WRITES : writer.end() > StandbyContext.STREAM_BYTES_MAX)
        {
            disks.saves.channel.log(ErrorCode.GAME_NOT_SAVED.code() + " instance " + replica.instance.id() + " of " +
                replica.runner().setup().type().name() + " is durable and ends, since " + obstacle.cause);
            replica.instance.end(SeatReason.GAME_FAILED, "", disks.nowNs);
        }
        return obstacle == null;
    }

    /** Submits the present state for a stop. Returns false if the instance has no saved game. */
    boolean flush()
    {
        if (state == DiskState.RECORDING && !trySeed() && state == DiskState.RECORDING)
        {
            submit(false);
        }
        return isSaved();
    }

    private void submit(final boolean isSeed)
    {
        isPartDue = false;
        disks.save(replica, writer, isSeed, true, nextPart());
    }

    /** Gives the saved game up. What is held leaves when the disk has that too. */
    void remove()
    {
        if (state == DiskState.BEFORE_SEED || state == DiskState.RECORDING)
        {
            state = DiskState.REMOVING;
            disks.saves.channel.remove(replica.instance.id(), disks.saves.onWorker(nextPart()));
        }
    }

    private Runnable nextPart()
    {
        waitingSinceNs = isSynced() ? disks.nowNs : waitingSinceNs;
        final long part = ++submitted;
        return () -> onSynced(part);
    }

    private void onSynced(final long part)
    {
        synced = part;
        waitingSinceNs = disks.nowNs;
        if (state == DiskState.REMOVING && isSynced())
        {
            stopHolding();
        }
        else if (isHolding())
        {
            held.releaseUpTo(part, context.host.ports(), Runnable::run);
        }
        if (disks.of(replica.instance.id()) == this)
        {
            collect();
        }
    }

    /** Forgets the commands that the master has applied. */
    void on(final DurableCountedDecoder event)
    {
        isClosed |= event.isClosed() == BooleanType.TRUE;
        for (; appliedCommands < event.count() && !commands.isEmpty(); appliedCommands++)
        {
            commands.remove();
        }
        collect();
    }

    /** Sends all that is held, and removes the saved game when the spool has its last writes. */
    void end()
    {
        final boolean isSaved = state == DiskState.BEFORE_SEED || state == DiskState.RECORDING;
        stopHolding();
        replica.saveTo(InstanceSteps.NONE);
        disks.onEnded(replica, isSaved);
    }

    private void stopHolding()
    {
        held.releaseUpTo(Long.MAX_VALUE, context.host.ports(), Runnable::run);
        discard();
        if (replica.accounts != null)
        {
            replica.accounts.keepOutcomes(false);
        }
        if (replica.ports() == disks.held().ports)
        {
            replica.connect(context.host.ports());
        }
    }

    /** Never sends what is held. */
    void discard()
    {
        state = DiskState.DONE;
    }

    boolean isHolding()
    {
        return state != DiskState.DONE;
    }

    /** True if the instance can resume from the disk after a crash. */
    boolean isSaved()
    {
        return state == DiskState.RECORDING;
    }

    boolean isSynced()
    {
        return synced == submitted;
    }
}
