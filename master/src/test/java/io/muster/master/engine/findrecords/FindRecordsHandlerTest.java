package io.muster.master.engine.findrecords;

import io.muster.codecs.RefusalCode;
import io.muster.master.engine.Engine;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.directory.AllocationMeter;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests of an operator's queries with a complete engine. */
@Tag("simulation")
class FindRecordsHandlerTest
{
    private static final int QUERIES = Boolean.getBoolean("broad") ? 20_000 : 2_000;
    private static final String ARENA =
        "1 age-ms=1000 node=2 type=arena seats-taken=2 state=running seats-max=4 seats-free=2 " +
        "listed=1 locked=0 over=0 spectators=0 code= version= label= ";
    private static final String CHESS = "2 age-ms=1000 node=2 type=chess2 seats-taken=1 state=starting seats-max=2 " +
        "seats-free=1 listed=0 locked=0 over=0 spectators=0 code= version= label= attributes=[] tags=[]";

    private final TestLog log = new TestLog();
    private final TestNode session = TestNode.session(log, 1).up();
    private final TestNode game = TestNode.game(log, 2, 5, "arena", "chess2").up();

    /** Ann (1) and bob (2) play in arena 1, cid (3) waits for chess 2 to start, and dan (4) is disconnected. */
    @BeforeEach
    void addUsersAndInstances()
    {
        game.exchange((it) -> it.declare("arena", "map:word", "rating:number", "#ranked", "#fresh"));
        session.exchange((it) -> it.enter(1, 1, "ann").enter(2, 2, "bob").enter(3, 3, "cid").enter(4, 4, "dan"));
        session.exchange((it) -> it.create(1, 1, "arena", 0).create(3, 1, "chess2", 0));
        game.exchange((it) -> it.started(1).accepted(1, 1));
        session.exchange((it) -> it.join(2, 1, 1).detach(4, 4));
        game.exchange((it) -> it.accepted(1, 2).describe(1, "map=dust", "rating=1200", "#ranked"));
        log.advance(1_000);
        session.heartbeat();
        game.heartbeat();
    }

    @Test
    void shouldFindUsers()
    {
        assertEquals(List.of(
            "1 name=ann node=1 instance=1 seat=0 state=seated away-ms=0 account=0",
            "2 name=bob node=1 instance=1 seat=1 state=seated away-ms=0 account=0",
            "3 name=cid node=1 instance=2 seat=0 state=offered away-ms=0 account=0",
            "4 name=dan node=0 instance=0 seat=0 state=seatless away-ms=1000 account=0"), rows(users()));
        assertEquals(List.of("2 name=bob node=1 instance=1 seat=1 state=seated away-ms=0 account=0"),
            rows(users().text("name", "bob")));
        assertEquals(2, rows(users().equal("state", "seated").equal("instance", 1)).size());
        assertEquals(1, rows(users().equal("node", -1)).size());
        assertEquals(1, rows(users().range("detached-ms", 1, Long.MAX_VALUE)).size());
    }

    @Test
    void shouldFindInstances()
    {
        final String arena = ARENA + "attributes=[map=dust, rating=1200] tags=[ranked]";
        final String chess = CHESS;

        assertEquals(List.of(arena, chess), rows(instances()));
        assertEquals(List.of(chess), rows(instances().equal("state", "starting")));
        assertEquals(List.of(chess), rows(instances().of("chess2")));
        assertEquals(List.of(chess, arena), rows(instances().orderBy("seats-free")));
        assertEquals(List.of(arena), rows(instances().of("arena").equal("map", "dust").range("rating", 1_000, 1_500)
            .tagged("ranked").orderBy("rating")));
        assertEquals(List.of(), rows(instances().of("arena").tagged("fresh")));
    }

    @Test
    void shouldFindNodes()
    {
        final String level = "level=" + FeatureLevel.NEWEST;
        final String first = "1 kind=session up=1 load=3 " + level + " build=test draining=0 suspended=0 " +
            "capacity=1000 tcp-port=40001 web-socket-port=0 event-endpoint=localhost:20001 " +
            "play-endpoint=localhost:30001 player-host=localhost web-socket-url=";
        final String second = "2 kind=game up=1 load=2 " + level + " build=test draining=0 suspended=0 capacity=5 " +
            "tcp-port=0 web-socket-port=0 event-endpoint=localhost:20002 play-endpoint=localhost:30002 " +
            "player-host= web-socket-url=";

        assertEquals(List.of(second, first), rows(nodes().orderBy("load")));
        assertEquals(List.of(second), rows(nodes().equal("kind", "game")));
        assertEquals(List.of(), rows(nodes().equal("up", "no")));
    }

    @Test
    void shouldRemoveEarlierAttributesOfAnInstance()
    {
        game.exchange((it) -> it.describe(1, "rating=-5", "#fresh"));

        assertEquals(List.of(), rows(instances().of("arena").equal("map", "dust")));
        assertEquals(List.of(), rows(instances().of("arena").tagged("ranked")));
        assertEquals(List.of(ARENA + "attributes=[rating=-5] tags=[fresh]"),
            rows(instances().of("arena").tagged("fresh").range("rating", -10, 0)));
    }

    @Test
    void shouldIgnoreUndeclaredNamesAndInstancesOfOthers()
    {
        final TestNode other = TestNode.game(log, 3, 5, "arena").up();
        other.exchange((it) -> it.describe(1, "map=aztec").describe(99, "map=aztec"));
        game.exchange((it) -> it.describe(1, "colour=red", "map=40", "#odd", "rating=7").describe(2, "map=dust"));

        assertTrue(other.isUp() && game.isUp());
        assertEquals(List.of(ARENA + "attributes=[rating=7] tags=[]", CHESS),
            rows(instances()));
    }

    @Test
    void shouldReturnTheSameResultAfterARestore()
    {
        final FindRecordsBuilder find = instances().of("arena").equal("map", "dust").tagged("ranked").orderBy("rating");

        assertEquals(1, rows(find).size());
        assertEquals(rows(find), QueryResult.of(log.addRestoredReplica(), find, log.position()).rows);
    }

    @Test
    void shouldRefuseInvalidQueries()
    {
        assertEquals(RefusalCode.GAME_TYPE_UNKNOWN, refusalOf(instances().of("go")));
        assertEquals(RefusalCode.FIELD_UNKNOWN, refusalOf(users().of("arena")));
        assertEquals(RefusalCode.FIELD_UNKNOWN, refusalOf(instances().of("chess2").equal("map", "dust")));
        assertEquals(RefusalCode.FIELD_UNKNOWN, refusalOf(instances().equal("open-type", 1)), "not for askers");
        assertEquals(RefusalCode.FIELD_UNKNOWN, refusalOf(users().equal("client", 1)), "not for askers");
        assertEquals(RefusalCode.FIELD_UNKNOWN, refusalOf(users().columns("id", "age")));
        assertEquals(RefusalCode.FIELD_UNKNOWN, refusalOf(users().columns("id", "id")), "each column once");
        assertEquals(RefusalCode.LIMIT_OUT_OF_RANGE, refusalOf(nodes().limit(0)));
        assertEquals(RefusalCode.KEYWORD_MALFORMED, refusalOf(nodes().equal("kind", "referee")));
        assertEquals(RefusalCode.RANGE_IMPOSSIBLE, refusalOf(nodes().range("load", 2, 1)));
        assertEquals(RefusalCode.TEXT_TOO_LONG, refusalOf(users().text("name", "n".repeat(33))));
        assertEquals(RefusalCode.CONTINUATION_FOREIGN, refusalOf(users().after(1, 2, 3, 4)));
    }

    @Test
    void shouldReturnTheKnownNamesWhenANameIsUnknown()
    {
        final QueryResult noTable = QueryResult.of(log.engine(), new FindRecordsBuilder("dragons"), 1);
        assertEquals(RefusalCode.TABLE_UNKNOWN, noTable.code);
        assertTrue(List.of(noTable.known.split(" ")).containsAll(List.of("users", "instances", "nodes", "settings")));

        final QueryResult noField = QueryResult.of(log.engine(), nodes().equal("colour", 1), 1);
        assertEquals(RefusalCode.FIELD_UNKNOWN, noField.code);
        assertEquals("id kind up load level build draining suspended", noField.known);
        assertEquals("", QueryResult.of(log.engine(), nodes().limit(0), 1).known);
    }

    @Test
    void shouldReturnTheColumnsThatAreAskedFor()
    {
        assertEquals(List.of("seated name=ann", "seated name=bob"),
            rows(users().equal("instance", 1).columns("state", "name")));
        assertEquals(List.of("1 seats-taken=2 seats-max=4"), rows(FindRecordsBuilder.open("arena")));
        assertEquals(List.of(), rows(FindRecordsBuilder.open("go")), "nobody runs it");
    }

    @Test
    void shouldFindTheRecordsOfEveryTable()
    {
        assertEquals(List.of("1 type=arena", "2 type=chess2"), rows(new FindRecordsBuilder("game-types")));
        assertEquals(List.of("2 type=chess2"), rows(new FindRecordsBuilder("game-types").equal("type", "chess2")),
            "text by a word");
        assertEquals(List.of("129 name=map kind=keyword"), rows(new FindRecordsBuilder("attributes").equal("name",
            "map")));
    }

    @Test
    void shouldExplainAQuery()
    {
        assertEquals("instances: unique index on id, about 1 of 2 records read",
            QueryResult.of(log.engine(), instances().equal("id", 1).equal("node", 2).explained(), 1).explanation);
        assertEquals("users: unique index on name, about 1 of 4 records read",
            QueryResult.of(log.engine(), users().text("name", "ann").explained(), 1).explanation);
    }

    @Test
    void shouldAllocateNothingForAQuery()
    {
        final FindRecordsBuilder[] finds = {
            users().equal("state", "seated").orderBy("id"),
            users().text("name", "ann"),
            instances().of("arena").equal("map", "dust").range("rating", 0, 9_999).tagged("ranked").orderBy("rating"),
            instances().orderBy("seats-free"),
            nodes(),
            FindRecordsBuilder.open("arena"),
            users().equal("colour", 1)};
        for (final FindRecordsBuilder find : finds)
        {
            final DirectBuffer query = find.encoded(1);
            final UnsafeBuffer resultBuffer = new UnsafeBuffer(new byte[Engine.RESULT_BYTES_MAX]);
            final Runnable work = () ->
            {
                for (int i = 0; i < QUERIES; i++)
                {
                    log.engine().query(query, 0, find.length(), 1, resultBuffer);
                }
            };
            work.run(); // Warms up the compiler.
            AllocationMeter.expectNone(work);
        }
    }

    /** Any bytes lead to a result, a refusal or nothing. */
    @Test
    void shouldNotThrowOnRandomBytes()
    {
        final Random random = new Random(7);
        final FindRecordsBuilder find = instances().of("arena").equal("map", "dust").range("rating", 0,
            9_999).tagged("ranked")
            .text("name", "x").orderBy("rating");
        final UnsafeBuffer valid = new UnsafeBuffer(find.encoded(1), 0, find.length());
        final UnsafeBuffer query = new UnsafeBuffer(new byte[valid.capacity()]);
        final UnsafeBuffer resultBuffer = new UnsafeBuffer(new byte[Engine.RESULT_BYTES_MAX]);
        for (int i = 0; i < 100_000; i++)
        {
            query.putBytes(0, valid, 0, valid.capacity());
            for (int flips = 1 + random.nextInt(4); flips > 0; flips--)
            {
                query.putByte(random.nextInt(query.capacity()), (byte)random.nextInt());
            }
            log.engine().query(query, 0, random.nextInt(query.capacity() + 1), 1, resultBuffer);
        }
    }

    private static FindRecordsBuilder users()
    {
        return new FindRecordsBuilder("users");
    }

    private static FindRecordsBuilder instances()
    {
        return new FindRecordsBuilder("instances");
    }

    private static FindRecordsBuilder nodes()
    {
        return new FindRecordsBuilder("nodes");
    }

    private List<String> rows(final FindRecordsBuilder find)
    {
        final QueryResult result = QueryResult.of(log.engine(), find, log.position());
        assertEquals(RefusalCode.NONE, result.code);
        return result.rows;
    }

    private RefusalCode refusalOf(final FindRecordsBuilder find)
    {
        return QueryResult.of(log.engine(), find, log.position()).code;
    }
}
