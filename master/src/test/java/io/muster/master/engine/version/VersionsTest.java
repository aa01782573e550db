package io.muster.master.engine.version;

import io.muster.codecs.AnnounceTypesEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.ChangeVersionEncoder;
import io.muster.codecs.DeclareSamplesEncoder;
import io.muster.codecs.DefineAreaEncoder;
import io.muster.codecs.DescribeGameEncoder;
import io.muster.codecs.DescribeVersionEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LayerPolicy;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.MessageLists;
import io.muster.codecs.PlaceMatchEncoder;
import io.muster.codecs.PutQueueEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportFitEncoder;
import io.muster.codecs.RequestTransferEncoder;
import io.muster.codecs.SamplesListedDecoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.TicketChangedDecoder;
import io.muster.codecs.VersionAction;
import io.muster.codecs.VersionLoadedEncoder;
import io.muster.master.engine.BatchBuilder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.area.TravelEvents;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** Two game nodes get versions of the game duel. A restored replica follows each test from its first deployment. */
class VersionsTest
{
    private static final String GAME = "duel";
    private static final int USERS = 6;

    private final TestLog log = TestLog.atLevel(Capability.VERSIONS.level());
    private final TestNode session = TestNode.session(log, 1).up();
    private final TestNode game = TestNode.game(log, 2, 6, "arena").up();
    private final TestNode other = TestNode.game(log, 3, 6, "arena").up();
    private final TestNode match = TestNode.match(log, 4).up();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
    private final long[] requestSeqs = new long[USERS + 1];
    private String described = GAME;
    private String current = "";

    VersionsTest()
    {
        IntStream.rangeClosed(1, USERS)
            .forEach((id) -> session.exchange((it) -> it.enter(10 + id, 900 + id, "u" + id)));
        deploy("a", 1, 100, area("town"));
        log.addRestoredReplica();
    }

    @Test
    void shouldSwitchOnlyWhenAllGameNodesHaveLoadedAVersion()
    {
        stage("b", area("cave"));
        describe("b", 1);
        loaded(game, "b", "");
        loaded(other, "b", "the jar has no game");

        assertEquals(RefusalCode.VERSION_NOT_LOADED, release("b", 100));
        assertEquals("a", create(1));
        assertEquals(List.of("town"), column("areas", "name"));

        loaded(other, "b", "");
        assertEquals(RefusalCode.NONE, release("b", 100));
        assertEquals("b", create(2));
        assertEquals(List.of("cave"), column("areas", "name"));
        assertEquals(List.of("a", "b"), column("instances", "version"));
    }

    @Test
    void shouldChangeNothingIfOneDefinitionIsInvalidOrAnotherVersionHasBecomeCurrent()
    {
        assertEquals(RefusalCode.FRAME_MALFORMED, deploy("b", 1, 100, area("cave"), area("pit", 0)));
        current = "z";
        assertEquals(RefusalCode.VERSION_CONFLICT, deploy("c", 1, 100, area("cave")));

        assertEquals(List.of("town"), column("areas", "name"));
        assertEquals("a", create(1));
    }

    @Test
    void shouldGoBackOnceForARepeatedRollbackButNotBeforeTheFirstVersion()
    {
        deploy("b", 1, 100);
        deploy("c", 1, 100, area("cave"));

        withdraw("c");
        withdraw("c");
        assertEquals("b", create(1));
        withdraw("b");

        assertEquals(RefusalCode.VERSION_UNKNOWN, withdraw("a"));
        assertEquals(List.of("town"), column("areas", "name"));
        assertEquals(List.of("current", "withdrawn", "withdrawn"), column("versions", "state"));
    }

    @Test
    void shouldGiveATrialItsShareAndWithdrawItAfterItsCrashes()
    {
        deploy("b", 1, 50);
        assertEquals(List.of("b", "a", "b", "a"), IntStream.rangeClosed(1, 4).mapToObj(this::create).toList());

        crash(1);
        crash(2);
        assertEquals(List.of("current", "trial"), column("versions", "state"));
        crash(3);

        assertEquals(List.of("current", "withdrawn"), column("versions", "state"));
        assertEquals(List.of("1", "2"), column("versions", "crashes"));
        assertEquals("a", create(5));
    }

    @Test
    void shouldTellAClientThatIsTooOldForTheTransferThatItsGameAsksFor()
    {
        log.raiseFeatureLevel(Capability.ONE_BEHAVIOUR.level());
        announce(1, 1);
        session.send((it) -> it.create(1, ++requestSeqs[1], "arena", 0));
        game.send((it) -> it.started(1).accepted(1, 1));
        deploy("b", 2, 100, area("town"));
        final TravelEvents toPlayers = new TravelEvents(session);
        assertEquals(List.of("1 seated in 1"), toPlayers.take());

        game.send((it) -> it.add((into, at) -> new RequestTransferEncoder().wrapAndApplyHeader(into, at, header)
            .instanceId(1).userId(1).eventSeq(-1).toArea(Keyword.of("town")).encodedLength()));

        assertEquals(List.of("1 failed CLIENT_OUTDATED cause 1"), toPlayers.take());
    }

    @Test
    void shouldSeatAnAnnouncedClientOnlyInAVersionThatItCanRead()
    {
        announce(1, 1);
        announce(2, 2);
        assertEquals("CLIENT_OUTDATED", create(2));
        deploy("b", 2, 100);

        assertEquals("CLIENT_OUTDATED", create(1));
        assertEquals("b", create(2));
        assertEquals("b", create(3));
        session.send((it) -> it.join(1, ++requestSeqs[1], 1));
        assertEquals("CLIENT_OUTDATED", refusal());

        game.send((it) -> it.add((into, at) ->
            new ReportFitEncoder().wrapAndApplyHeader(into, at, header).clientTypes(1).gameTypes(2).encodedLength()));
        assertEquals("b", create(1));
    }

    @Test
    void shouldEndOnlyTheTicketThatFitsNeitherTheTrialNorTheCurrentVersion()
    {
        final long queue = Keyword.of("ranked");
        match.send((it) -> it.add((into, at) -> new PutQueueEncoder().wrapAndApplyHeader(into, at, header)
            .commandId(-1).queue(queue).timeoutMs(60_000).putDefinition(new byte[1], 0, 1).encodedLength()));
        deploy("b", 2, 10);
        IntStream.rangeClosed(1, 3).forEach((userId) -> announce(userId, userId));
        session.receive(0, (event, at) -> at);

        match.send((it) -> it.add((into, at) ->
        {
            final PlaceMatchEncoder place = new PlaceMatchEncoder().wrapAndApplyHeader(into, at, header).matchId(9)
                .queue(queue).instanceId(0).gameType(GAME).seatsMax((short)4).isBackfilled(BooleanType.FALSE);
            final PlaceMatchEncoder.PlayersEncoder players = place.playersCount(3);
            IntStream.rangeClosed(1, 3).forEach((userId) ->
                players.next().userId(userId).eventSeq(0).partyId(0).putAttributes(new byte[0], 0, 0));
            return place.region("").putParameters(new byte[0], 0, 0).encodedLength();
        }));

        assertEquals(List.of(3L), session.receive(TicketChangedDecoder.TEMPLATE_ID, (event, at) ->
            new TicketChangedDecoder().wrapAndApplyHeader(event, at, new MessageHeaderDecoder()).userId()));
    }

    @Test
    void shouldLeadNoStrangerIntoAnOldRoomButAFriendWithItsId()
    {
        joinOrCreate(1);
        game.send((it) -> it.started(1).accepted(1, 1));
        joinOrCreate(2);
        deploy("b", 1, 100);

        joinOrCreate(3);
        session.send((it) -> it.join(4, ++requestSeqs[4], 1));

        assertEquals(List.of("a", "b"), column("instances", "version"));
        assertEquals(List.of("3", "1"), column("versions", "players"));
        assertEquals("0", column("instances", "listed").get(0));
    }

    @Test
    void shouldKeepEightFormerVersionsAndThoseWithInstances()
    {
        create(1);
        game.send((it) -> it.started(1).accepted(1, 1));

        for (int i = 0; i < 200; i++)
        {
            assertEquals(RefusalCode.NONE, deploy("v" + i, 1, 100));
            log.advance(100);
            session.exchange((it) -> {});
        }

        assertEquals(10, column("versions", "version").size());
        assertEquals("retired", column("versions", "state").get(column("versions", "version").indexOf("a")));
        game.send((it) -> it.ended(1));
        log.advance(100);
        assertFalse(column("versions", "version").contains("a"));
    }

    @Test
    void shouldNotTakeADeployedGameForTheSampleOfItsName()
    {
        log.raiseFeatureLevel(Capability.NAMES_OF_SAMPLES.level());

        TestNode.game(log, 5, 7, "arena", GAME).up().send((it) -> it.add((into, at) ->
        {
            final DeclareSamplesEncoder command = new DeclareSamplesEncoder().wrapAndApplyHeader(into, at, header);
            command.samplesCount(2).next().gameType("arena").board(0).next().gameType(GAME).board(0);
            return command.encodedLength();
        }));

        assertEquals(List.of("arena"), column("samples", "game").stream()
            .filter((it) -> it.equals("arena") || it.equals(GAME)).toList());
    }

    @Test
    void shouldTellMatchNodesWhenALaterGameReplacesASample()
    {
        log.raiseFeatureLevel(Capability.ONE_BEHAVIOUR.level());
        final TestNode withSample = TestNode.game(log, 5, 7, "poker", "lobby").up();
        withSample.send((it) -> it.add((into, at) ->
        {
            final DeclareSamplesEncoder command = new DeclareSamplesEncoder().wrapAndApplyHeader(into, at, header);
            command.samplesCount(1).next().gameType("lobby").board(0);
            return command.encodedLength();
        }));
        withSample.send(BatchBuilder::deregister);
        match.receive(0, (event, at) -> at);
        described = "lobby";

        assertEquals(RefusalCode.NONE, deploy("with-lobby", 1, 100));

        assertEquals(List.of(0), match.receive(SamplesListedDecoder.TEMPLATE_ID, (event, at) ->
            new SamplesListedDecoder().wrapAndApplyHeader(event, at, new MessageHeaderDecoder()).samples().count()));
    }

    private RefusalCode deploy(final String name, final long types, final int share, final byte[]... definitions)
    {
        stage(name, definitions);
        describe(name, types);
        loaded(game, name, "");
        loaded(other, name, "");
        return release(name, share);
    }

    private void stage(final String name, final byte[]... definitions)
    {
        change(name, VersionAction.STAGE, 0, MessageLists.join(List.of(definitions)));
    }

    private RefusalCode release(final String name, final int share)
    {
        final RefusalCode code = change(name, VersionAction.SWITCH, share, new byte[0]);
        current = code == RefusalCode.NONE && share == 100 ? name : current;
        return code;
    }

    private RefusalCode withdraw(final String name)
    {
        return change(name, VersionAction.WITHDRAW, 0, new byte[0]);
    }

    private RefusalCode change(final String name, final VersionAction action, final int share, final byte[] part)
    {
        log.apply(buffer, new ChangeVersionEncoder().wrapAndApplyHeader(buffer, 0, header).version(Keyword.of(name))
            .replaced(current.isEmpty() ? 0 : Keyword.of(current)).partOffset(0).crashesMax(2).action(action)
            .share((short)share).putPart(part, 0, part.length).limit());
        return log.engine().deployments().code();
    }

    private byte[] area(final String name)
    {
        return area(name, 4);
    }

    private byte[] area(final String name, final int capacity)
    {
        final DefineAreaEncoder message = new DefineAreaEncoder().wrapAndApplyHeader(buffer, 0, header)
            .area(Keyword.of(name)).gameType(GAME).capacity((short)capacity).reserve((short)0).layersMax(1).idleMs(0)
            .policy(LayerPolicy.FILL).replacedId(0);
        message.attributesCount(0);
        return Arrays.copyOf(buffer.byteArray(), message.limit());
    }

    private void describe(final String name, final long types)
    {
        final byte[] games = MessageLists.join(List.of(Arrays.copyOf(buffer.byteArray(), encodeGame(types))));
        game.send((it) -> it.add((into, at) -> new DescribeVersionEncoder().wrapAndApplyHeader(into, at, header)
            .version(Keyword.of(name)).isLast(BooleanType.TRUE).putPart(games, 0, games.length).encodedLength()));
    }

    private int encodeGame(final long types)
    {
        return new DescribeGameEncoder().wrapAndApplyHeader(buffer, 0, header).types(types).gameType(described)
            .startTimeoutMs(0).seatsMin((short)1).seatsMax((short)4).limit();
    }

    private void loaded(final TestNode node, final String name, final String failure)
    {
        node.send((it) -> it.add((into, at) -> new VersionLoadedEncoder().wrapAndApplyHeader(into, at, header)
            .version(Keyword.of(name)).isOwn(BooleanType.FALSE).takesAllGames(BooleanType.TRUE).failure(failure)
            .encodedLength()));
        node.receive(0, (event, offset) -> offset);
    }

    private void announce(final int userId, final long types)
    {
        final int length = new AnnounceTypesEncoder().wrapAndApplyHeader(buffer, 0, header).types(types).gameType(GAME)
            .limit();
        session.send((it) -> it.request(userId, ++requestSeqs[userId], buffer, length));
    }

    /** Returns the version of the new instance, or the code of the refusal. */
    private String create(final int userId)
    {
        final int before = column("instances", "version").size();
        session.send((it) -> it.create(userId, ++requestSeqs[userId], GAME, 0));
        final List<String> versions = column("instances", "version");
        return versions.size() > before ? versions.get(before) : refusal();
    }

    private String refusal()
    {
        final List<String> refusals = session.receive().stream().filter((it) -> it.startsWith("Refused")).toList();
        return refusals.get(refusals.size() - 1).replaceFirst(".* ", "");
    }

    private void joinOrCreate(final int userId)
    {
        session.send((it) ->
            it.createRoom(userId, ++requestSeqs[userId], GAME, "", (room) -> room.joinsExisting(BooleanType.TRUE)));
    }

    private void crash(final long instanceId)
    {
        (instanceId % 2 == 1 ? game : other)
            .send((it) -> it.started(instanceId).over(instanceId, SeatReason.GAME_FAILED));
    }

    private List<String> column(final String table, final String name)
    {
        return QueryResult.of(log.engine(), new FindRecordsBuilder(table), 0).rows.stream()
            .map((row) -> row.replaceFirst(".* " + name + "=(\\S*).*", "$1")).toList();
    }
}
