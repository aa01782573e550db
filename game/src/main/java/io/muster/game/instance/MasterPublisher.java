package io.muster.game.instance;

import io.muster.codecs.BooleanType;
import io.muster.codecs.DescribeInstanceEncoder;
import io.muster.codecs.HandOverWaitsEncoder;
import io.muster.codecs.InstanceEndedEncoder;
import io.muster.codecs.InstanceMissingEncoder;
import io.muster.codecs.InstanceNotStartedEncoder;
import io.muster.codecs.InstanceOverEncoder;
import io.muster.codecs.InstanceStartedEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MakeDurableEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportResultEncoder;
import io.muster.codecs.ReportScoreEncoder;
import io.muster.codecs.RequestGroupTransferEncoder;
import io.muster.codecs.RequestTransferEncoder;
import io.muster.codecs.SeatAcceptedEncoder;
import io.muster.codecs.SeatDeclinedEncoder;
import io.muster.codecs.SeatHandedOverEncoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.SeatReleasedEncoder;
import io.muster.game.AttributeSchema;
import io.muster.game.Destination;
import io.muster.game.GameParameters;
import io.muster.game.GameType;
import io.muster.game.InstanceDescription;
import io.muster.game.NewInstance;
import io.muster.game.TransferTarget;
import io.muster.game.engine.EngineType;
import io.muster.game.journal.MessageConverter;
import io.muster.game.runner.GameRoom;
import io.muster.game.runner.GameRunner;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableRingBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Publishes a worker's commands for the master to a ring buffer that the game agent reads. The type id of a ring
 * message is the incarnation of the worker.
 * <p>
 * A command must not be lost. So a worker reads no events while the ring buffer is half full. Commands that do not fit
 * are queued here, and the worker does nothing else until they are sent.
 */
public final class MasterPublisher
{
    /** Type id of a message for the game agent itself, with the id of an instance that this worker has removed. */
    public static final int INSTANCE_REMOVED = Integer.MAX_VALUE;

    /** A queued message follows its type id. */
    private static final int MESSAGE_OFFSET = 8;
    private static final int MESSAGE_BYTES_MAX = 1024;
    /** The ranks by user id that fit into one command, alone and beside the ranks of all seats. */
    private static final int RANKED_USERS_MAX = 110;
    private static final int RANKED_USERS_BESIDE_SEATS_MAX = 88;
    /** The commands of one duty cycle must fit, even if every game releases all of its players in it. */
    private static final int WAITING_BYTES_MAX = ExpandableRingBuffer.MAX_CAPACITY;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final InstanceStartedEncoder instanceStarted = new InstanceStartedEncoder();
    private final InstanceNotStartedEncoder instanceNotStarted = new InstanceNotStartedEncoder();
    private final SeatAcceptedEncoder seatAccepted = new SeatAcceptedEncoder();
    private final SeatDeclinedEncoder seatDeclined = new SeatDeclinedEncoder();
    private final SeatReleasedEncoder seatReleased = new SeatReleasedEncoder();
    private final RequestTransferEncoder requestTransfer = new RequestTransferEncoder();
    private final SeatHandedOverEncoder seatHandedOver = new SeatHandedOverEncoder();
    private final InstanceEndedEncoder instanceEnded = new InstanceEndedEncoder();
    private final InstanceOverEncoder instanceOver = new InstanceOverEncoder();
    private final ReportScoreEncoder reportScore = new ReportScoreEncoder();
    private final ReportResultEncoder reportResult = new ReportResultEncoder();
    private final DescribeInstanceEncoder describeInstance = new DescribeInstanceEncoder();
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[MESSAGE_OFFSET + MESSAGE_BYTES_MAX]);
    private final ExpandableRingBuffer waiting = new ExpandableRingBuffer(0, WAITING_BYTES_MAX, false);
    private final ExpandableRingBuffer.MessageConsumer toRing = this::sendWaiting;
    private final RingBuffer ring;
    private int incarnation = 1;
    private int level;

    public MasterPublisher(final RingBuffer ring)
    {
        this.ring = ring;
    }

    /** Sets the incarnation of the worker for the following commands. The game agent numbers incarnations from 1. */
    public void incarnation(final int newIncarnation)
    {
        incarnation = newIncarnation;
    }

    /** Sets the feature level of the master, which is the version of its events. */
    public void level(final int newLevel)
    {
        level = newLevel;
    }

    /** Returns the feature level of the master; 0 before its first event. */
    public int level()
    {
        return level;
    }

    /** True if there is room for the commands that further events cause. */
    public boolean hasRoom()
    {
        return ring.size() < ring.capacity() / 2;
    }

    /** Sends queued commands while there is room. Returns false if some remain. */
    public boolean sendWaiting()
    {
        if (!waiting.isEmpty())
        {
            waiting.consume(toRing, Integer.MAX_VALUE);
        }
        return waiting.isEmpty();
    }

    /** True while commands wait for room in the ring buffer. */
    public boolean isWaiting()
    {
        return !waiting.isEmpty();
    }

    /** Notifies the game agent that the worker has removed an instance. */
    public void instanceRemoved(final long instanceId)
    {
        message.putLong(MESSAGE_OFFSET, instanceId);
        send(INSTANCE_REMOVED, Long.BYTES);
    }

    /** Sends a command that another class has encoded, header first. */
    public void forward(final DirectBuffer command, final int offset, final int length)
    {
        message.putBytes(MESSAGE_OFFSET, command, offset, length);
        send(incarnation, length);
    }

    public void instanceStarted(final long instanceId, final boolean wantsStandby, final GameType type)
    {
        instanceStarted.wrapAndApplyHeader(message, MESSAGE_OFFSET, header).instanceId(instanceId)
            .wantsStandby(wantsStandby ? BooleanType.TRUE : BooleanType.FALSE)
            .edition((short)EngineType.markOf(type)).graceSeconds(type.graceSeconds())
            .allowsFarStandby(type.allowsFarStandby() ? BooleanType.TRUE : BooleanType.FALSE);
        send(instanceStarted.encodedLength());
    }

    public void instanceNotStarted(final long instanceId, final RefusalCode code)
    {
        instanceNotStarted.wrapAndApplyHeader(message, MESSAGE_OFFSET, header).instanceId(instanceId).code(code);
        send(instanceNotStarted.encodedLength());
    }

    /** @param eventSeq of the offer, as in the other commands about a seat. */
    public void seatAccepted(final long instanceId, final long userId, final long eventSeq)
    {
        seatAccepted.wrapAndApplyHeader(message, MESSAGE_OFFSET, header).instanceId(instanceId).userId(userId)
            .eventSeq(eventSeq);
        send(seatAccepted.encodedLength());
    }

    /**
     * @param code the host's reason, or NONE if the game has declined the player.
     * @param text from the game, or empty.
     */
    public void seatDeclined(
        final long instanceId, final long userId, final long eventSeq, final RefusalCode code, final String text)
    {
        seatDeclined.wrapAndApplyHeader(message, MESSAGE_OFFSET, header).instanceId(instanceId).userId(userId)
            .code(code).eventSeq(eventSeq).text(text);
        send(seatDeclined.encodedLength());
    }

    void seatReleased(
        final long instanceId, final long userId, final long eventSeq, final SeatReason reason, final String text)
    {
        seatReleased.wrapAndApplyHeader(message, MESSAGE_OFFSET, header).instanceId(instanceId).userId(userId)
            .eventSeq(eventSeq).reason(reason).text(text);
        send(seatReleased.encodedLength());
    }

    /** Returns a copy of the command. */
    DirectBuffer requestTransfer(final long instanceId, final Seat seat, final Destination to)
    {
        return sendAndCopy(requestTransfer.wrapAndApplyHeader(message, MESSAGE_OFFSET, header)
            .instanceId(instanceId).userId(seat.userId).eventSeq(seat.offeredEventSeq)
            .toArea(MessageConverter.keywordOf(to.area())).toInstanceId(to.instanceId()).encodedLength());
    }

    /** Returns a copy of the command. */
    DirectBuffer requestGroup(final long instanceId, final long requestId, final List<Long> userIds,
        final boolean isParty, final TransferTarget target)
    {
        final Destination to = MessageConverter.destinationOf(target);
        final NewInstance created = target instanceof final NewInstance it ? it : null;
        final GameParameters parameters = created == null ? GameParameters.NONE : created.parameters();
        final RequestGroupTransferEncoder command = new RequestGroupTransferEncoder()
            .wrapAndApplyHeader(message, MESSAGE_OFFSET, header).instanceId(instanceId).requestId(requestId)
            .toArea(MessageConverter.keywordOf(to.area())).toInstanceId(to.instanceId())
            .toGame(created == null ? "" : created.gameType()).seatsMax((short)0)
            .isParty(isParty ? BooleanType.TRUE : BooleanType.FALSE);
        final RequestGroupTransferEncoder.UsersEncoder users = command.usersCount(userIds.size());
        userIds.forEach((userId) -> users.next().userId(userId));
        final RequestGroupTransferEncoder.AttributesEncoder attributes =
            command.attributesCount(parameters.attributes().size());
        parameters.attributes().forEach((name, value) -> attributes.next().name(Keyword.of(name))
            .value(MessageConverter.valueOf(value)).kind(MessageConverter.kindOf(value)));
        return sendAndCopy(command.putParameters(parameters.bytes(), 0, parameters.bytes().capacity()).encodedLength());
    }

    private DirectBuffer sendAndCopy(final int encodedLength)
    {
        final byte[] copy = new byte[MessageHeaderEncoder.ENCODED_LENGTH + encodedLength];
        message.getBytes(MESSAGE_OFFSET, copy);
        send(encodedLength);
        return new UnsafeBuffer(copy);
    }

    /** @param state a whole buffer; null if the game keeps the player. */
    void seatHandedOver(final long instanceId, final Seat seat, final long transferId, final DirectBuffer state)
    {
        send(seatHandedOver.wrapAndApplyHeader(message, MESSAGE_OFFSET, header).instanceId(instanceId)
            .userId(seat.userId).eventSeq(seat.offeredEventSeq).transferId(transferId)
            .isKept(state == null ? BooleanType.TRUE : BooleanType.FALSE)
            .putState(state == null ? message : state, 0, state == null ? 0 : state.capacity()).encodedLength());
    }

    void handOverWaits(final long instanceId, final Seat seat)
    {
        send(new HandOverWaitsEncoder().wrapAndApplyHeader(message, MESSAGE_OFFSET, header).instanceId(instanceId)
            .userId(seat.userId).eventSeq(seat.offeredEventSeq).transferId(seat.end.transferId).encodedLength());
    }

    void instanceOver(final long instanceId, final SeatReason reason)
    {
        instanceOver.wrapAndApplyHeader(message, MESSAGE_OFFSET, header).instanceId(instanceId).reason(reason);
        send(instanceOver.encodedLength());
    }

    /** Only an account has scores, so the master has the feature level that knows the command. */
    void reportScore(final long instanceId, final long tick, final long board, final long accountId, final long value,
        final int subValue)
    {
        reportScore.wrapAndApplyHeader(message, MESSAGE_OFFSET, header).key(0).board(board).accountId(accountId)
            .value(value).instanceId(instanceId).tick(tick).subValue(subValue).isOfService(BooleanType.FALSE);
        send(reportScore.encodedLength());
    }

    public void instanceEnded(final long instanceId, final SeatReason reason)
    {
        instanceEnded.wrapAndApplyHeader(message, MESSAGE_OFFSET, header).instanceId(instanceId).reason(reason);
        send(instanceEnded.encodedLength());
    }

    void instanceMissing(final long instanceId)
    {
        send(new InstanceMissingEncoder().wrapAndApplyHeader(message, MESSAGE_OFFSET, header).instanceId(instanceId)
            .encodedLength());
    }

    public void makeDurable(final long instanceId)
    {
        send(new MakeDurableEncoder().wrapAndApplyHeader(message, MESSAGE_OFFSET, header).instanceId(instanceId)
            .encodedLength());
    }

    /** Sends a result by seat. */
    void reportResult(final long instanceId, final boolean invitesRooms, final int[] ranks, final int[] released)
    {
        encodeSeatRanks(instanceId, invitesRooms, ranks).playersCount(0);
        sendResult(released);
    }

    /**
     * Sends a result by player. If the users do not fit into the command, or the master knows only seats, the last user
     * of each seat is ranked by that seat, which takes one byte.
     *
     * @param userIds     in ascending order.
     * @param lastUserIds by seat.
     * @param released    the seats whose players the master does not know as leavers yet.
     */
    void reportResult(
        final long instanceId, final boolean invitesRooms, final long[] userIds, final int[] ranks,
        final long[] lastUserIds, final int[] released)
    {
        final boolean isBySeat = userIds.length > RANKED_USERS_MAX;
        final int[] seatRanks = new int[isBySeat ? lastUserIds.length : 0];
        final boolean[] isRanked = new boolean[userIds.length];
        for (int seat = 0; seat < seatRanks.length; seat++)
        {
            final int user = Arrays.binarySearch(userIds, lastUserIds[seat]);
            if (user >= 0)
            {
                seatRanks[seat] = ranks[user];
                isRanked[user] = true;
            }
        }
        final int[] others = IntStream.range(0, userIds.length).filter((user) -> !isRanked[user])
            .limit(isBySeat ? RANKED_USERS_BESIDE_SEATS_MAX : RANKED_USERS_MAX).toArray();
        final ReportResultEncoder.PlayersEncoder players =
            encodeSeatRanks(instanceId, invitesRooms, seatRanks).playersCount(others.length);
        for (final int user : others)
        {
            players.next().userId(userIds[user]).rank((short)ranks[user]);
        }
        sendResult(released);
    }

    private void sendResult(final int[] released)
    {
        final int room = MESSAGE_BYTES_MAX - reportResult.encodedLength() - MessageHeaderEncoder.ENCODED_LENGTH -
            ReportResultEncoder.ReleasedEncoder.HEADER_SIZE;
        final ReportResultEncoder.ReleasedEncoder seats = reportResult.releasedCount(Math.min(released.length, room));
        Arrays.stream(released).limit(room).forEach((seat) -> seats.next().seat((short)seat));
        send(reportResult.encodedLength());
    }

    private ReportResultEncoder encodeSeatRanks(final long instanceId, final boolean invitesRooms, final int[] ranks)
    {
        final ReportResultEncoder.SeatsEncoder seats = reportResult.wrapAndApplyHeader(message, MESSAGE_OFFSET, header)
            .instanceId(instanceId).invitesRooms(invitesRooms ? BooleanType.TRUE : BooleanType.FALSE)
            .seatsCount(ranks.length);
        for (final int rank : ranks)
        {
            seats.next().rank((short)rank);
        }
        return reportResult;
    }

    /**
     * Sends the description and the room of an instance if there is room for the command. Returns true if so.
     *
     */
    boolean describe(final long instanceId, final GameRunner runner)
    {
        if (!hasRoom())
        {
            return false;
        }
        final InstanceDescription description = runner.stage().description();
        final GameRoom room = runner.room();
        describeInstance.wrapAndApplyHeader(message, MESSAGE_OFFSET, header)
            .instanceId(instanceId)
            .isLocked(room.isLocked() ? BooleanType.TRUE : BooleanType.FALSE)
            .isUnlisted(room.isUnlisted() ? BooleanType.TRUE : BooleanType.FALSE)
            .spectatorsMax(runner.placesMax() - runner.setup().seatsMax());
        encode(description);
        describeInstance.putLabel(room.label(), 0, room.label().capacity());
        send(describeInstance.encodedLength());
        description.markSent();
        return true;
    }

    private void encode(final InstanceDescription description)
    {
        final AttributeSchema schema = description.schema();
        final DescribeInstanceEncoder.AttributesEncoder attributes =
            describeInstance.attributesCount(description.attributeCount());
        for (int i = 0; i < schema.attributes().size(); i++)
        {
            if (description.isSet(i))
            {
                attributes.next()
                    .name(Keyword.of(schema.attributes().get(i).name()))
                    .value(MessageConverter.valueOf(description, i));
            }
        }
        final DescribeInstanceEncoder.TagsEncoder tags = describeInstance.tagsCount(description.tagCount());
        for (int i = 0; i < schema.tags().size(); i++)
        {
            if (description.isTagged(i))
            {
                tags.next().name(Keyword.of(schema.tags().get(i)));
            }
        }
    }

    private void send(final int encodedLength)
    {
        send(incarnation, MessageHeaderEncoder.ENCODED_LENGTH + encodedLength);
    }

    private void send(final int typeId, final int length)
    {
        if (!waiting.isEmpty() || !ring.write(typeId, message, MESSAGE_OFFSET, length))
        {
            message.putInt(0, typeId);
            if (!waiting.append(message, 0, MESSAGE_OFFSET + length))
            {
                throw new IllegalStateException("the queue of commands to the master is full");
            }
        }
    }

    private boolean sendWaiting(
        final MutableDirectBuffer buffer, final int offset, final int length, final int headOffset)
    {
        return ring.write(buffer.getInt(offset), buffer, offset + MESSAGE_OFFSET, length - MESSAGE_OFFSET);
    }
}
