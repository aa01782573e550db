package io.muster.master.engine.area;

import io.muster.codecs.AnswerPartyInvitationEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.CreatePartyEncoder;
import io.muster.codecs.CreateRoomEncoder;
import io.muster.codecs.DefineAreaEncoder;
import io.muster.codecs.FollowPartyEncoder;
import io.muster.codecs.HandOverWaitsEncoder;
import io.muster.codecs.InstanceStartedEncoder;
import io.muster.codecs.InviteToPartyEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LayerPolicy;
import io.muster.codecs.LeaveEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PlaceMatchEncoder;
import io.muster.codecs.PrimarySilentEncoder;
import io.muster.codecs.PutQueueEncoder;
import io.muster.codecs.RequestGroupTransferEncoder;
import io.muster.codecs.RequestTransferEncoder;
import io.muster.codecs.SeatHandedOverEncoder;
import io.muster.codecs.StandbyReadyEncoder;
import io.muster.codecs.TravelEncoder;
import io.muster.codecs.UserRecordDecoder;
import io.muster.codecs.UserState;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.master.engine.BatchBuilder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.directory.UserFields;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToIntBiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * A master with the users 1 to 8, the area town with four seats, and a game node for the game arena. Game nodes
 * reply only when a test says so.
 */
final class TravelFixture
{
    static final int USERS = 8;
    static final long QUEUE = Keyword.of("duel");
    static final EngineSettings SETTINGS = TestLog.SETTINGS.with(ClusterSetting.NODES_MAX, 6)
        .with(ClusterSetting.LEASE_MS, 20_000).with(ClusterSetting.GRACE_MS, 100_000);

    final TestLog log = new TestLog(SETTINGS);
    final MessageHeaderEncoder header = new MessageHeaderEncoder();
    final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
    final TestNode session;
    final TestNode game;
    final TestNode match;
    final TestNode world;
    final TravelEvents toPlayers;
    final TravelEvents toGame;
    final TravelEvents toMatch;
    final TravelEvents toWorld;
    /** Each batch, for a replay. */
    final List<DirectBuffer> entries = new ArrayList<>();

    private final long[] requestSeqs = new long[USERS + 2];
    private final long[] eventSeqs = new long[USERS + 2];
    private long requestId;
    /** Of the layers that start from now on. */
    int edition = 1;

    TravelFixture()
    {
        this(Capability.GROUP_TRAVEL.level());
    }

    TravelFixture(final int level)
    {
        log.raiseFeatureLevel(level);
        session = TestNode.session(log, 1).up();
        game = TestNode.game(log, 2, 5, "arena").up();
        match = TestNode.match(log, 3).up();
        world = TestNode.world(log, 4).up();
        toPlayers = new TravelEvents(session);
        toGame = new TravelEvents(game);
        toMatch = new TravelEvents(match);
        toWorld = new TravelEvents(world);
        IntStream.rangeClosed(1, USERS).forEach((id) -> send(session, (it) -> it.enter(10 + id, 900 + id, "u" + id)));
        command(match, (into, at) -> new PutQueueEncoder().wrapAndApplyHeader(into, at, header)
            .commandId(-1).queue(QUEUE).timeoutMs(60_000).putDefinition(new byte[1], 0, 1).encodedLength());
        defineTown(4);
        forget();
    }

    void defineTown(final int capacity)
    {
        log.apply(buffer, encodeTown("arena", capacity));
    }

    int encodeTown(final String type, final int capacity)
    {
        final DefineAreaEncoder message = new DefineAreaEncoder().wrapAndApplyHeader(buffer, 0, header)
            .area(Keyword.of("town")).gameType(type).capacity((short)capacity).reserve((short)0).layersMax(3)
            .idleMs(100_000).policy(LayerPolicy.FILL).replacedId(0);
        message.attributesCount(0);
        return message.limit();
    }

    void send(final TestNode node, final Consumer<BatchBuilder> commands)
    {
        node.send(commands.andThen((it) -> entries.add(it.copy())));
        List.of(toPlayers, toGame, toMatch, toWorld).forEach(TravelEvents::collect);
    }

    void command(final TestNode node, final ToIntBiFunction<UnsafeBuffer, Integer> encoding)
    {
        send(node, (it) -> it.add(encoding));
    }

    void game(final Consumer<BatchBuilder> commands)
    {
        send(game, commands);
    }

    /** Sends the request in the buffer. It acknowledges nothing, so the mailbox is emptied first. */
    void request(final int userId, final int length)
    {
        send(session, (it) -> it.ack(userId, eventSeq(userId)).request(userId, ++requestSeqs[userId], buffer, length));
    }

    long eventSeq(final int userId)
    {
        return valueOf(userId, UserFields.EVENT_SEQ);
    }

    /** Returns a field of a user, or 0 if the user is gone. */
    private long valueOf(final int userId, final Field field)
    {
        final Table users = log.engine().tables().get(log.engine().tables().indexOf(UserRecordDecoder.TEMPLATE_ID));
        return users.find(userId) == Slab.NONE ? 0 : users.slab().get(users.find(userId), field);
    }

    void forget()
    {
        List.of(toPlayers, toGame, toMatch, toWorld).forEach(TravelEvents::take);
    }

    void advance(final long ms)
    {
        for (long leftMs = ms; leftMs > 0; leftMs -= 500)
        {
            log.advanceByOneTick(Math.min(leftMs, 500));
            List.of(session, game, match, world).forEach((node) -> send(node, (it) -> it.count()));
        }
    }

    /** Lets users without seats enter the town, and returns their layers. */
    List<Long> enter(final int... userIds)
    {
        final List<Long> layers = IntStream.of(userIds).mapToObj((userId) ->
        {
            travel(userId, "town", 0);
            final long layer = instanceOf(userId);
            start(layer);
            accept(layer, userId);
            return layer;
        }).toList();
        forget();
        return layers;
    }

    long instanceOf(final int userId)
    {
        return valueOf(userId, UserFields.INSTANCE);
    }

    void start(final long instanceId)
    {
        command(game, (into, at) -> new InstanceStartedEncoder().wrapAndApplyHeader(into, at, header)
            .instanceId(instanceId).wantsStandby(BooleanType.FALSE).edition((short)edition).encodedLength());
    }

    /** Adds a second game node, as the ready standby of an instance. */
    TestNode addStandby(final long instanceId)
    {
        final TestNode standby = TestNode.game(log, 5, 5, "arena").up();
        command(game, (into, at) -> new InstanceStartedEncoder().wrapAndApplyHeader(into, at, header)
            .instanceId(instanceId).wantsStandby(BooleanType.TRUE).encodedLength());
        command(game, (into, at) -> new StandbyReadyEncoder().wrapAndApplyHeader(into, at, header)
            .instanceId(instanceId).epoch(1).encodedLength());
        return standby;
    }

    void takeOver(final TestNode standby, final long instanceId)
    {
        command(standby, (into, at) -> new PrimarySilentEncoder().wrapAndApplyHeader(into, at, header)
            .instanceId(instanceId).epoch(1).encodedLength());
    }

    void accept(final long instanceId, final int... userIds)
    {
        IntStream.of(userIds).forEach((userId) -> game((it) -> it.accepted(instanceId, userId)));
    }

    void travel(final int userId, final String area, final long instanceId)
    {
        request(userId, new TravelEncoder().wrapAndApplyHeader(buffer, 0, header)
            .area(area.isEmpty() ? 0 : Keyword.of(area)).instanceId(instanceId).putJoinData(new byte[0], 0, 0).limit());
    }

    void follow(final int userId)
    {
        request(userId,
            new FollowPartyEncoder().wrapAndApplyHeader(buffer, 0, header).putJoinData(new byte[0], 0, 0).limit());
    }

    void leave(final int userId)
    {
        request(userId,
            new LeaveEncoder().wrapAndApplyHeader(buffer, 0, header).instanceId(instanceOf(userId)).limit());
    }

    /** Forms a party, whose first user leads. */
    void party(final long partyId, final int... userIds)
    {
        request(userIds[0], new CreatePartyEncoder().wrapAndApplyHeader(buffer, 0, header)
            .sizeMax((short)0).isOpen(BooleanType.FALSE).needsReady(BooleanType.FALSE).limit());
        IntStream.of(userIds).skip(1).forEach((userId) ->
        {
            request(userIds[0], new InviteToPartyEncoder().wrapAndApplyHeader(buffer, 0, header).userId(userId)
                .accountId(0).name("").limit());
            request(userId, new AnswerPartyInvitationEncoder().wrapAndApplyHeader(buffer, 0, header).partyId(partyId)
                .isAccepted(BooleanType.TRUE).limit());
        });
        assertEquals(List.of(), toPlayers.take());
    }

    void createRoom(final int userId, final boolean isForParty, final String joinData)
    {
        final CreateRoomEncoder room = new CreateRoomEncoder().wrapAndApplyHeader(buffer, 0, header).gameType("arena")
            .seatsMax((short)4).joinsExisting(BooleanType.FALSE).isUnlisted(BooleanType.FALSE)
            .hasCode(BooleanType.FALSE).isForParty(isForParty ? BooleanType.TRUE : BooleanType.FALSE);
        room.attributesCount(0);
        request(userId, room.putParameters(new byte[0], 0, 0)
            .putJoinData(joinData.getBytes(US_ASCII), 0, joinData.length()).limit());
    }

    /** Lets the game of the first user send users to a new instance of a game, with three seats. */
    void sendToNew(final String type, final int... userIds)
    {
        requestId++;
        sendGroup((it) -> it.toGame(type).seatsMax((short)3), userIds);
    }

    /** Sends a request with the id of the latest {@link #sendToNew}, or with the id 1. */
    void sendGroup(final Consumer<RequestGroupTransferEncoder> target, final int... userIds)
    {
        command(game, (into, at) ->
        {
            final RequestGroupTransferEncoder request = new RequestGroupTransferEncoder()
                .wrapAndApplyHeader(into, at, header).instanceId(instanceOf(userIds[0]))
                .requestId(Math.max(1, requestId));
            target.accept(request);
            final RequestGroupTransferEncoder.UsersEncoder users = request.usersCount(userIds.length);
            IntStream.of(userIds).forEach((userId) -> users.next().userId(userId));
            request.attributesCount(0);
            return request.putParameters(new byte[0], 0, 0).encodedLength();
        });
    }

    void sendHome(final int userId)
    {
        command(game, (into, at) -> new RequestTransferEncoder().wrapAndApplyHeader(into, at, header)
            .instanceId(instanceOf(userId)).userId(userId).eventSeq(-1).toArea(Keyword.of("town")).encodedLength());
    }

    /** Hands users over, each with the state s and its id. */
    void handOver(final int... userIds)
    {
        IntStream.of(userIds).forEach((userId) -> reply(userId, "s" + userId));
    }

    /** @param state null if the game keeps the user. */
    void reply(final int userId, final String state)
    {
        final byte[] bytes = state == null ? new byte[0] : state.getBytes(US_ASCII);
        command(game, (into, at) -> new SeatHandedOverEncoder().wrapAndApplyHeader(into, at, header)
            .instanceId(instanceOf(userId)).userId(userId).eventSeq(-1).transferId(toGame.transferId)
            .isKept(state == null ? BooleanType.TRUE : BooleanType.FALSE).putState(bytes, 0, bytes.length)
            .encodedLength());
    }

    /** Lets the game report that a user has not acknowledged its last events. */
    void silent(final int userId)
    {
        command(game, (into, at) -> new HandOverWaitsEncoder().wrapAndApplyHeader(into, at, header)
            .instanceId(instanceOf(userId)).userId(userId).eventSeq(-1).transferId(toGame.transferId).encodedLength());
    }

    /** Places a match whose tickets have the join data t, and the event numbers of the present. */
    void place(final int... userIds)
    {
        final long[] seqs = IntStream.of(userIds).mapToLong(this::eventSeq).toArray();
        IntStream.range(0, userIds.length).forEach((i) -> eventSeqs[userIds[i]] = seqs[i]);
        placeAgain(userIds);
    }

    /** Places a match with the tickets of the last {@link #place}. */
    void placeAgain(final int... userIds)
    {
        final DirectBuffer attributes = new PlayerAttributes().number("skill", 7).joinData(new byte[]{ 't' }).encode();
        command(match, (into, at) ->
        {
            final PlaceMatchEncoder place = new PlaceMatchEncoder().wrapAndApplyHeader(into, at, header)
                .matchId(9).queue(QUEUE).gameType("arena").seatsMax((short)4);
            final PlaceMatchEncoder.PlayersEncoder players = place.playersCount(userIds.length);
            IntStream.of(userIds).forEach((userId) -> players.next().userId(userId).eventSeq(eventSeqs[userId])
                .putAttributes(attributes, 0, attributes.capacity()));
            return place.region("").putParameters(new byte[0], 0, 0).encodedLength();
        });
    }

    List<String> rows(final String table)
    {
        return QueryResult.of(log.engine(), new FindRecordsBuilder(table), 0).rows;
    }

    /** Expects that nothing is on its way, and that exactly the seats of the given users are taken. */
    void expectSettled(final String instancesOfUsers)
    {
        advance(100);
        assertEquals(List.of(), rows("travellers"));
        assertEquals(List.of(), rows("transfers"));
        final int[] playing = IntStream.rangeClosed(1, USERS).filter((id) -> instanceOf(id) != 0).toArray();
        assertEquals(instancesOfUsers, IntStream.of(playing).mapToObj((id) -> id +
            (valueOf(id, UserFields.STATE) == UserState.SEATED.value() ? " in " : " waits for ") + instanceOf(id))
            .collect(Collectors.joining(", ")));
        assertEquals(playing.length, rows("instances").stream()
            .mapToInt((row) -> Integer.parseInt(row.replaceFirst(".*seats-taken=(\\d+).*", "$1"))).sum());
    }
}
