package io.muster.master.engine.command;

import io.muster.codecs.Capability;
import io.muster.codecs.InstanceEndedDecoder;
import io.muster.codecs.InstanceNotStartedDecoder;
import io.muster.codecs.InstanceOverDecoder;
import io.muster.codecs.InstanceStartedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatAcceptedDecoder;
import io.muster.codecs.SeatDeclinedDecoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.SeatReleasedDecoder;
import io.muster.codecs.seat.Causes;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.feature.Features;
import io.muster.master.engine.seat.SeatAssigner;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Handles the commands of game nodes about their instances and seats. Commands about an instance or a seat that no
 * longer exists are ignored: they were sent before the node received the event that reported its end.
 */
public final class GameCommands
{
    private final UnsafeBuffer text = new UnsafeBuffer(0, 0);
    private final UserDirectory users;
    private final InstanceDirectory instances;
    private final SeatAssigner seats;
    private final Features features;
    private final FeatureLevel level;

    public GameCommands(final Directories directories, final SeatAssigner seats, final Features features)
    {
        this.features = features;
        users = directories.users();
        instances = directories.instances();
        level = directories.settings().level();
        this.seats = seats;
    }

    public void on(final Node from, final InstanceStartedDecoder command)
    {
        final int instance = instanceOf(from, command.instanceId());
        if (instance != InstanceDirectory.NONE && !instances.isRunning(instance))
        {
            if (level.has(Capability.GAME_GRACE_TIMES))
            {
                instances.setGraceSeconds(instance, command.graceSeconds());
            }
            seats.run(instance);
        }
    }

    public void on(final Node from, final InstanceNotStartedDecoder command)
    {
        final int instance = instanceOf(from, command.instanceId());
        if (instance != InstanceDirectory.NONE && !instances.isRunning(instance))
        {
            final RefusalCode code = level.codeOf(command.codeRaw(), RefusalCode.INSTANCE_NOT_STARTED);
            notifyIf(code == RefusalCode.INSTANCE_NOT_STARTED, instance);
            seats.close(instance, SeatReason.INSTANCE_ENDED, code);
        }
    }

    public void on(final Node from, final InstanceOverDecoder command)
    {
        final int instance = instanceOf(from, command.instanceId());
        if (instance != InstanceDirectory.NONE && level.hasRooms())
        {
            notifyIf(command.reason() == SeatReason.GAME_FAILED, instance);
            seats.setOver(instance, endReasonOf(command.reason(), SeatReason.INSTANCE_ENDED));
        }
    }

    private void notifyIf(final boolean hasCrashed, final int instance)
    {
        if (hasCrashed)
        {
            features.onInstanceCrashed(instance);
        }
    }

    /** Returns a reason for which a game can end, or the default. */
    private static SeatReason endReasonOf(final SeatReason sent, final SeatReason defaultReason)
    {
        return switch (sent)
        {
            case INSTANCE_ENDED, GAME_FAILED, CLOSED_BY_OPERATOR, NODE_DRAINED, ABANDONED -> sent;
            default -> defaultReason;
        };
    }

    public void on(final Node from, final InstanceEndedDecoder command)
    {
        final int instance = instanceOf(from, command.instanceId());
        if (instance != InstanceDirectory.NONE)
        {
            notifyIf(command.reason() == SeatReason.GAME_FAILED, instance);
            seats.closeEnded(instance, endReasonOf(command.reason(), SeatReason.INSTANCE_ENDED));
        }
    }

    /** Closes an instance at an operator's request. */
    public RefusalCode close(final long instanceId, final long operationId)
    {
        final int instance = instances.byId(instanceId);
        if (instance == InstanceDirectory.NONE)
        {
            return RefusalCode.INSTANCE_UNKNOWN;
        }
        seats.end(instance, SeatReason.CLOSED_BY_OPERATOR, operationId);
        return RefusalCode.NONE;
    }

    public void on(final Node from, final SeatAcceptedDecoder command)
    {
        final int user = userOf(from, command.instanceId(), command.userId(), command.eventSeq());
        if (user != UserDirectory.NONE && !users.isAccepted(user))
        {
            seats.accept(user, instances.byId(command.instanceId()));
        }
    }

    public void on(final Node from, final SeatDeclinedDecoder command)
    {
        final int user = userOf(from, command.instanceId(), command.userId(), command.eventSeq());
        // The offers of a resuming node are repeated when its games resume, or end with those that are missing.
        if (user != UserDirectory.NONE && !users.isAccepted(user) && !from.isResuming())
        {
            // A game that is over has nothing against the player, who therefore keeps its ticket.
            final int instance = instances.byId(command.instanceId());
            final SeatReason end = instances.rooms().endReason(instance);
            final RefusalCode code =
                end == null ? level.codeOf(command.codeRaw(), RefusalCode.SEAT_DECLINED) : Causes.codeOf(end);
            // A game that has called end reports that only after its open transfers, so a return can meet it.
            final boolean isEnding =
                code == RefusalCode.INSTANCE_ENDED && level.has(Capability.ONE_BEHAVIOUR) && seats.hasLastOffer(user);
            command.wrapText(text);
            seats.revoke(user, instance,
                end != null ? end : isEnding ? SeatReason.INSTANCE_ENDED : SeatReason.REMOVED_BY_GAME, code, text);
        }
    }

    /** Ignores seats that are offered but not accepted: the user left the released seat and has requested a new one. */
    public void on(final Node from, final SeatReleasedDecoder command)
    {
        final int user = userOf(from, command.instanceId(), command.userId(), command.eventSeq());
        if (user != UserDirectory.NONE && users.isAccepted(user))
        {
            final SeatReason sent = command.reason();
            final SeatReason reason = sent == SeatReason.LEFT || sent == SeatReason.OUTPUTS_OVERRUN ?
                sent : endReasonOf(sent, SeatReason.REMOVED_BY_GAME);
            command.wrapText(text);
            seats.revoke(user, instances.byId(command.instanceId()), reason, RefusalCode.SEAT_DECLINED, text);
        }
    }

    private int instanceOf(final Node from, final long instanceId)
    {
        final int instance = instances.byId(instanceId);
        return instance != InstanceDirectory.NONE && instances.nodeId(instance) == from.nodeId() ?
            instance : InstanceDirectory.NONE;
    }

    /** Returns the user of the seat that a command is about, or NONE if the command is out of date. */
    public int userOf(final Node from, final long instanceId, final long userId, final long offerSeq)
    {
        final int instance = instanceOf(from, instanceId);
        final int user = instance == InstanceDirectory.NONE ? UserDirectory.NONE : users.byId(userId);
        return user != UserDirectory.NONE && users.instanceId(user) == instanceId &&
            users.isLatestOffer(user, offerSeq) ? user : UserDirectory.NONE;
    }
}
