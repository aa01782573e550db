package io.muster.game.worker;

import io.muster.codecs.AttachSeatEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.DetachSeatEncoder;
import io.muster.codecs.EndInstanceEncoder;
import io.muster.codecs.FlushSeatEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeDrainingEncoder;
import io.muster.codecs.NodeGoneEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.NodeUpEncoder;
import io.muster.codecs.OfferSeatEncoder;
import io.muster.codecs.SeatAckEncoder;
import io.muster.codecs.SeatInputEncoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.StartInstanceEncoder;
import io.muster.codecs.StopInstanceEncoder;
import io.muster.codecs.VacateSeatEncoder;
import io.muster.game.GameParameters;
import io.muster.game.Origin;
import io.muster.game.Player;
import io.muster.game.journal.MessageConverter;
import io.muster.game.store.Journey;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes messages to a game node. Each method writes one message at offset 0 and returns its length. */
public final class TestMessages
{
    public final UnsafeBuffer buffer = new UnsafeBuffer(new byte[8192]);

    /** The last mailbox message of the player in later offers and packets. */
    public long eventSeq;

    /** The attachment in later inputs and acknowledgements; none by default, as from an earlier session node. */
    public int inputAttachment = SeatInputEncoder.attachmentNullValue();

    /** The parameters in later calls of {@link #startInstance}. */
    public GameParameters parameters = GameParameters.NONE;

    /** The match and the room in later calls of {@link #startInstance}. */
    public Journey journey = Journey.NONE;
    public Origin origin = Origin.NONE;

    /** The TicketAttributes in later calls of {@link #offerSeat}. */
    public byte[] ticket = new byte[0];

    /** Supplies the team, party and join data in later calls of {@link #offerSeat}. */
    public Player player = new Player(0, "");

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SeatInputEncoder seatInput = new SeatInputEncoder();
    private final SeatAckEncoder seatAck = new SeatAckEncoder();

    public int startInstance(final long instanceId, final String gameType, final int seatsMax)
    {
        final StartInstanceEncoder event = new StartInstanceEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId)
            .seed(instanceId)
            .version(Keyword.NONE)
            .putGameType(GameTypes.bytesOf(gameType), 0)
            .seatsMax((short)seatsMax)
            .isPrivate(BooleanType.FALSE)
            .matchId(origin.matchId())
            .queue(origin.queue().isEmpty() ? 0 : Keyword.of(origin.queue()))
            .code(origin.code().isEmpty() ? 0 : Keyword.of(origin.code()))
            .area(origin.area().isEmpty() ? 0 : Keyword.of(origin.area()))
            .isUnlisted(origin.isUnlisted() ? BooleanType.TRUE : BooleanType.FALSE);
        final StartInstanceEncoder.AttributesEncoder attributes =
            event.attributesCount(parameters.attributes().size());
        parameters.attributes().forEach((name, value) -> attributes.next()
            .name(Keyword.of(name)).value(MessageConverter.valueOf(value)).kind(MessageConverter.kindOf(value)));
        return fullLength(event.putParameters(parameters.bytes(), 0, parameters.bytes().capacity()).encodedLength());
    }

    public int stopInstance(final long instanceId)
    {
        return fullLength(new StopInstanceEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId)
            .encodedLength());
    }

    public int endInstance(final long instanceId, final SeatReason reason, final String text)
    {
        return fullLength(new EndInstanceEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId)
            .reason(reason)
            .text(text)
            .encodedLength());
    }

    public int flushSeat(
        final int nodeId, final long instanceId, final long userId, final long inputSeq, final SeatReason reason)
    {
        return fullLength(new FlushSeatEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId)
            .userId(userId)
            .inputSeq(inputSeq)
            .eventSeq(eventSeq)
            .nodeId(nodeId)
            .reason(reason)
            .encodedLength());
    }

    public int offerSeat(final long instanceId, final long userId, final int seat, final String name)
    {
        return fullLength(new OfferSeatEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId)
            .userId(userId)
            .seat((short)seat)
            .team((short)player.team())
            .partyId(player.partyId())
            .eventSeq(eventSeq)
            .accountId(0)
            .fence(0)
            .guildId(player.guild().id())
            .guildRank((short)player.guild().rank())
            .groupId((int)journey.groupId())
            .groupSize((short)journey.groupSize())
            .refusal(journey.refusal())
            .toArea(Keyword.NONE)
            .toInstanceId(journey.destination().instanceId())
            .name(name)
            .putJoinData(player.joinData(), 0, player.joinData().capacity())
            .putTicket(ticket, 0, ticket.length)
            .encodedLength());
    }

    public int vacateSeat(final long instanceId, final long userId)
    {
        return fullLength(new VacateSeatEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId)
            .userId(userId)
            .reason(SeatReason.LEFT)
            .encodedLength());
    }

    public int nodeUp(final int nodeId, final NodeKind kind, final String playEndpoint)
    {
        return fullLength(new NodeUpEncoder().wrapAndApplyHeader(buffer, 0, header)
            .nodeId(nodeId)
            .kind(kind)
            .playEndpoint(playEndpoint)
            .playerHost("")
            .webSocketUrl("")
            .encodedLength());
    }

    /** @param isDraining false after a cancelled drain. */
    public int nodeDraining(final boolean isDraining)
    {
        final NodeDrainingEncoder event = new NodeDrainingEncoder().wrapAndApplyHeader(buffer, 0, header)
            .nodeId(1).spreadMs(0).isDraining(isDraining ? BooleanType.TRUE : BooleanType.FALSE);
        event.targetsCount(0);
        return fullLength(event.encodedLength());
    }

    public int nodeGone(final int nodeId)
    {
        return fullLength(new NodeGoneEncoder().wrapAndApplyHeader(buffer, 0, header).nodeId(nodeId).encodedLength());
    }

    public int attachSeat(
        final int nodeId, final long instanceId, final long userId, final int attachment, final long outputSeq)
    {
        return fullLength(new AttachSeatEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId)
            .userId(userId)
            .outputSeq(outputSeq)
            .nodeId(nodeId)
            .attachment(attachment)
            .playerVersion((short)MessageHeaderEncoder.SCHEMA_VERSION)
            .eventSeq(eventSeq)
            .encodedLength());
    }

    public int detachSeat(final long instanceId, final long userId, final int attachment)
    {
        return fullLength(new DetachSeatEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId)
            .userId(userId)
            .attachment(attachment)
            .encodedLength());
    }

    /** Allocates nothing. */
    public int seatInput(
        final long instanceId, final long userId, final long inputSeq, final long ackedSeq, final byte[] payload)
    {
        return fullLength(seatInput.wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId)
            .userId(userId)
            .inputSeq(inputSeq)
            .ackedOutputSeq(ackedSeq)
            .ackedStateSeq(0)
            .eventSeq(eventSeq)
            .attachment(inputAttachment)
            .putPayload(payload, 0, payload.length)
            .encodedLength());
    }

    /** Allocates nothing. */
    public int seatAck(final long instanceId, final long userId, final long outputSeq)
    {
        return seatAck(instanceId, userId, outputSeq, 0);
    }

    /** Allocates nothing. */
    public int seatAck(final long instanceId, final long userId, final long outputSeq, final long stateSeq)
    {
        return fullLength(seatAck.wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId)
            .userId(userId)
            .outputSeq(outputSeq)
            .ackedStateSeq(stateSeq)
            .ackedTick(0)
            .attachment(inputAttachment)
            .eventSeq(eventSeq)
            .encodedLength());
    }

    private static int fullLength(final int encodedLength)
    {
        return MessageHeaderEncoder.ENCODED_LENGTH + encodedLength;
    }
}
