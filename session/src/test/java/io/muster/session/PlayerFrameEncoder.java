package io.muster.session;

import io.muster.codecs.CheckInEncoder;
import io.muster.codecs.ConditionGroupEncoder;
import io.muster.codecs.ConditionTest;
import io.muster.codecs.CreateEncoder;
import io.muster.codecs.CreateRoomEncoder;
import io.muster.codecs.DescribeUserEncoder;
import io.muster.codecs.EventAckEncoder;
import io.muster.codecs.FindEncoder;
import io.muster.codecs.FindRoomsEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.InputEncoder;
import io.muster.codecs.JoinEncoder;
import io.muster.codecs.JoinRoomEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaveEncoder;
import io.muster.codecs.LoginEncoder;
import io.muster.codecs.LogoutEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OutputAckEncoder;
import io.muster.codecs.PlayerHeartbeatEncoder;
import io.muster.codecs.ResumeEncoder;
import io.muster.codecs.UnwatchRoomsEncoder;
import io.muster.codecs.WatchRoomsEncoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Encodes the messages of players as bytes, header first, without framing. */
public final class PlayerFrameEncoder
{
    private static final MessageHeaderEncoder HEADER = new MessageHeaderEncoder();

    private PlayerFrameEncoder()
    {
    }

    public static byte[] checkIn(final int sdkVersion)
    {
        final UnsafeBuffer buffer = buffer();
        return bytes(buffer, new CheckInEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .sdkVersion(sdkVersion).encodedLength());
    }

    public static byte[] login(final long clientId, final String name)
    {
        return login(clientId, name.getBytes(StandardCharsets.UTF_8));
    }

    public static byte[] login(final long clientId, final byte[] name)
    {
        final UnsafeBuffer buffer = buffer();
        return withData(buffer, new LoginEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .clientId(clientId).encodedLength(), name);
    }

    public static byte[] resume(final long eventSeq, final byte[] key)
    {
        final UnsafeBuffer buffer = buffer();
        return bytes(buffer, new ResumeEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .eventSeq(eventSeq).putKey(key, 0, key.length).encodedLength());
    }

    public static byte[] logout()
    {
        final UnsafeBuffer buffer = buffer();
        return bytes(buffer, new LogoutEncoder().wrapAndApplyHeader(buffer, 0, HEADER).clientNs(1).encodedLength());
    }

    public static byte[] heartbeat(final long clientNs)
    {
        final UnsafeBuffer buffer = buffer();
        return bytes(buffer, new PlayerHeartbeatEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .clientNs(clientNs).encodedLength());
    }

    public static byte[] create(final long requestSeq, final String gameType, final int seatsMax)
    {
        final UnsafeBuffer buffer = buffer();
        final CreateEncoder encoder = new CreateEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .requestSeq(requestSeq).putGameType(GameTypes.bytesOf(gameType), 0).seatsMax((short)seatsMax);
        encoder.attributesCount(0);
        encoder.putParameters(new byte[0], 0, 0).putJoinData(new byte[0], 0, 0);
        return bytes(buffer, encoder.encodedLength());
    }

    public static byte[] join(final long requestSeq, final long instanceId)
    {
        final UnsafeBuffer buffer = buffer();
        return bytes(buffer, new JoinEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .requestSeq(requestSeq).instanceId(instanceId).putJoinData(new byte[0], 0, 0).encodedLength());
    }

    public static byte[] leave(final long requestSeq, final long instanceId)
    {
        return leave(requestSeq, instanceId, 0);
    }

    public static byte[] leave(final long requestSeq, final long instanceId, final long inputSeq)
    {
        final UnsafeBuffer buffer = buffer();
        return bytes(buffer, new LeaveEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .requestSeq(requestSeq).instanceId(instanceId).inputSeq(inputSeq).encodedLength());
    }

    public static byte[] joinByCode(final long requestSeq, final String code)
    {
        final UnsafeBuffer buffer = buffer();
        return bytes(buffer, new JoinRoomEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .requestSeq(requestSeq).code(Keyword.of(code)).putJoinData(new byte[0], 0, 0).encodedLength());
    }

    public static byte[] createRoom(final long requestSeq, final String gameType)
    {
        final UnsafeBuffer buffer = buffer();
        final CreateRoomEncoder encoder = new CreateRoomEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .requestSeq(requestSeq).putGameType(GameTypes.bytesOf(gameType), 0);
        encoder.attributesCount(0);
        encoder.putParameters(new byte[0], 0, 0).putJoinData(new byte[0], 0, 0);
        return bytes(buffer, encoder.encodedLength());
    }

    public static byte[] findRooms(final long queryId, final String gameType)
    {
        final UnsafeBuffer buffer = buffer();
        final FindRoomsEncoder encoder = new FindRoomsEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .queryId(queryId).putGameType(GameTypes.bytesOf(gameType), 0).roomsMax((short)20);
        encoder.conditionsCount(0);
        return bytes(buffer, encoder.region("").encodedLength());
    }

    /** Encodes a watch of the rooms whose attribute {@code level} has a value. */
    public static byte[] watchRooms(final long queryId, final int roomsMax, final long level)
    {
        final UnsafeBuffer buffer = buffer();
        final WatchRoomsEncoder encoder = new WatchRoomsEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .queryId(queryId).putGameType(GameTypes.bytesOf("arena"), 0).roomsMax((short)roomsMax);
        encoder.conditionsCount(1).next().field(Keyword.of("level")).low(level).test(ConditionTest.EQUAL);
        return bytes(buffer, encoder.region("").encodedLength());
    }

    public static byte[] unwatchRooms(final long queryId)
    {
        final UnsafeBuffer buffer = buffer();
        return bytes(buffer,
            new UnwatchRoomsEncoder().wrapAndApplyHeader(buffer, 0, HEADER).queryId(queryId).encodedLength());
    }

    public static byte[] find(final long queryId, final String gameType, final int instancesMax)
    {
        final UnsafeBuffer buffer = buffer();
        final FindEncoder encoder = new FindEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .queryId(queryId).putGameType(GameTypes.bytesOf(gameType), 0).instancesMax((short)instancesMax);
        encoder.conditionsCount(0);
        return bytes(buffer, encoder.encodedLength());
    }

    /** Encodes a Find with conditions: the same range of numbers for each name. */
    public static byte[] findRated(
        final long queryId, final String gameType, final long low, final long high, final String... names)
    {
        final UnsafeBuffer buffer = buffer();
        final FindEncoder encoder = new FindEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .queryId(queryId).putGameType(GameTypes.bytesOf(gameType), 0).instancesMax((short)20);
        final int encoded = Math.min(names.length, ConditionGroupEncoder.numInGroupMaxValue());
        final FindEncoder.ConditionsEncoder group = encoder.conditionsCount(encoded);
        for (int i = 0; i < encoded; i++)
        {
            group.next().field(Keyword.of(names[i])).low(low).high(high).test(ConditionTest.RANGE);
        }
        final int count = MessageHeaderEncoder.ENCODED_LENGTH + FindEncoder.BLOCK_LENGTH + Short.BYTES;
        buffer.putShort(count, (short)names.length, ByteOrder.LITTLE_ENDIAN);
        return bytes(buffer, encoder.encodedLength() +
            (names.length - encoded) * FindEncoder.ConditionsEncoder.sbeBlockLength());
    }

    public static byte[] describeUser(final long queryId)
    {
        final UnsafeBuffer buffer = buffer();
        return bytes(buffer, new DescribeUserEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .queryId(queryId).encodedLength());
    }

    public static byte[] input(final long instanceId, final long inputSeq, final long ackedOutputSeq, final int bytes)
    {
        final UnsafeBuffer buffer = buffer();
        return withData(buffer, new InputEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .instanceId(instanceId).inputSeq(inputSeq).ackedOutputSeq(ackedOutputSeq).encodedLength(), new byte[bytes]);
    }

    /** Returns an input of a player that has received the messages of its mailbox up to eventSeq. */
    public static byte[] inputAfter(final long eventSeq, final long instanceId, final long inputSeq)
    {
        final UnsafeBuffer buffer = buffer();
        return withData(buffer, new InputEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .instanceId(instanceId).inputSeq(inputSeq).eventSeq(eventSeq).encodedLength(), new byte[4]);
    }

    public static byte[] outputAck(final long instanceId, final long outputSeq)
    {
        final UnsafeBuffer buffer = buffer();
        return bytes(buffer, new OutputAckEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .instanceId(instanceId).outputSeq(outputSeq).encodedLength());
    }

    public static byte[] eventAck(final long eventSeq)
    {
        final UnsafeBuffer buffer = buffer();
        return bytes(buffer, new EventAckEncoder().wrapAndApplyHeader(buffer, 0, HEADER)
            .eventSeq(eventSeq).encodedLength());
    }

    /** Returns a valid message of every kind that a player may send. */
    public static byte[][] all()
    {
        return new byte[][]{
            checkIn(1), login(7, "ada"), resume(3, new byte[56]), logout(), heartbeat(5), create(1, "arena", 4),
            join(1, 2), leave(1, 2), findRated(1, "arena", 2, 3, "elo", "age"),
            describeUser(1), input(2, 1, 0, 40), outputAck(2, 9), eventAck(0), createRoom(1, "arena"),
            joinByCode(1, "kq7zx2"), findRooms(1, "arena"), watchRooms(1, 20, 3), unwatchRooms(1) };
    }

    /** Returns the message with a Simple Open Framing Header. */
    public static byte[] framed(final byte[] message)
    {
        return ByteBuffer.allocate(6 + message.length)
            .putInt(6 + message.length).putShort((short)0xEB50).put(message).array();
    }

    private static UnsafeBuffer buffer()
    {
        return new UnsafeBuffer(new byte[70_000]);
    }

    /** Encodes the length and data without the schema's limit, which an encoder would enforce. */
    private static byte[] withData(final UnsafeBuffer buffer, final int blockLength, final byte[] data)
    {
        final int at = MessageHeaderEncoder.ENCODED_LENGTH + blockLength;
        buffer.putShort(at, (short)data.length, ByteOrder.LITTLE_ENDIAN);
        buffer.putBytes(at + Short.BYTES, data);
        return bytes(buffer, blockLength + Short.BYTES + data.length);
    }

    private static byte[] bytes(final UnsafeBuffer buffer, final int bodyLength)
    {
        return Arrays.copyOf(buffer.byteArray(), MessageHeaderEncoder.ENCODED_LENGTH + bodyLength);
    }
}
