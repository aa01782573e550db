package io.muster.failover.simulation.model;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CreateEncoder;
import io.muster.codecs.DeclareCollectionEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.InstanceEndedEncoder;
import io.muster.codecs.InstanceNotStartedEncoder;
import io.muster.codecs.InstanceStartedEncoder;
import io.muster.codecs.JoinEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaveEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.OfferStoreEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RevokeAccountEncoder;
import io.muster.codecs.SeatAcceptedEncoder;
import io.muster.codecs.SeatDeclinedEncoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.SeatReleasedEncoder;
import io.muster.codecs.UserAckEncoder;
import io.muster.codecs.UserDetachEncoder;
import io.muster.codecs.UserEnterEncoder;
import io.muster.codecs.UserLeaveEncoder;
import io.muster.codecs.UserRequestEncoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Draws random commands, most of them valid in the present state of the model. */
final class RandomCommands
{
    private static final String[] NAMES = { "", "ann", "bob", "cid", "dan", "eve", "fay", "gus", "hal", "ida", "jim" };
    private static final long UNKNOWN_USER_ID = 99;
    private static final int ACCOUNTS = 6;
    private static final int FLOOD = 80;
    private static final int UNKNOWN_TEMPLATE_ID = 60_000;
    private static final byte[] NO_BYTES = new byte[0];

    private final Random random;
    private final MasterModel model;
    private boolean usesAccounts;
    private RandomRoomCommands rooms;

    RandomCommands(final Random random, final MasterModel model)
    {
        this.random = random;
        this.model = model;
    }

    /** From now on also draws the commands of accounts and the store. */
    void useAccounts()
    {
        usesAccounts = true;
    }

    /** From now on also draws the commands of rooms. */
    void useRooms()
    {
        rooms = new RandomRoomCommands(random, model);
    }

    /** Adds a command to the next batch of a node. */
    void add(final ScriptedNode from)
    {
        final ModelUser user = anyUser(from);
        final long userId = user == null ? UNKNOWN_USER_ID : user.id;
        if (from.kind == NodeKind.WORLD)
        {
            ofWorld(from);
        }
        else if (rooms != null && user != null && random.nextInt(from.kind == NodeKind.SESSION ? 2 : 4) == 0)
        {
            rooms.add(from, user, instanceId(user));
        }
        else if (usesAccounts && random.nextInt(8) == 0)
        {
            ofAccount(from, userId, instanceId(user));
        }
        else if (from.kind == NodeKind.SESSION)
        {
            ofSession(from, userId, user);
        }
        else
        {
            ofGame(from, userId, instanceId(user));
        }
    }

    private void ofWorld(final ScriptedNode from)
    {
        if (random.nextInt(8) == 0)
        {
            from.add((buffer, header) -> new RevokeAccountEncoder().wrapAndApplyHeader(buffer, 0, header)
                .accountId(1 + random.nextInt(ACCOUNTS)).keyEpoch(random.nextInt(3)).code(RefusalCode.ACCOUNT_BANNED)
                .limit());
            return;
        }
        from.add((buffer, header) -> new OfferStoreEncoder().wrapAndApplyHeader(buffer, 0, header)
            .storeId(rarelyOther(10)).accountsId(random.nextBoolean() ? 0 : rarelyOther(20)).locationId(rarelyOther(30))
            .replacedStoreId(random.nextBoolean() ? 0 : 10 + 10 * random.nextInt(2) + random.nextInt(2))
            .hasSinks(from.id % 2 == 0 ? BooleanType.TRUE : BooleanType.FALSE).limit());
    }

    private long rarelyOther(final long id)
    {
        return random.nextInt(20) == 0 ? id + 1 : id;
    }

    /** Most logins have no limit, so that the directory of users fills too. */
    private int places()
    {
        return Math.max(0, random.nextInt(16) - 11);
    }

    /** Accounts have the names of visitors. */
    private void ofAccount(final ScriptedNode from, final long userId, final long instanceId)
    {
        final int account = 1 + random.nextInt(ACCOUNTS);
        from.add((buffer, header) -> from.kind == NodeKind.SESSION ?
            new UserEnterEncoder().wrapAndApplyHeader(buffer, 0, header).connectionId(random.nextInt(30))
                .accountId(account).keyEpoch(random.nextInt(3)).places(places()).name(NAMES[account]).limit() :
            random.nextBoolean() ?
                new SeatDeclinedEncoder().wrapAndApplyHeader(buffer, 0, header).instanceId(instanceId).userId(userId)
                    .code(RefusalCode.STORE_AWAY).eventSeq(offerSeq(userId)).text("").limit() :
                new DeclareCollectionEncoder().wrapAndApplyHeader(buffer, 0, header).collection(Keyword.of("saves"))
                    .bytesMax(account).limit());
    }

    private void ofSession(final ScriptedNode from, final long userId, final ModelUser user)
    {
        final long connection = user == null || random.nextInt(4) == 0 ? random.nextInt(30) : user.connectionId;
        switch (random.nextInt(7))
        {
            case 0 -> from.add((buffer, header) -> new UserEnterEncoder().wrapAndApplyHeader(buffer, 0, header)
                .accountId(0).keyEpoch(0)
                .connectionId(random.nextInt(30)).clientId(random.nextInt(5) / 4).places(places())
                .name(NAMES[random.nextInt(NAMES.length)]).limit());
            case 1 -> resume(from, connection + 1, userId, user == null ? 0 : user.keyGeneration);
            case 2 -> goAway(from, userId, connection, user == null ? 0 : user.attachment);
            case 3 -> from.add((buffer, header) -> new UserAckEncoder().wrapAndApplyHeader(buffer, 0, header)
                .userId(userId).eventSeq(ackedEventSeq(user)).limit());
            default ->
            {
                if (user != null && user.id % 3 == 0 && random.nextInt(20) == 0)
                {
                    requestUnknown(from, user);
                }
                else
                {
                    // A flood fills the mailbox of a player that does not acknowledge.
                    final int count = random.nextInt(300) == 0 ? FLOOD : 1;
                    IntStream.range(0, count).forEach((earlier) -> request(from, userId, user, earlier));
                }
            }
        }
    }

    /** Resumes with the latest key, or with a revoked key. A player may claim a negative event number. */
    private void resume(final ScriptedNode from, final long connection, final long userId, final long generation)
    {
        final boolean isRevoked = generation > 0 && random.nextInt(3) == 0;
        from.add((buffer, header) -> new UserEnterEncoder().wrapAndApplyHeader(buffer, 0, header)
            .accountId(0).keyEpoch(0)
            .connectionId(connection).userId(userId).eventSeq(random.nextInt(6) - 1)
            .keyGeneration(isRevoked ? generation - 1 : generation).name("").limit());
    }

    private void goAway(final ScriptedNode from, final long userId, final long connection, final int attachment)
    {
        if (random.nextInt(3) == 0)
        {
            from.add((buffer, header) -> new UserLeaveEncoder().wrapAndApplyHeader(buffer, 0, header)
                .userId(userId).connectionId(connection).attachment(attachment - random.nextInt(2)).limit());
        }
        else
        {
            from.add((buffer, header) -> new UserDetachEncoder().wrapAndApplyHeader(buffer, 0, header)
                .userId(userId).connectionId(connection).limit());
        }
    }

    /** @param earlier number of requests that the user has just added to the batch. */
    private void request(final ScriptedNode from, final long userId, final ModelUser user, final int earlier)
    {
        final int rise = random.nextInt(5) == 0 ? random.nextInt(4) - 2 : 1;
        final long requestSeq = user == null ? 1 : user.requestSeq + earlier + rise;
        final UnsafeBuffer request = new UnsafeBuffer(new byte[128]);
        final int length = encodeRequest(request, requestSeq, instanceId(user), userId % 3 == 1 ? 1 : 2);
        from.add((buffer, header) -> new UserRequestEncoder().wrapAndApplyHeader(buffer, 0, header)
            .userId(userId).requestSeq(requestSeq).ackedEventSeq(ackedEventSeq(user))
            .putMessage(request, 0, length).limit());
    }

    /** The model passes over this request, and must still count its refusal. */
    private static void requestUnknown(final ScriptedNode from, final ModelUser user)
    {
        final UnsafeBuffer request = new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH]);
        new MessageHeaderEncoder().wrap(request, 0).templateId(UNKNOWN_TEMPLATE_ID)
            .schemaId(MessageHeaderEncoder.SCHEMA_ID).version(MessageHeaderEncoder.SCHEMA_VERSION);
        from.add((buffer, header) -> new UserRequestEncoder().wrapAndApplyHeader(buffer, 0, header).userId(user.id)
            .requestSeq(user.requestSeq + 1).ackedEventSeq(1).putMessage(request, 0, request.capacity()).limit());
    }

    /** Requests of schema version 1 end with their block. */
    private int encodeRequest(
        final UnsafeBuffer buffer, final long requestSeq, final long instanceId, final int version)
    {
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        final int length = switch (random.nextInt(3))
        {
            case 0 ->
            {
                final String game = random.nextInt(10) == 0 ? "go" : random.nextBoolean() ? "arena" : "chess2";
                final CreateEncoder create = new CreateEncoder().wrapAndApplyHeader(buffer, 0, header)
                    .requestSeq(requestSeq).putGameType(GameTypes.bytesOf(game), 0).seatsMax((short)random.nextInt(5));
                if (version > 1)
                {
                    create.attributesCount(0);
                    create.putParameters(NO_BYTES, 0, 0).putJoinData(NO_BYTES, 0, 0);
                }
                yield create.limit();
            }
            case 1 ->
            {
                final JoinEncoder join = new JoinEncoder().wrapAndApplyHeader(buffer, 0, header)
                    .requestSeq(requestSeq).instanceId(instanceId);
                yield (version > 1 ? join.putJoinData(NO_BYTES, 0, 0) : join).limit();
            }
            default ->
            {
                new LeaveEncoder().wrapAndApplyHeader(buffer, 0, header).requestSeq(requestSeq).instanceId(instanceId);
                header.blockLength(LeaveEncoder.inputSeqEncodingOffset()); // These versions have no inputSeq.
                yield MessageHeaderEncoder.ENCODED_LENGTH + LeaveEncoder.inputSeqEncodingOffset();
            }
        };
        header.version(version);

        return length;
    }

    /**
     * Returns the event that a player acknowledges. A third of the players, those of version 1, and a sixth of all
     * never acknowledge. A third only acknowledge the first message, so their mailboxes become full.
     */
    private long ackedEventSeq(final ModelUser user)
    {
        final boolean isAck = user != null && user.id % 3 != 1 && user.id % 6 != 5 && random.nextInt(3) != 0;
        return !isAck ? 0 : user.id % 3 == 0 ? 1 : random.nextInt((int)user.eventSeq + 2);
    }

    private void ofGame(final ScriptedNode from, final long userId, final long instanceId)
    {
        from.add((buffer, header) -> switch (random.nextInt(20))
        {
            case 0 -> new InstanceNotStartedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .instanceId(instanceId).code(RefusalCode.NONE).limit();
            case 1, 2 -> new InstanceEndedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .instanceId(instanceId).reason(SeatReason.INSTANCE_ENDED).limit();
            case 3, 4 -> new SeatDeclinedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .instanceId(instanceId).userId(userId).code(RefusalCode.NONE).eventSeq(offerSeq(userId))
                .text("").limit();
            case 5, 6 -> new SeatReleasedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .instanceId(instanceId).userId(userId).eventSeq(offerSeq(userId)).reason(SeatReason.REMOVED_BY_GAME)
                .text("").limit();
            case 7, 8, 9, 10, 11 -> new InstanceStartedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .instanceId(instanceId).graceSeconds(0).limit();
            default -> new SeatAcceptedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .instanceId(instanceId).userId(userId).eventSeq(offerSeq(userId)).limit();
        });
    }

    private long offerSeq(final long userId)
    {
        return model.user(userId) == null ? 0 : model.user(userId).offerSeq;
    }

    /** Returns a random user, usually one of this node. */
    private ModelUser anyUser(final ScriptedNode from)
    {
        final List<ModelUser> all = List.copyOf(model.users());
        final List<ModelUser> own = all.stream().filter(
            (user) -> user.nodeId() == from.id || user.instance != null && user.instance.nodeId() == from.id).toList();
        final List<ModelUser> some = own.isEmpty() || random.nextInt(6) == 0 ? all : own;

        return some.isEmpty() ? null : some.get(random.nextInt(some.size()));
    }

    /** Returns the instance of a user, or sometimes any id. */
    private long instanceId(final ModelUser user)
    {
        if (user != null && user.instance != null && random.nextInt(8) != 0)
        {
            return user.instance.id;
        }
        final List<ModelInstance> all = List.copyOf(model.instances());

        return all.isEmpty() || random.nextInt(4) == 0 ?
            random.nextInt((int)model.nextInstanceId + 2) : all.get(random.nextInt(all.size())).id;
    }
}
