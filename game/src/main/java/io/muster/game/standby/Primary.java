package io.muster.game.standby;

import io.muster.codecs.BooleanType;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StandbyAckDecoder;
import io.muster.codecs.StepKind;
import io.muster.game.guard.GameThread;
import io.muster.game.instance.Instance;
import io.muster.game.instance.InstanceHost;
import io.muster.game.instance.InstanceSteps;
import io.muster.game.instance.Replica;
import io.muster.game.journal.CopiedState;
import io.muster.game.runner.StateCheck;
import org.agrona.DirectBuffer;

import java.util.List;
import java.util.concurrent.Executor;

/**
 * An instance that has a standby. It seeds the standby while play goes on, and holds its output once the standby has
 * caught up. A new instance holds its output from its start, so that no seat is granted in a game that could not
 * survive its node.
 * <p>
 * After StandbyReady the master may let the standby take over at any time. So a primary that loses its standby cannot
 * go on alone: it stalls until the master has ended the pair, or has dropped this primary.
 */
final class Primary implements StepRecorder
{
    /** A standby that lacks at most so many bytes of steps has caught up. */
    private static final int CAUGHT_UP_BYTES = 16 * 1024;

    /** Play does not wait for a standby that is being seeded, so that standby gets a multiple of the timeout. */
    private static final int SEED_TIMEOUTS = 5;

    /** The first players wait for the standby for at most this multiple of the timeout. */
    private static final int FIRST_WAIT_TIMEOUTS = 2;

    private enum PairState
    {
        BEFORE_PAIR, BEFORE_SEED, SEEDING, HOLDING, READY, STALLED, ALONE
    }

    final Replica replica;

    private final StandbyContext context;
    private final HeldOutput held;
    /** False for an instance that only moves. */
    private final boolean wantsStandby;
    /** These three are null before {@link #pairWith}. */
    private Pair pair;
    private StepSender sender;
    private StepWriter writer;
    private PairState state = PairState.BEFORE_PAIR;
    private long nowNs;

    /** The last time at which the standby made progress, or had nothing to do. */
    private long answeredNs;
    private long applied;

    /** The position that the standby must reach for the next state: that of the first check, then that of HOLD. */
    private long awaited;
    /** The position before HOLD. The standby would not repeat the commands of earlier steps. */
    private long beforeHold;
    private final long startNs;
    private boolean holdsFirstSeats;
    private int ticksToCheck;
    private boolean hasTicked;
    private boolean isStateSent;
    private boolean isStopped;

    /** @param isNew true if the instance has just started. */
    Primary(final Instance instance, final boolean isNew, final StandbyContext context, final long nowNs)
    {
        this.context = context;
        this.nowNs = nowNs;
        replica = new Replica(instance, context.scratch);
        held = new HeldOutput(context.scratch, null);
        wantsStandby = context.instances.wantsStandby(instance);
        replica.recordTo(this);
        startNs = nowNs;
        holdsFirstSeats = isNew;
        if (holdsFirstSeats)
        {
            replica.connect(context.held().ports);
            gateLoads(held);
        }
    }

    boolean isPaired()
    {
        return state != PairState.BEFORE_PAIR;
    }

    void pairWith(final Pair newPair, final long timeNs)
    {
        pair = newPair;
        sender = new StepSender(pair, context.messages, timeNs);
        writer = new StepWriter(sender.stream);
        answeredNs = timeNs;
        state = PairState.BEFORE_SEED;
    }

    @Override
    public void onTime(final long timeNs)
    {
        context.switchTo(this);
        nowNs = timeNs;
        if (wantsStandby)
        {
            GameThread.noteStandby();
        }
        if (isRecording())
        {
            writer.time(timeNs);
        }
    }

    @Override
    public StepWriter recording()
    {
        return isRecording() ? writer : null;
    }

    /** Outputs are compared at each tick, and the whole state once a second. */
    @Override
    public void onTicked()
    {
        if (isRecording())
        {
            final long outputHash = replica.takeOutputHash();
            final boolean isStateDue = --ticksToCheck <= 0 && replica.instance.isRunning();
            ticksToCheck = isStateDue ? replica.runner().setup().type().ticksPerSecond() : ticksToCheck;
            writer.step(StepKind.CHECK, outputHash, isStateDue ? replica.stateHash() : 0, "");
            awaited = Math.min(awaited, sender.stream.end());
        }
        else if (state == PairState.BEFORE_SEED && replica.canSeed())
        {
            seed();
        }
        hasTicked = true;
    }

    /** The standby has not been sent that step yet, and never is. */
    @Override
    public void onStopped()
    {
        if (isRecording())
        {
            isStopped = true;
            fail(RefusalCode.GAME_FAILED);
        }
    }

    @Override
    public int heldBytes()
    {
        return isHolding() ? held.bytes() : 0;
    }

    @Override
    public boolean isStalled()
    {
        return state == PairState.STALLED;
    }

    private void seed()
    {
        final DirectBuffer taken = replica.snapshot();
        final DirectBuffer snapshot = StateCheck.lossOf(replica.runner()) == null ? taken : null;
        if (snapshot == null || snapshot.capacity() > CopiedState.SNAPSHOT_BYTES_MAX)
        {
            fail(snapshot == null ? RefusalCode.SNAPSHOT_MISSING : RefusalCode.SNAPSHOT_TOO_LARGE);
            return;
        }
        state = PairState.SEEDING;
        writer.seed(replica, replica.state(snapshot), nowNs);
        awaited = Long.MAX_VALUE;
        replica.hashOutputs(true);
        if (replica.accounts != null)
        {
            replica.accounts.share(true);
        }
    }

    /** Holds what the instance has emitted, and sends the steps that have caused it. */
    void collect()
    {
        final boolean isAwaited =
            (isHolding() || holdsFirstSeats) && held.collect(context.held(), isPaired() ? sender.stream.end() : 0);
        if (isRecording() && (isAwaited || hasTicked && state == PairState.SEEDING))
        {
            sender.send(nowNs);
        }
        hasTicked = false;
    }

    void on(final StandbyAckDecoder ack, final long timeNs)
    {
        if (!isRecording() || ack.epoch() != pair.epoch() || ack.appliedPosition() > sender.stream.end())
        {
            return;
        }
        context.switchTo(null);
        final boolean isBehind = sender.sent() < sender.stream.end() && ack.receivedPosition() > sender.stream.start();
        sender.onReceived(ack.receivedPosition(), timeNs);
        if (!isHolding() || ack.appliedPosition() > applied || held.isEmpty())
        {
            answeredNs = timeNs;
        }
        applied = Math.max(applied, ack.appliedPosition());
        if (ack.isDiverged() == BooleanType.TRUE)
        {
            sendState(timeNs);
        }
        else
        {
            advance(ack.isComplete() == BooleanType.TRUE, timeNs);
        }
        if (isBehind && (state == PairState.SEEDING || !held.isEmpty()))
        {
            sender.send(timeNs);
        }
    }

    private void advance(final boolean isComplete, final long timeNs)
    {
        if (state == PairState.SEEDING && applied >= awaited && isComplete && replica.instance.isRunning() &&
            sender.stream.end() - applied <= CAUGHT_UP_BYTES &&
            (replica.accounts == null || replica.accounts.isSynced()))
        {
            state = PairState.HOLDING;
            answeredNs = timeNs;
            beforeHold = sender.stream.end();
            writer.step(StepKind.HOLD, 0, 0, "");
            awaited = sender.stream.end();
            replica.connect(context.held().ports);
            gate(held);
            sender.send(timeNs);
        }
        else if (state == PairState.HOLDING && applied >= awaited)
        {
            state = PairState.READY;
            countAlone(-1);
            release(beforeHold);
            context.messages.ready(pair, outlet().master());
        }
        if (state == PairState.READY)
        {
            release(applied);
        }
    }

    /** Lets a standby that differs name the difference. */
    private void sendState(final long timeNs)
    {
        final DirectBuffer snapshot = isStateSent ? null : replica.snapshot();
        isStateSent = true;
        if (snapshot != null && snapshot.capacity() <= CopiedState.SNAPSHOT_BYTES_MAX)
        {
            final DirectBuffer message = replica.state(snapshot).message();
            sender.stream.append(message, 0, message.capacity());
            sender.send(timeNs);
        }
    }

    /**
     * Sends what is due, and gives up a standby that does not answer.
     *
     * @param pausedNs the time since the last call for which this node itself did not run.
     */
    void poll(final long timeNs, final long pausedNs)
    {
        answeredNs = state == PairState.BEFORE_SEED ? timeNs : Math.min(timeNs - answeredNs, pausedNs) + answeredNs;
        if (state == PairState.BEFORE_SEED || isRecording())
        {
            sender.sendIfDue(timeNs);
        }
        if (holdsFirstSeats && !isHolding() && timeNs - startNs > FIRST_WAIT_TIMEOUTS * context.timeoutNs)
        {
            holdsFirstSeats = false;
            release(Long.MAX_VALUE);
            replica.connect(outlet());
            gateLoads(outletGate());
        }

        final long timeoutNs = isHolding() ? context.timeoutNs * 2 / 3 : context.timeoutNs * SEED_TIMEOUTS;
        final long silenceNs = timeNs - answeredNs;
        if (isRecording() && (silenceNs > timeoutNs || context.isPeerDead(pair, silenceNs) ||
            sender.stream.size() > StandbyContext.STREAM_BYTES_MAX))
        {
            fail(isStateSent ? RefusalCode.STANDBY_DIVERGED : RefusalCode.STANDBY_SILENT);
        }
    }

    private void fail(final RefusalCode code)
    {
        context.messages.failed(pair, code);
        if (state == PairState.READY)
        {
            state = PairState.STALLED;
            held.dropPackets(true);
        }
        else
        {
            runAlone();
        }
    }

    /** True if nothing of the pair remains to be done here. */
    boolean isDone()
    {
        return state == PairState.ALONE || replica.instance.isGone() && held.isEmpty();
    }

    /** True if the master may have let the standby take over. */
    boolean mayBeReplaced()
    {
        return state == PairState.READY || state == PairState.STALLED;
    }

    /** Sends all that is held. To be called when the standby can never take over. */
    void runAlone()
    {
        context.switchTo(null);
        release(Long.MAX_VALUE);
        replica.recordTo(InstanceSteps.NONE);
        replica.hashOutputs(false);
        replica.connect(outlet());
        gate(outletGate());
        if (replica.accounts != null && isPaired() && state != PairState.BEFORE_SEED && state != PairState.ALONE)
        {
            replica.accounts.share(false);
        }
        end();
    }

    /** Frees the instance, since its standby may have taken over. Nothing that is held is sent. */
    void drop(final long timeNs)
    {
        context.switchTo(null);
        context.drop(replica, timeNs);
        end();
    }

    private void end()
    {
        countAlone(mayBeReplaced() ? 1 : 0);
        state = PairState.ALONE;
    }

    /** Returns the counted commands that are held. */
    List<DirectBuffer> heldCommands()
    {
        context.switchTo(null);
        return held.countedCommands();
    }

    private void release(final long position)
    {
        held.releaseUpTo(position, outlet(), outletGate());
    }

    /** Returns the receivers after the standby. The output of a durable instance still waits for the disk there. */
    private InstanceHost.Ports outlet()
    {
        return context.disks.outletOf(replica.instance.id());
    }

    private Executor outletGate()
    {
        return context.disks.gateOf(replica.instance.id());
    }

    private void gate(final Executor gate)
    {
        if (replica.accounts != null)
        {
            replica.accounts.gate(gate);
        }
        gateLoads(gate);
    }

    private void gateLoads(final Executor gate)
    {
        if (replica.accounts != null)
        {
            replica.accounts.gateLoads(gate);
        }
    }

    private void countAlone(final int change)
    {
        context.host.counters().instancesAlone.getAndAdd(wantsStandby ? change : 0);
    }

    private boolean isRecording()
    {
        return !isStopped && (state == PairState.SEEDING || state == PairState.HOLDING || state == PairState.READY);
    }

    private boolean isHolding()
    {
        return state == PairState.HOLDING || mayBeReplaced();
    }
}
