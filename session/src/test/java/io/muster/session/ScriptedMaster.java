package io.muster.session;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CellKind;
import io.muster.codecs.Cells;
import io.muster.codecs.GameTypes;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeDrainingEncoder;
import io.muster.codecs.NodeGoneEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.NodeUpEncoder;
import io.muster.codecs.PartyInvitationsChangedEncoder;
import io.muster.codecs.QueryRefusedEncoder;
import io.muster.codecs.RecordsFoundEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedEncoder;
import io.muster.codecs.SeatAttachedEncoder;
import io.muster.codecs.SeatClosedEncoder;
import io.muster.codecs.SeatFlushedEncoder;
import io.muster.codecs.SeatGrantedEncoder;
import io.muster.codecs.SeatOutputEncoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.SeatRefusedEncoder;
import io.muster.codecs.UserEnterDecoder;
import io.muster.codecs.UserEnteredEncoder;
import io.muster.codecs.UserFoundEncoder;
import io.muster.codecs.UserLeftEncoder;
import io.muster.codecs.UserMessageEncoder;
import io.muster.codecs.UserMovedEncoder;
import io.muster.codecs.UserRefusedEncoder;
import io.muster.codecs.UserSeatedEncoder;
import io.muster.codecs.UserUnseatedEncoder;
import io.muster.codecs.frame.RefusalSentences;
import org.agrona.ExpandableArrayBuffer;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** Sends the messages of a master, its replicas and game nodes through a {@link FakeBackend}. */
public final class ScriptedMaster
{
    public static final byte[] CONNECT_FOUR = GameTypes.bytesOf("connect-four");

    /** In the keys of all users. The generation of a user's keys is its id plus 1. */
    public static final long CLUSTER_ID = 31;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final FakeBackend backend;

    /** Of the next packets of the game node. By default they fit every seat. */
    long packetEventSeq = Long.MAX_VALUE;
    /** The attachment in later SeatAttached packets. By default they fit every connection. */
    public int packetAttachment = Integer.MAX_VALUE;

    /** The session node that SeatAttached names. */
    public int frontNodeId;
    /** The tick of outputs. */
    public long tick = 12;

    public ScriptedMaster(final FakeBackend backend)
    {
        this.backend = backend;
    }

    /** Returns the next command, which must be a UserEnter. */
    public UserEnterDecoder userEnter()
    {
        return new UserEnterDecoder()
            .wrapAndApplyHeader(backend.commands.remove().buffer(), 0, new MessageHeaderDecoder());
    }

    /** Attaches a user without a seat. */
    public void entered(final long connectionId, final long userId, final long requestSeq, final long eventSeq)
    {
        entered(connectionId, userId, requestSeq, eventSeq, 0, 1);
    }

    public void entered(
        final long connectionId,
        final long userId,
        final long requestSeq,
        final long eventSeq,
        final long instanceId,
        final int attachment)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        backend.enqueueEvent(buffer, new UserEnteredEncoder().wrapAndApplyHeader(buffer, 0, header)
            .connectionId(connectionId).userId(userId).requestSeq(requestSeq).eventSeq(eventSeq)
            .instanceId(instanceId).gameNodeId(instanceId == 0 ? 0 : 9).attachment(attachment)
            .putGameType(instanceId == 0 ? new byte[16] : CONNECT_FOUR, 0)
            .seat((short)1).seatsMax((short)2).resumed(BooleanType.TRUE)
            .clusterId(CLUSTER_ID).keyGeneration(userId + 1).clientTag(0).encodedLength());
    }

    public void refusedUser(final long connectionId, final RefusalCode code)
    {
        refusedUser(connectionId, code, "");
    }

    public void refusedUser(final long connectionId, final RefusalCode code, final String text)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        backend.enqueueEvent(buffer, new UserRefusedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .connectionId(connectionId).code(code).text(text).encodedLength());
    }

    public void moved(final long connectionId, final long userId)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        backend.enqueueEvent(buffer, new UserMovedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .connectionId(connectionId).userId(userId).encodedLength());
    }

    public void left(final long connectionId, final long userId)
    {
        left(connectionId, userId, RefusalCode.LOGGED_OUT, "");
    }

    public void left(final long connectionId, final long userId, final RefusalCode code, final String text)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        backend.enqueueEvent(buffer, new UserLeftEncoder().wrapAndApplyHeader(buffer, 0, header)
            .connectionId(connectionId).userId(userId).code(code).text(text).encodedLength());
    }

    public void seated(final long userId, final long requestSeq, final long eventSeq, final long instanceId)
    {
        userSeated(userId, requestSeq, eventSeq, instanceId);
        seatGranted(userId, requestSeq, eventSeq, instanceId);
    }

    void userSeated(final long userId, final long requestSeq, final long eventSeq, final long instanceId)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        backend.enqueueEvent(buffer, new UserSeatedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .userId(userId).requestSeq(requestSeq).eventSeq(eventSeq).instanceId(instanceId).gameNodeId(9)
            .putGameType(CONNECT_FOUR, 0).seat((short)1).seatsMax((short)2).encodedLength());
    }

    void seatGranted(final long userId, final long requestSeq, final long eventSeq, final long instanceId)
    {
        final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
        message(userId, eventSeq, requestSeq, message, new SeatGrantedEncoder().wrapAndApplyHeader(message, 0, header)
            .requestSeq(requestSeq).eventSeq(eventSeq).instanceId(instanceId)
            .putGameType(CONNECT_FOUR, 0).seat((short)1).seatsMax((short)2).encodedLength());
    }

    /** Sends a message that only version 5 knows, which another player can cause. */
    public void invitationsChanged(final long userId, final long eventSeq)
    {
        final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
        final PartyInvitationsChangedEncoder list = new PartyInvitationsChangedEncoder();
        list.wrapAndApplyHeader(message, 0, header).eventSeq(eventSeq).invitationsCount(0);
        message(userId, eventSeq, 0, message, list.encodedLength());
    }

    /** Sends a message of the user's mailbox. */
    private void message(
        final long userId,
        final long eventSeq,
        final long requestSeq,
        final ExpandableArrayBuffer message,
        final int bodyLength)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        backend.enqueueEvent(buffer, new UserMessageEncoder().wrapAndApplyHeader(buffer, 0, header)
            .userId(userId).eventSeq(eventSeq).requestSeq(requestSeq)
            .putMessage(message, 0, MessageHeaderEncoder.ENCODED_LENGTH + bodyLength).encodedLength());
    }

    public void unseated(
        final long userId,
        final long requestSeq,
        final long eventSeq,
        final long instanceId,
        final SeatReason reason)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        backend.enqueueEvent(buffer, new UserUnseatedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .userId(userId).requestSeq(requestSeq).eventSeq(eventSeq).instanceId(instanceId).reason(reason)
            .encodedLength());
        final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
        message(userId, eventSeq, requestSeq, message, new SeatClosedEncoder().wrapAndApplyHeader(message, 0, header)
            .requestSeq(requestSeq).eventSeq(eventSeq).instanceId(instanceId).reason(reason).text("")
            .encodedLength());
    }

    public void requestRefused(final long userId, final long requestSeq, final long eventSeq, final RefusalCode code)
    {
        final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
        message(userId, eventSeq, requestSeq, message, new RefusedEncoder().wrapAndApplyHeader(message, 0, header)
            .requestSeq(requestSeq).queryId(0).eventSeq(eventSeq).code(code)
            .sentence(RefusalSentences.of(code)).encodedLength());
    }

    public void nodeUp(final int nodeId, final NodeKind kind)
    {
        nodeUp(nodeId, kind, "wss://host-" + nodeId + "/play");
    }

    public void nodeUp(final int nodeId, final NodeKind kind, final String url)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        backend.enqueueEvent(buffer, new NodeUpEncoder().wrapAndApplyHeader(buffer, 0, header)
            .nodeId(nodeId).tcpPort(7000 + nodeId).webSocketPort(8000 + nodeId).kind(kind)
            .playEndpoint("10.0.0." + nodeId + ":40").playerHost("host-" + nodeId)
            .webSocketUrl(url).encodedLength());
    }

    /** Begins or ends the drain of a session node. Node 5 can take some of its players. */
    public void draining(final int nodeId, final boolean isDraining, final int room)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final NodeDrainingEncoder event = new NodeDrainingEncoder().wrapAndApplyHeader(buffer, 0, header)
            .nodeId(nodeId).spreadMs(0).isDraining(isDraining ? BooleanType.TRUE : BooleanType.FALSE);
        event.targetsCount(1).next().nodeId(5).room(room);
        backend.enqueueEvent(buffer, event.encodedLength());
    }

    public void nodeGone(final int nodeId)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        backend.enqueueEvent(buffer, new NodeGoneEncoder().wrapAndApplyHeader(buffer, 0, header)
            .nodeId(nodeId).encodedLength());
    }

    /** Answers a search with these instances. Each has two seats, one of them taken. */
    public void instancesFound(final long queryId, final long position, final long... instanceIds)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final RecordsFoundEncoder result = new RecordsFoundEncoder().wrapAndApplyHeader(buffer, 0, header)
            .queryId(queryId).position(position);
        result.columnsCount(3)
            .next().kind(CellKind.NUMBER).bytes((short)Long.BYTES).name("id")
            .next().kind(CellKind.NUMBER).bytes((short)Byte.BYTES).name("seats-taken")
            .next().kind(CellKind.NUMBER).bytes((short)Byte.BYTES).name("seats-max");
        final RecordsFoundEncoder.RecordsEncoder records = result.recordsCount(instanceIds.length);
        final ExpandableArrayBuffer cells = new ExpandableArrayBuffer();
        for (final long instanceId : instanceIds)
        {
            int length = Cells.putNumber(cells, 0, instanceId, Long.BYTES);
            length += Cells.putNumber(cells, length, 1, Byte.BYTES);
            length += Cells.putNumber(cells, length, 2, Byte.BYTES);
            records.next().putCells(cells, 0, length);
        }
        backend.enqueueResult(buffer, result.encodedLength());
    }

    public void userFound(final long queryId, final long position, final long userId)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        backend.enqueueResult(buffer, new UserFoundEncoder().wrapAndApplyHeader(buffer, 0, header)
            .queryId(queryId).position(position).userId(userId).requestSeq(4).eventSeq(5).instanceId(6)
            .seat((short)1).encodedLength());
    }

    public void queryRefused(final long queryId, final RefusalCode code)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        backend.enqueueResult(buffer, new QueryRefusedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .queryId(queryId).position(0).code(code).known("").encodedLength());
    }

    public void seatAttached(final long instanceId, final long userId, final long ackedInputSeq)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        backend.enqueuePacket(buffer, new SeatAttachedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId).userId(userId).eventSeq(packetEventSeq).ackedInputSeq(ackedInputSeq)
            .attachment(packetAttachment).frontNodeId(frontNodeId).encodedLength());
    }

    public void seatFlushed(final long instanceId, final long userId, final long eventSeq)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        backend.enqueuePacket(buffer, new SeatFlushedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId).userId(userId).eventSeq(eventSeq).encodedLength());
    }

    public void seatOutput(final long instanceId, final long userId, final long outputSeq, final String payload)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final byte[] bytes = payload.getBytes(StandardCharsets.US_ASCII);
        final int at = new SeatOutputEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId).userId(userId).eventSeq(packetEventSeq)
            .outputSeq(outputSeq).ackedInputSeq(3).tick(tick).limit();
        buffer.putShort(at, (short)bytes.length, ByteOrder.LITTLE_ENDIAN); // An encoder rejects too long payloads.
        buffer.putBytes(at + Short.BYTES, bytes);
        backend.enqueuePacket(buffer, SeatOutputEncoder.BLOCK_LENGTH + Short.BYTES + bytes.length);
    }

    public void seatRefused(final long instanceId, final long userId, final RefusalCode code)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        backend.enqueuePacket(buffer, new SeatRefusedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId).userId(userId).eventSeq(packetEventSeq).code(code).encodedLength());
    }
}
