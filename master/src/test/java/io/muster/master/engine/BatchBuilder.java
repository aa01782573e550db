package io.muster.master.engine;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangeCapacityEncoder;
import io.muster.codecs.CommandBatchEncoder;
import io.muster.codecs.CreateEncoder;
import io.muster.codecs.CreateRoomEncoder;
import io.muster.codecs.DeclareCollectionEncoder;
import io.muster.codecs.DeregisterNodeEncoder;
import io.muster.codecs.DescribeInstanceEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.InstanceEndedEncoder;
import io.muster.codecs.InstanceNotStartedEncoder;
import io.muster.codecs.InstanceOverEncoder;
import io.muster.codecs.InstanceStartedEncoder;
import io.muster.codecs.JoinEncoder;
import io.muster.codecs.JoinRoomEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaveDecoder;
import io.muster.codecs.LeaveEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.OfferStoreEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RegisterNodeEncoder;
import io.muster.codecs.ReportDrainEncoder;
import io.muster.codecs.ReportSupplyEncoder;
import io.muster.codecs.RevokeAccountEncoder;
import io.muster.codecs.SeatAcceptedEncoder;
import io.muster.codecs.SeatDeclinedEncoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.SeatReleasedEncoder;
import io.muster.codecs.ServerSupply;
import io.muster.codecs.UserAckEncoder;
import io.muster.codecs.UserDetachEncoder;
import io.muster.codecs.UserEnterEncoder;
import io.muster.codecs.UserLeaveEncoder;
import io.muster.codecs.UserRequestEncoder;
import io.muster.master.engine.findrecords.DescriptionWriter;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.function.ToIntBiFunction;

/** Encodes a CommandBatch, command by command. Objects are reused. */
public final class BatchBuilder
{
    /** Start timeout of games whose name begins with "slow". */
    public static final int SLOW_START_MS = 60_000;

    private static final int HEADER_BYTES = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int GROUP = HEADER_BYTES + CommandBatchEncoder.BLOCK_LENGTH;
    private static final int COUNT = GROUP + Short.BYTES;
    private static final byte[] NO_BYTES = new byte[0];

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128 * 1024]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final CommandBatchEncoder batch = new CommandBatchEncoder();
    /** The feature level that nodes support. */
    int featureLevel = MessageHeaderEncoder.SCHEMA_VERSION;
    /** For the next registrations. */
    long savedIncarnation;
    private final RegisterNodeEncoder registerNode = new RegisterNodeEncoder();
    private final UserEnterEncoder userEnter = new UserEnterEncoder();
    private final UserDetachEncoder userDetach = new UserDetachEncoder();
    private final UserLeaveEncoder userLeave = new UserLeaveEncoder();
    private final UserRequestEncoder userRequest = new UserRequestEncoder();
    private final UserAckEncoder userAck = new UserAckEncoder();
    private final CreateEncoder create = new CreateEncoder();
    private final JoinEncoder join = new JoinEncoder();
    private final LeaveEncoder leave = new LeaveEncoder();
    private final InstanceStartedEncoder instanceStarted = new InstanceStartedEncoder();
    private final SeatAcceptedEncoder seatAccepted = new SeatAcceptedEncoder();
    private final SeatDeclinedEncoder seatDeclined = new SeatDeclinedEncoder();
    private final SeatReleasedEncoder seatReleased = new SeatReleasedEncoder();
    private final InstanceEndedEncoder instanceEnded = new InstanceEndedEncoder();
    private int playerVersion = MessageHeaderEncoder.SCHEMA_VERSION;
    private long offerSeq;
    private int count;
    private int end;
    private long nameKeyOfNext;
    private long clusterIdOfNext;
    private long generationOfNext;

    /** Starts a new batch. */
    public BatchBuilder start(final int nodeId, final long incarnation, final long firstCommandSeq,
        final long ackedEventSeq)
    {
        batch.wrapAndApplyHeader(buffer, 0, header)
            .incarnation(incarnation)
            .firstCommandSeq(firstCommandSeq)
            .ackedEventSeq(ackedEventSeq)
            .nodeId(nodeId)
            .commandsCount(0);
        offerSeq = SeatAcceptedEncoder.eventSeqNullValue();
        count = 0;
        end = GROUP + CommandBatchEncoder.CommandsEncoder.HEADER_SIZE;
        return this;
    }

    /** Adds the registration of a session node, with ports and hosts derived from its id. */
    public BatchBuilder registerSession(final int nodeId)
    {
        return register(nodeId, NodeKind.SESSION, 1_000);
    }

    /** Adds the registration of a game node. Each game has 4 seats, or as many as the digit at the end of its name. */
    public BatchBuilder registerGame(final int nodeId, final int capacity, final String... games)
    {
        return register(nodeId, NodeKind.GAME, capacity, games);
    }

    BatchBuilder register(final int nodeId, final NodeKind kind, final int capacity, final String... games)
    {
        registerNode.wrapAndApplyHeader(buffer, room(), header)
            .savedIncarnation(savedIncarnation)
            .capacity(capacity)
            .tcpPort(kind == NodeKind.SESSION ? 40_000 + nodeId : 0)
            .webSocketPort(0)
            .kind(kind)
            .featureLevel(featureLevel).build("test");
        final RegisterNodeEncoder.GameTypesEncoder group = registerNode.gameTypesCount(games.length);
        for (final String game : games)
        {
            final char last = game.charAt(game.length() - 1);
            group.next().putGameType(GameTypes.bytesOf(game), 0).seatsMin((short)1)
                .seatsMax((short)(Character.isDigit(last) ? last - '0' : 4))
                .startTimeoutMs(game.startsWith("slow") ? SLOW_START_MS : 0);
        }
        registerNode.eventEndpoint("localhost:" + (20_000 + nodeId))
            .playEndpoint("localhost:" + (30_000 + nodeId))
            .playerHost(kind == NodeKind.SESSION ? "localhost" : "")
            .webSocketUrl("");
        return add(registerNode.encodedLength());
    }

    /** Adds a DeregisterNode. */
    public BatchBuilder deregister()
    {
        return add(new DeregisterNodeEncoder().wrapAndApplyHeader(buffer, room(), header).reserved(0).encodedLength());
    }

    /** Adds the report of a draining node. */
    public BatchBuilder reportDrain(final int left)
    {
        return add(new ReportDrainEncoder().wrapAndApplyHeader(buffer, room(), header).left(left).encodedLength());
    }

    /** Adds the login of a guest. */
    public BatchBuilder enter(final long connectionId, final long clientId, final String name)
    {
        return enter(connectionId, clientId, 0, 0, name.getBytes(StandardCharsets.UTF_8));
    }

    /** Adds the login of a guest, with the key of its name. */
    public BatchBuilder enter(final long connectionId, final long clientId, final String name, final long nameKey)
    {
        nameKeyOfNext = nameKey;
        return enter(connectionId, clientId, name);
    }

    /** Sets the content of the key for the next UserEnter. */
    public BatchBuilder withKey(final long clusterId, final long generation)
    {
        clusterIdOfNext = clusterId;
        generationOfNext = generation;
        return this;
    }

    /** Adds the return of a user with a key. */
    public BatchBuilder resume(final long connectionId, final long userId, final long eventSeq)
    {
        return enter(connectionId, 0, userId, eventSeq, new byte[0]);
    }

    /** Adds the UserEnter of a connection whose node has lost its link. */
    public BatchBuilder reattach(final long connectionId, final long userId)
    {
        resume(connectionId, userId, 0);
        userEnter.isReattachment(BooleanType.TRUE);
        return this;
    }

    /** Limits the places that the UserEnter added last may fill. */
    public BatchBuilder within(final int places)
    {
        userEnter.places(places);
        return this;
    }

    /** Adds any UserEnter. */
    public BatchBuilder enter(
        final long connectionId, final long clientId, final long userId, final long eventSeq, final byte[] name)
    {
        userEnter.wrapAndApplyHeader(buffer, room(), header)
            .connectionId(connectionId)
            .clientId(clientId)
            .accountId(0).keyEpoch(0).places(0)
            .userId(userId)
            .eventSeq(eventSeq)
            .nameKeyHigh(nameKeyOfNext)
            .nameKeyLow(nameKeyOfNext)
            .clusterId(clusterIdOfNext)
            .keyGeneration(generationOfNext)
            .isReattachment(BooleanType.FALSE)
            .putName(name, 0, name.length);
        nameKeyOfNext = 0;
        clusterIdOfNext = 0;
        generationOfNext = 0;
        return add(userEnter.encodedLength());
    }

    /** Adds the loss of a connection. */
    public BatchBuilder detach(final long userId, final long connectionId)
    {
        userDetach.wrapAndApplyHeader(buffer, room(), header).userId(userId).connectionId(connectionId);
        return add(userDetach.encodedLength());
    }

    /** Adds the logout of a user. */
    public BatchBuilder leave(final long userId, final long connectionId)
    {
        return leave(userId, connectionId, 0);
    }

    /** A user logs out that was attached for this time; the link may have been lost since. */
    public BatchBuilder leave(final long userId, final long connectionId, final int attachment)
    {
        userLeave.wrapAndApplyHeader(buffer, room(), header)
            .userId(userId).connectionId(connectionId).attachment(attachment);
        return add(userLeave.encodedLength());
    }

    /** Adds a request for an instance of a game. */
    public BatchBuilder create(final long userId, final long requestSeq, final String game, final int seatsMax)
    {
        return create(userId, requestSeq, 0, GameTypes.bytesOf(game), seatsMax);
    }

    /** Adds a request for an instance of a game, with an acknowledgement. */
    public BatchBuilder create(
        final long userId, final long requestSeq, final long ackedEventSeq, final byte[] gameType, final int seatsMax)
    {
        final int message = request(userId, requestSeq, ackedEventSeq);
        create.wrapAndApplyHeader(buffer, message, header)
            .requestSeq(requestSeq)
            .putGameType(gameType, 0)
            .seatsMax((short)seatsMax);
        if (playerVersion > 1)
        {
            create.attributesCount(0);
            create.putParameters(NO_BYTES, 0, 0).putJoinData(NO_BYTES, 0, 0);
        }
        return addRequest(message, create.encodedLength());
    }

    /** Adds a request for a seat. */
    public BatchBuilder join(final long userId, final long requestSeq, final long instanceId)
    {
        return join(userId, requestSeq, 0, instanceId);
    }

    /** Adds a request for a seat, with an acknowledgement. */
    public BatchBuilder join(final long userId, final long requestSeq, final long ackedEventSeq, final long instanceId)
    {
        final int message = request(userId, requestSeq, ackedEventSeq);
        join.wrapAndApplyHeader(buffer, message, header).requestSeq(requestSeq).instanceId(instanceId);
        if (playerVersion > 1)
        {
            join.putJoinData(NO_BYTES, 0, 0);
        }
        return addRequest(message, join.encodedLength());
    }

    /** Adds a CreateRoom with the default seats. @param options sets flags; all are false before. */
    public BatchBuilder createRoom(
        final long userId,
        final long requestSeq,
        final String game,
        final String parameters,
        final Consumer<CreateRoomEncoder> options)
    {
        final int message = request(userId, requestSeq, 0);
        final CreateRoomEncoder room = new CreateRoomEncoder().wrapAndApplyHeader(buffer, message, header)
            .requestSeq(requestSeq).putGameType(GameTypes.bytesOf(game), 0).seatsMax((short)0)
            .joinsExisting(BooleanType.FALSE).isUnlisted(BooleanType.FALSE).hasCode(BooleanType.FALSE)
            .isForParty(BooleanType.FALSE);
        options.accept(room);
        room.attributesCount(0);
        room.putParameters(parameters.getBytes(StandardCharsets.US_ASCII), 0, parameters.length());
        return addRequest(message, room.putJoinData(NO_BYTES, 0, 0).encodedLength());
    }

    /** Adds a JoinRoom. @param code 0 if the id names the room. */
    public BatchBuilder joinRoom(
        final long userId, final long requestSeq, final long instanceId, final long code, final boolean isSpectator)
    {
        final int message = request(userId, requestSeq, 0);
        return addRequest(message, new JoinRoomEncoder().wrapAndApplyHeader(buffer, message, header)
            .requestSeq(requestSeq).instanceId(instanceId).code(code)
            .isSpectator(isSpectator ? BooleanType.TRUE : BooleanType.FALSE).isForParty(BooleanType.FALSE)
            .putJoinData(NO_BYTES, 0, 0).encodedLength());
    }

    /** Adds a DescribeInstance without attributes and tags, for a game with one spectator. */
    public BatchBuilder describeRoom(
        final long instanceId, final boolean isLocked, final boolean isUnlisted, final String label)
    {
        final DescribeInstanceEncoder room = new DescribeInstanceEncoder().wrapAndApplyHeader(buffer, room(), header)
            .instanceId(instanceId).spectatorsMax(1)
            .isLocked(isLocked ? BooleanType.TRUE : BooleanType.FALSE)
            .isUnlisted(isUnlisted ? BooleanType.TRUE : BooleanType.FALSE);
        room.attributesCount(0);
        room.tagsCount(0);
        return add(room.putLabel(label.getBytes(StandardCharsets.US_ASCII), 0, label.length()).encodedLength());
    }

    /** Adds a request to leave a seat. */
    public BatchBuilder quit(final long userId, final long requestSeq, final long instanceId)
    {
        return quit(userId, requestSeq, 0, instanceId);
    }

    /** Adds a request to leave a seat, with an acknowledgement. */
    public BatchBuilder quit(final long userId, final long requestSeq, final long ackedEventSeq, final long instanceId)
    {
        final int message = request(userId, requestSeq, ackedEventSeq);
        leave.wrapAndApplyHeader(buffer, message, header).requestSeq(requestSeq).instanceId(instanceId).inputSeq(0);
        final int blockLength = playerVersion < LeaveDecoder.inputSeqSinceVersion() ?
            LeaveEncoder.inputSeqEncodingOffset() : leave.encodedLength();
        header.blockLength(blockLength);
        return addRequest(message, blockLength);
    }

    /** Adds a request that consists of any bytes. */
    public BatchBuilder request(final long userId, final long requestSeq, final DirectBuffer bytes, final int length)
    {
        final int message = request(userId, requestSeq, 0);
        buffer.putBytes(message, bytes, 0, length);
        return addRequest(message, length - HEADER_BYTES);
    }

    /** Sets the schema version of the players for the requests that follow. */
    public BatchBuilder asVersion(final int version)
    {
        playerVersion = version;
        return this;
    }

    /** Begins a UserRequest and returns the index of its message. */
    private int request(final long userId, final long requestSeq, final long ackedEventSeq)
    {
        userRequest.wrapAndApplyHeader(buffer, room(), header)
            .userId(userId)
            .requestSeq(requestSeq)
            .ackedEventSeq(ackedEventSeq);
        return userRequest.limit() + UserRequestEncoder.messageHeaderLength();
    }

    private BatchBuilder addRequest(final int message, final int encodedLength)
    {
        final int length = HEADER_BYTES + encodedLength;
        if (playerVersion < MessageHeaderEncoder.SCHEMA_VERSION)
        {
            header.wrap(buffer, message).version(playerVersion);
        }
        buffer.putShort(message - UserRequestEncoder.messageHeaderLength(), (short)length, ByteOrder.LITTLE_ENDIAN);
        return add(userRequest.encodedLength() + UserRequestEncoder.messageHeaderLength() + length);
    }

    /** Adds the acknowledgement of a user's messages. */
    public BatchBuilder ack(final long userId, final long eventSeq)
    {
        userAck.wrapAndApplyHeader(buffer, room(), header).userId(userId).eventSeq(eventSeq);
        return add(userAck.encodedLength());
    }

    /** Adds an InstanceStarted. */
    public BatchBuilder started(final long instanceId)
    {
        return startedWithGrace(instanceId, 0);
    }

    public BatchBuilder startedWithGrace(final long instanceId, final int graceSeconds)
    {
        instanceStarted.wrapAndApplyHeader(buffer, room(), header).instanceId(instanceId).edition((short)0)
            .graceSeconds(graceSeconds);
        return add(instanceStarted.encodedLength());
    }

    /** Adds an InstanceNotStarted. */
    public BatchBuilder notStarted(final long instanceId, final RefusalCode code)
    {
        final InstanceNotStartedEncoder instanceNotStarted = new InstanceNotStartedEncoder();
        instanceNotStarted.wrapAndApplyHeader(buffer, room(), header).instanceId(instanceId).code(code);
        return add(instanceNotStarted.encodedLength());
    }

    /** Adds a SeatAccepted. */
    public BatchBuilder accepted(final long instanceId, final long userId)
    {
        seatAccepted.wrapAndApplyHeader(buffer, room(), header).instanceId(instanceId).userId(userId)
            .eventSeq(offerSeq);
        return add(seatAccepted.encodedLength());
    }

    /** Adds a SeatDeclined. */
    public BatchBuilder declined(final long instanceId, final long userId)
    {
        return declined(instanceId, userId, RefusalCode.NONE);
    }

    /** Adds a SeatDeclined with a reason of the game node. */
    public BatchBuilder declined(final long instanceId, final long userId, final RefusalCode code)
    {
        return declined(instanceId, userId, code, "");
    }

    /** Adds a SeatDeclined with a text of the game. */
    public BatchBuilder declined(final long instanceId, final long userId, final RefusalCode code, final String text)
    {
        seatDeclined.wrapAndApplyHeader(buffer, room(), header).instanceId(instanceId).userId(userId).code(code)
            .eventSeq(offerSeq).text(text);
        return add(seatDeclined.encodedLength());
    }

    /** Adds a SeatReleased. */
    public BatchBuilder released(final long instanceId, final long userId)
    {
        return released(instanceId, userId, SeatReason.REMOVED_BY_GAME, "");
    }

    /** Adds a SeatReleased with a reason and a text. */
    public BatchBuilder released(final long instanceId, final long userId, final SeatReason reason, final String text)
    {
        seatReleased.wrapAndApplyHeader(buffer, room(), header).instanceId(instanceId).userId(userId)
            .eventSeq(offerSeq).reason(reason).text(text);
        return add(seatReleased.encodedLength());
    }

    /** Adds an InstanceEnded. */
    public BatchBuilder ended(final long instanceId)
    {
        return ended(instanceId, SeatReason.INSTANCE_ENDED);
    }

    /** Adds an InstanceEnded with a reason. */
    public BatchBuilder ended(final long instanceId, final SeatReason reason)
    {
        instanceEnded.wrapAndApplyHeader(buffer, room(), header).instanceId(instanceId).reason(reason);
        return add(instanceEnded.encodedLength());
    }

    /** Adds an InstanceOver. */
    public BatchBuilder over(final long instanceId, final SeatReason reason)
    {
        return add(new InstanceOverEncoder().wrapAndApplyHeader(buffer, room(), header)
            .instanceId(instanceId).reason(reason).encodedLength());
    }

    /** Sets the offer that the following replies of this batch name. */
    public BatchBuilder ofOffer(final long eventSeq)
    {
        offerSeq = eventSeq;
        return this;
    }

    /** Adds a ChangeCapacity. */
    public BatchBuilder changeCapacity(final int capacity)
    {
        final ChangeCapacityEncoder changeCapacity = new ChangeCapacityEncoder();
        changeCapacity.wrapAndApplyHeader(buffer, room(), header).capacity(capacity);
        return add(changeCapacity.encodedLength());
    }

    public BatchBuilder reportSupply(final String game, final ServerSupply supply, final int startsMax)
    {
        return add(new ReportSupplyEncoder().wrapAndApplyHeader(buffer, room(), header).version(Keyword.NONE)
            .gameType(game).supply(supply).startsMax(startsMax).encodedLength());
    }

    /** Adds a declaration of attributes and tags: {@code map:word}, {@code rating:number}, {@code #ranked}. */
    public BatchBuilder declare(final String game, final String... names)
    {
        return add(DescriptionWriter.declare(buffer, room(), game, names));
    }

    /** Adds all attributes and tags of an instance: {@code map=dust}, {@code rating=12}, {@code #ranked}. */
    public BatchBuilder describe(final long instanceId, final String... texts)
    {
        return add(DescriptionWriter.describe(buffer, room(), instanceId, texts));
    }

    /** Adds the login of an account. The key of its name is the hash code. */
    public BatchBuilder enterAccount(
        final long connectionId, final long accountId, final int keyEpoch, final String name)
    {
        enter(connectionId, 0, name, name.hashCode());
        userEnter.accountId(accountId).keyEpoch(keyEpoch);
        return this;
    }

    /** Adds an OfferStore. */
    public BatchBuilder offerStore(
        final long storeId, final long accountsId, final long locationId, final long replacedId)
    {
        return add(new OfferStoreEncoder().wrapAndApplyHeader(buffer, room(), header).storeId(storeId)
            .accountsId(accountsId).locationId(locationId).replacedStoreId(replacedId).hasSinks(BooleanType.FALSE)
            .encodedLength());
    }

    /** Adds the declaration of a public collection that only games write. */
    public BatchBuilder collection(final String name, final int bytesMax)
    {
        return add(new DeclareCollectionEncoder().wrapAndApplyHeader(buffer, room(), header)
            .collection(Keyword.of(name)).bytesMax(bytesMax).isPublic(BooleanType.TRUE).isWritable(BooleanType.FALSE)
            .encodedLength());
    }

    /** Adds the ban of an account. */
    public BatchBuilder revoke(final long commandId, final long accountId, final int keyEpoch)
    {
        return add(new RevokeAccountEncoder().wrapAndApplyHeader(buffer, room(), header).commandId(commandId)
            .accountId(accountId).keyEpoch(keyEpoch).code(RefusalCode.ACCOUNT_BANNED).banUntilMs(Long.MAX_VALUE)
            .encodedLength());
    }

    /** Adds any command. @param encoding writes it into zeros at an offset, and returns its length without header. */
    public BatchBuilder add(final ToIntBiFunction<UnsafeBuffer, Integer> encoding)
    {
        buffer.setMemory(end, buffer.capacity() - end, (byte)0);
        return add(encoding.applyAsInt(buffer, room()));
    }

    private int room()
    {
        return end + Short.BYTES;
    }

    private BatchBuilder add(final int encodedLength)
    {
        final int length = HEADER_BYTES + encodedLength;
        buffer.putShort(end, (short)length, ByteOrder.LITTLE_ENDIAN);
        end += Short.BYTES + length;
        buffer.putShort(COUNT, (short)++count, ByteOrder.LITTLE_ENDIAN);
        return this;
    }

    /** Returns the number of commands. */
    public int count()
    {
        return count;
    }

    /** Returns the buffer with the batch at index 0, message header first. */
    public UnsafeBuffer buffer()
    {
        return buffer;
    }

    /** Returns the length of the batch in bytes. */
    public int length()
    {
        return end;
    }

    /** Returns a copy of the current batch. */
    public DirectBuffer copy()
    {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[end]);
        copy.putBytes(0, buffer, 0, end);
        return copy;
    }
}
