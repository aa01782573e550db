package io.muster.game.instance;

import io.muster.codecs.InstanceStepDecoder;
import io.muster.codecs.SeatReason;
import io.muster.game.BalanceChange;
import io.muster.game.LeaveReason;
import io.muster.game.WriteOutcome;
import io.muster.game.journal.CopiedState;
import io.muster.game.journal.MessageConverter;
import io.muster.game.runner.GameRunner;
import io.muster.game.store.SeatOffer;
import io.muster.game.store.SharedAccounts;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/**
 * An instance as one of two copies: the operations by which it gets a standby, follows a primary, takes over, or is
 * dropped. Owned by the worker's thread.
 */
public final class Replica
{
    public final Instance instance;

    /** Null if the game does not use the store. */
    public final SharedAccounts accounts;

    private final OutputHash hash = new OutputHash();
    private final UnsafeBuffer snapshot = new UnsafeBuffer(0, 0);
    private final ExpandableArrayBuffer scratch;

    /** @param scratch takes snapshots; shared by the replicas of a worker. */
    public Replica(final Instance instance, final ExpandableArrayBuffer scratch)
    {
        this.instance = instance;
        this.scratch = scratch;
        accounts = instance.accounts == null ? null : new SharedAccounts(instance.accounts);
    }

    public GameRunner runner()
    {
        return instance.runner;
    }

    /** True if the game runs and no input is queued, as after each tick that the game has not skipped. */
    public boolean canSeed()
    {
        return instance.isRunning() && instance.departures.canSeed() &&
            IntStream.range(0, instance.seats.places()).mapToObj(instance.seats::at)
            .noneMatch((seat) -> seat.isPlaying() && seat.queuedInputSeq > seat.appliedInputSeq);
    }

    /** Returns the checksum of the game's jar. */
    public long version()
    {
        return instance.wheel.version.checksum;
    }

    /** Returns the private copy of the game's jar, or null. */
    public Path jar()
    {
        return instance.wheel.version.file();
    }

    /** Passes all later steps to a receiver, or with {@link InstanceSteps#NONE} to nobody. */
    public void recordTo(final InstanceSteps steps)
    {
        instance.standbySteps = steps;
        instance.steps = BothSteps.of(steps, instance.diskSteps);
    }

    /** Passes all later steps also to the disk, or with {@link InstanceSteps#NONE} not any more. */
    public void saveTo(final InstanceSteps steps)
    {
        instance.diskSteps = steps;
        instance.steps = BothSteps.of(instance.standbySteps, steps);
    }

    /** Runs the next tick at once, so that no input is queued. */
    public void tickNow(final long nowNs)
    {
        instance.tick(runner().stage().tick() + 1, false, nowNs);
    }

    /** Tells the players that the game waits for a disk. @param direct holds nothing back. */
    public void reportPause(final InstanceHost.Ports direct)
    {
        final InstanceHost.Ports ports = ports();
        instance.host.connect(direct);
        instance.seats.reportStoreOutage(instance.id(), true);
        instance.host.connect(ports);
    }

    /** Passes each user that plays and has a connection to a visitor. */
    public void visitConnected(final LongConsumer visitor)
    {
        IntStream.range(0, runner().setup().seatsMax()).mapToObj(instance.seats::at)
            .filter((seat) -> seat.isPlaying() && seat.isAttached()).forEach((seat) -> visitor.accept(seat.userId));
    }

    /** Tells the game that a user has lost its connection. */
    public void detach(final long userId)
    {
        final Seat seat = instance.seats.of(userId);
        if (seat != null)
        {
            instance.traffic().detach(userId, seat.attachment);
        }
    }

    /** Returns the receivers of all that the instance emits. */
    public InstanceHost.Ports ports()
    {
        return instance.host.ports();
    }

    /** Starts or stops the hash of outputs. Both copies start it at the seed. */
    public void hashOutputs(final boolean isOn)
    {
        instance.actions.hash = isOn ? hash : null;
    }

    /** Returns the hash of the outputs since the last call, and of the numbers of all seats. */
    public long takeOutputHash()
    {
        for (int i = 0; i < instance.seats.places(); i++)
        {
            final Seat seat = instance.seats.at(i);
            if (seat.isTaken())
            {
                hash.add(seat.userId).add(seat.appliedInputSeq).add(seat.outputs.lastSeq()).add(seat.states.lastSeq())
                    .add(seat.isPlaying() ? i : ~i);
            }
        }
        return hash.add(instance.isRunning() ? 1 : 0).take();
    }

    /** Returns the hash of the game's state, which is never 0. To be called right after {@link #takeOutputHash}. */
    public long stateHash()
    {
        final DirectBuffer bytes = snapshot();
        hash.add(runner().stage().random().state()).add(runner().writeCount());
        return (bytes == null ? hash : hash.add(bytes, 0, bytes.capacity())).take() | 1;
    }

    /** Returns a snapshot of the game as a whole buffer, which is valid until the next one; or null. */
    public DirectBuffer snapshot()
    {
        final int length = runner().snapshot(scratch, 0);
        if (length < 0 || length > scratch.capacity())
        {
            return null;
        }
        snapshot.wrap(scratch, 0, length);
        return snapshot;
    }

    /** Returns the state of the game with one of its snapshots. */
    public CopiedState state(final DirectBuffer gameSnapshot)
    {
        return CopiedState.of(instance.id(), runner(), instance.prepared.checksum(), gameSnapshot);
    }

    /** Sends all that the instance emits from now on to other receivers. */
    public void connect(final InstanceHost.Ports ports)
    {
        instance.seats.count(-1);
        instance.host.connect(ports);
        instance.seats.count(1);
    }

    /** Starts a new instance as a standby, whose seats follow. Returns false if the game throws. */
    public boolean restore(final CopiedState state)
    {
        if (accounts != null)
        {
            accounts.follow();
        }
        final boolean isRestored = state.restore(runner());
        instance.seats.clearBroadcasts();
        return isRestored;
    }

    /** Repeats an offer on which the game of the primary has decided. */
    public void join(final SeatOffer offer, final long nowNs)
    {
        if (offer.fence() == 0)
        {
            instance.joinAsOffered(offer, nowNs);
        }
        else
        {
            accounts.joinLoaded(offer, nowNs);
        }
    }

    /** Repeats the outcome of a write or a release. */
    public void onOutcome(final long fence, final WriteOutcome outcome)
    {
        instance.onOutcome(fence, outcome);
    }

    /** Repeats a step that the primary has passed to {@link InstanceSteps#onLedger}. */
    public void onLedger(final long fence, final long entry, final BalanceChange change)
    {
        instance.onLedger(fence, entry, change);
    }

    /** Repeats a step that the primary has passed to {@link InstanceSteps#onStep}. */
    public void repeat(final InstanceStepDecoder step, final long nowNs)
    {
        switch (step.kind())
        {
            case TICK -> instance.tick(step.id(), step.number() != 0, nowNs);
            case VACATE -> instance.vacate(step.id(), MessageConverter.reason((int)step.number()), nowNs);
            case END -> instance.end(SeatReason.get((short)step.number()), step.text(), nowNs);
            case CLOCK -> instance.setClock(step.id(), nowNs);
            case ABSENT -> instance.onAbsent(step.id(), nowNs);
            case MASTER_LATE -> instance.restartWaits(nowNs);
            case STOP -> instance.stop(nowNs);
            case NODE_GONE -> instance.onNodeGone((int)step.id(), nowNs);
            case NODE_STOPPING -> instance.nodeStopping(nowNs);
            case LOAD -> accounts.onLoad(step.id(), step.number());
            default -> instance.applyEffects(nowNs);
        }
    }

    /**
     * Makes a standby the primary. The players may lack any unacknowledged output, so all are sent again.
     *
     * @param shiftNs the time of this node less that of the last step.
     */
    public void takeOver(final InstanceHost.Ports ports, final long shiftNs, final long nowNs)
    {
        connect(ports);
        hashOutputs(false);
        instance.game.takeOver(ports.journal(), runner());
        instance.reports.markUnsent();
        instance.inputs.isHeldUp = true;
        if (accounts != null)
        {
            accounts.takeOver(runner()::accountWithQueued);
            if (instance.isGone())
            {
                instance.accounts.onClosed();
            }
        }
        for (int i = 0; i < instance.seats.places(); i++)
        {
            final Seat seat = instance.seats.at(i);
            seat.end.sinceNs += shiftNs;
            seat.nextReplyNs = nowNs;
            seat.rewind(nowNs);
        }
    }

    /**
     * Applies what the former primary may have missed: departures, lost connections and replies to transfers.
     *
     * @param attached for each user that the master has in the instance, 1 if it has a connection and else 0.
     */
    public void reconcile(final Long2LongHashMap attached, final long nowNs)
    {
        instance.steps.onTime(nowNs);
        instance.departures.requests.repeat(instance.host.master());
        for (int i = 0; i < instance.seats.places(); i++)
        {
            final Seat seat = instance.seats.at(i);
            if (seat.isTaken() && !attached.containsKey(seat.userId))
            {
                instance.vacate(seat.userId, LeaveReason.USER_GONE, nowNs);
            }
            else if (seat.isTaken() && attached.get(seat.userId) == 0)
            {
                detach(seat.userId);
            }
        }
        instance.applyEffects(nowNs);
    }

    /**
     * Ends an instance that cannot be saved, and tells the master. The players of a game that was over already get its
     * last outputs and its reason.
     */
    public void giveUp(final long nowNs)
    {
        final boolean wasRunning = instance.isRunning();
        final boolean wasGone = instance.isGone();
        instance.abandon(nowNs);
        if (wasRunning)
        {
            instance.host.master().instanceMissing(instance.id());
        }
        else if (!wasGone)
        {
            instance.host.master().instanceEnded(instance.id(), instance.endReason());
        }
    }

    /** Frees the instance without a call of its game, since the other node has it. @param muted sends nothing. */
    public void drop(final InstanceHost.Ports muted, final long nowNs)
    {
        recordTo(InstanceSteps.NONE);
        saveTo(InstanceSteps.NONE);
        connect(muted);
        if (accounts != null)
        {
            accounts.leave();
        }
        instance.close(nowNs);
    }
}
