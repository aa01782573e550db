package io.muster.game.standby;

import io.muster.codecs.GameStateDecoder;
import io.muster.codecs.HandOverDecoder;
import io.muster.codecs.HandOverGroupDecoder;
import io.muster.codecs.InstanceStepDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SavedCommandDecoder;
import io.muster.codecs.SavedWriteDecoder;
import io.muster.codecs.StandbyBalanceDecoder;
import io.muster.codecs.StandbyDocumentDecoder;
import io.muster.codecs.StandbyHoldingDecoder;
import io.muster.codecs.StandbyJourneyDecoder;
import io.muster.codecs.StandbyOutcomeDecoder;
import io.muster.codecs.StandbyPayloadDecoder;
import io.muster.codecs.StandbyPlayerDecoder;
import io.muster.codecs.StandbyRequestDecoder;
import io.muster.codecs.StandbySeatDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.game.BalanceChange;
import io.muster.game.DocumentChange;
import io.muster.game.instance.Instance;
import io.muster.game.instance.LoadTask;
import io.muster.game.instance.Replica;
import io.muster.game.instance.SeatSeeds;
import io.muster.game.instance.TickWheel;
import io.muster.game.journal.CopiedState;
import io.muster.game.journal.MessageConverter;
import io.muster.game.runner.PreparedGame;
import io.muster.game.store.Journey;
import io.muster.game.store.SeatOffer;
import io.muster.node.error.ErrorCode;
import io.muster.node.log.LogText;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.RejectedExecutionException;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** Builds the copy of an instance from a seed, and applies the steps of the primary to that copy. */
final class Follower
{
    private static final Flow STEPS = Flow.of("game,session,master>game");

    /** Null until the seed has restored the game. */
    Replica replica;

    /** The time of the last step, by the primary's clock. */
    long stepNs;

    /** True from the step after which the primary holds its output. */
    boolean isHeld;

    /** The number of counted commands before that step. */
    long commandsBeforeHold;
    /** True after a check with another hash. */
    boolean isDiverged;
    /** The wheel of the game's version. Null before the seed. */
    TickWheel wheel;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final InstanceStepDecoder step = new InstanceStepDecoder();
    private final long instanceId;
    private final StandbyContext context;
    private final boolean isSaved;
    private long version;
    private boolean hasReserved;
    private long divergedTick;
    private CopiedState seed;
    private PreparedGame prepared;
    private Journey nextJourney = Journey.NONE;

    /** Null unless the game has been given to a loader thread. */
    private LoadTask load;

    /** @param isSaved true for the steps of a saved game, whose checks cover no outputs. */
    Follower(final long instanceId, final StandbyContext context, final boolean isSaved)
    {
        this.isSaved = isSaved;
        this.instanceId = instanceId;
        this.context = context;
    }

    /** True while the game is loading. Later steps must wait. */
    boolean isLoading()
    {
        return load != null && !load.isDone();
    }

    /** Applies the next message of the stream. Returns NONE, or the reason for which this standby cannot go on. */
    RefusalCode apply(final DirectBuffer buffer, final int index, final int length)
    {
        if (FRAMES.check(STEPS, buffer, index, length) != RefusalCode.NONE)
        {
            return RefusalCode.FRAME_MALFORMED;
        }
        switch (header.wrap(buffer, index).templateId())
        {
            case InstanceStepDecoder.TEMPLATE_ID ->
            {
                return on(step.wrapAndApplyHeader(buffer, index, header));
            }
            case GameStateDecoder.TEMPLATE_ID ->
            {
                final CopiedState state = new CopiedState(buffer, index, length);
                return replica == null ? prepare(state) : reportDifference(state);
            }
            case StandbyPayloadDecoder.TEMPLATE_ID ->
            {
                return SeatSeeds.read(
                    replica.instance, new StandbyPayloadDecoder().wrapAndApplyHeader(buffer, index, header)) ?
                    RefusalCode.NONE : RefusalCode.GAME_NODES_FULL;
            }
            case StandbySeatDecoder.TEMPLATE_ID -> SeatSeeds.read(
                replica.instance, new StandbySeatDecoder().wrapAndApplyHeader(buffer, index, header), stepNs);
            case StandbyHoldingDecoder.TEMPLATE_ID ->
                replica.accounts.on(new StandbyHoldingDecoder().wrapAndApplyHeader(buffer, index, header));
            case StandbyPlayerDecoder.TEMPLATE_ID ->
                on(StepReader.offerOf(new StandbyPlayerDecoder().wrapAndApplyHeader(buffer, index, header)));
            case StandbyOutcomeDecoder.TEMPLATE_ID ->
                on(new StandbyOutcomeDecoder().wrapAndApplyHeader(buffer, index, header));
            case StandbyBalanceDecoder.TEMPLATE_ID ->
                on(new StandbyBalanceDecoder().wrapAndApplyHeader(buffer, index, header));
            case StandbyDocumentDecoder.TEMPLATE_ID ->
                on(new StandbyDocumentDecoder().wrapAndApplyHeader(buffer, index, header));
            case SavedWriteDecoder.TEMPLATE_ID ->
                replica.accounts.on(new SavedWriteDecoder().wrapAndApplyHeader(buffer, index, header));
            case SavedCommandDecoder.TEMPLATE_ID ->
                on(new SavedCommandDecoder().wrapAndApplyHeader(buffer, index, header));
            case HandOverDecoder.TEMPLATE_ID ->
                replica.instance.on(new HandOverDecoder().wrapAndApplyHeader(buffer, index, header), stepNs);
            case HandOverGroupDecoder.TEMPLATE_ID ->
                replica.instance.on(new HandOverGroupDecoder().wrapAndApplyHeader(buffer, index, header), stepNs);
            case StandbyRequestDecoder.TEMPLATE_ID ->
                SeatSeeds.read(replica.instance, new StandbyRequestDecoder().wrapAndApplyHeader(buffer, index, header));
            case StandbyJourneyDecoder.TEMPLATE_ID ->
                on(new StandbyJourneyDecoder().wrapAndApplyHeader(buffer, index, header));
            default -> context.packets.apply(replica.instance, 0, buffer, index, length, stepNs);
        }
        return RefusalCode.NONE;
    }

    private RefusalCode on(final InstanceStepDecoder message)
    {
        switch (message.kind())
        {
            case TIME -> stepNs = message.id();
            case SEED -> version = message.id();
            case HOLD ->
            {
                isHeld = true;
                commandsBeforeHold = message.id();
            }
            case CHECK -> check(message.id(), message.number());
            case RESTORE ->
            {
                return restore();
            }
            case SBE_UNKNOWN, NULL_VAL ->
            {
                return RefusalCode.FRAME_MALFORMED;
            }
            default -> replica.repeat(message, stepNs);
        }
        return RefusalCode.NONE;
    }

    private RefusalCode prepare(final CopiedState state)
    {
        wheel = context.instances.wheels().forCopy(state.gameType(), version);
        if (wheel == null || !context.host.pool().budget().hasRoomForInstances())
        {
            return wheel == null ? RefusalCode.GAME_TYPE_UNKNOWN : RefusalCode.GAME_NODES_FULL;
        }
        if (wheel.version.checksum != version)
        {
            return RefusalCode.GAME_VERSION_MISSING;
        }
        wheel.reserved += hasReserved ? 0 : 1;
        hasReserved = true;
        seed = state;
        prepared = new PreparedGame(state.setupOf(wheel.type(), wheel.schema()));
        if (prepared.failure() != null)
        {
            return RefusalCode.INSTANCE_NOT_STARTED;
        }
        try
        {
            if (prepared.needsLoading())
            {
                load = new LoadTask(instanceId, prepared::load);
                context.loader.execute(load);
            }
            return RefusalCode.NONE;
        }
        catch (final RejectedExecutionException ex)
        {
            return RefusalCode.GAME_NODES_FULL;
        }
    }

    private RefusalCode restore()
    {
        if (prepared.failure() != null || prepared.checksum() != seed.loadedChecksum())
        {
            return prepared.failure() != null ? RefusalCode.INSTANCE_NOT_STARTED : RefusalCode.GAME_VERSION_MISSING;
        }
        replica = new Replica(
            new Instance(instanceId, prepared, context.host.copy(context.muted().ports)), context.scratch);
        final boolean isRestored = replica.restore(seed);
        replica.hashOutputs(!isSaved);
        seed = null;
        return isRestored ? RefusalCode.NONE : RefusalCode.SNAPSHOT_MISSING;
    }

    private void on(final SeatOffer offer)
    {
        if (replica == null)
        {
            seed.setPlayer(offer.seat(), offer.player());
        }
        else
        {
            replica.join(offer.with(nextJourney), stepNs);
            nextJourney = Journey.NONE;
        }
    }

    private void on(final StandbyJourneyDecoder message)
    {
        nextJourney = new Journey(0, message.groupSize(), message.refusal(),
            MessageConverter.destination(message.toArea(), message.toInstanceId()));
    }

    private void on(final SavedCommandDecoder message)
    {
        final UnsafeBuffer command = new UnsafeBuffer(0, 0);
        message.wrapMessage(command);
        replica.ports().master().forward(command, 0, command.capacity());
    }

    private void on(final StandbyOutcomeDecoder message)
    {
        if (message.fence() == 0)
        {
            replica.runner().restoreOutcome(StepReader.outcomeOf(message), message.userId());
        }
        else
        {
            replica.onOutcome(message.fence(), StepReader.outcomeOf(message));
        }
    }

    private void on(final StandbyBalanceDecoder message)
    {
        final BalanceChange change = message.delta() == 0 ? null :
            new BalanceChange(message.asset(), message.delta(), message.balance(), message.reason());
        if (message.fence() == 0)
        {
            replica.runner().queueChange(message.seat(), change);
        }
        else
        {
            replica.onLedger(message.fence(), message.entry(), change);
        }
    }

    private void on(final StandbyDocumentDecoder message)
    {
        final DocumentChange change = MessageConverter.documentChange(
            message.collection(), message.name(), message.version(), message::wrapContents);
        if (replica == null)
        {
            seed.addDocument(message.seat(), change);
        }
        else
        {
            replica.runner().queueDocument(message.seat(), change);
        }
    }

    private void check(final long outputHash, final long stateHash)
    {
        if (!isDiverged &&
            (replica.takeOutputHash() != outputHash || stateHash != 0 && replica.stateHash() != stateHash))
        {
            isDiverged = true;
            divergedTick = replica.runner().stage().tick();
            context.host.counters().standbysDiverged.getAndAdd(isSaved ? 0 : 1);
        }
    }

    /** Compares the copy with the state of the primary after the same steps, and records both states. */
    private RefusalCode reportDifference(final CopiedState primary)
    {
        final DirectBuffer snapshot = replica.snapshot();
        final String difference = snapshot == null ? null : primary.differenceOf(replica.runner(), snapshot);
        if (snapshot != null)
        {
            context.host.journal().recordDifference(instanceId, replica.state(snapshot), primary);
        }
        context.host.failures().onError(ErrorCode.STANDBY_DIFFERS.exception("the standby of instance " + instanceId +
            " of the game " + primary.gameType() + " differs from its primary since tick " + divergedTick + ": " +
            (failure() != null ? "the copy has failed: " + LogText.lineOf(failure()) :
            difference == null ? "the outputs or the seats differ, but not the snapshots" :
            LogText.lineOf(difference))));
        return RefusalCode.STANDBY_DIVERGED;
    }

    /** Returns the exception with which the game has failed to load or to restore, or null. */
    Throwable failure()
    {
        return replica != null ? replica.runner().failure() : prepared == null ? null : prepared.failure();
    }

    /** Lets the worker free the version, once no instance has it. */
    void releaseWheel()
    {
        if (hasReserved)
        {
            wheel.reserved--;
            hasReserved = false;
        }
    }

    /** Frees the copy, and cancels its load. */
    void drop()
    {
        releaseWheel();
        if (load != null)
        {
            load.cancel(true);
        }
        if (replica != null)
        {
            context.drop(replica, stepNs);
            replica = null;
        }
    }
}
