package io.muster.master.engine;

import io.muster.codecs.ClusterSetting;
import io.muster.codecs.FindUserEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.QueryRefusedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserFoundDecoder;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class EngineQueryTest
{
    private static final long POSITION = 4_096;

    private final UnsafeBuffer query = new UnsafeBuffer(new byte[256]);
    private final UnsafeBuffer result = new UnsafeBuffer(new byte[Engine.RESULT_BYTES_MAX]);
    private final TestLog log = new TestLog();
    private final TestNode session = TestNode.session(log, 1).up();
    private final TestNode game = TestNode.game(log, 2, 10, "arena", "chess2").up();

    EngineQueryTest()
    {
        session.exchange((it) -> it.enter(11, 901, "ann").enter(12, 902, "bob").enter(13, 903, "cid").enter(14, 904,
            "dan"));
    }

    @Test
    void shouldFindRunningInstancesWithAFreeSeatOldestFirst()
    {
        session.exchange((it) -> it.create(1, 1, "arena", 1).create(2, 1, "arena", 0).create(3, 1, "chess2", 0));
        session.exchange((it) -> it.create(4, 1, "arena", 2));
        assertEquals(List.of(), find("arena", 100));

        game.send((it) -> it.started(4).started(3).started(2).started(1));
        assertEquals(List.of("2 seats-taken=1 seats-max=4", "4 seats-taken=1 seats-max=2"), find("arena", 100));
        assertEquals(List.of("2 seats-taken=1 seats-max=4"), find("arena", 1));
        assertEquals(List.of("3 seats-taken=1 seats-max=2"), find("chess2", 100));
        assertEquals(List.of(), find("go", 100));
    }

    @Test
    void shouldFindAnInstanceOnceASeatIsFree()
    {
        session.exchange((it) -> it.create(1, 1, "arena", 2).join(2, 1, 1));
        game.send((it) -> it.started(1).accepted(1, 1).accepted(1, 2));
        assertEquals(List.of(), find("arena", 100));

        session.exchange((it) -> it.quit(1, 2, 1));
        assertEquals(List.of("1 seats-taken=1 seats-max=2"), find("arena", 100));
    }

    @Test
    void shouldFindAUser()
    {
        session.exchange((it) -> it.create(2, 7, "arena", 0));
        run(findUser(2));
        final UserFoundDecoder found = new UserFoundDecoder();
        found.wrapAndApplyHeader(result, 0, new MessageHeaderDecoder());
        assertEquals(0, found.instanceId());
        assertEquals(7, found.requestSeq());

        game.send((it) -> it.started(1).accepted(1, 2));
        run(findUser(2));
        assertEquals(1, found.instanceId());
        assertEquals(POSITION, found.position());
        assertEquals(RefusalCode.USER_UNKNOWN, refusalOf(findUser(99)));
    }

    @Test
    void shouldIgnoreMalformedQueries()
    {
        final int length = findUser(2);
        assertEquals(0, log.engine().query(query, 0, length - 1, POSITION, result));
        assertEquals(0, log.engine().query(query, 0, 7, POSITION, result));
        query.putShort(2, (short)3);
        assertEquals(0, run(length));
        query.putShort(4, (short)1);
        assertEquals(0, run(length));
    }

    /** Players may request a hundred instances, and receive them in one message. */
    @Test
    void shouldReturnAHundredInstancesInOneResult()
    {
        final TestLog large = new TestLog(TestLog.SETTINGS
            .with(ClusterSetting.NODES_MAX, 4)
            .with(ClusterSetting.USERS_MAX, 200)
            .with(ClusterSetting.INSTANCES_MAX, 200)
            .with(ClusterSetting.OUTBOX_BYTES_MAX, 1 << 20));
        final TestNode players = TestNode.session(large, 1).up();
        final TestNode games = TestNode.game(large, 2, 200, "arena").up();
        for (int i = 1; i <= 101; i++)
        {
            final int user = i;
            players.exchange((it) -> it.enter(user, user, "user-" + user).create(user, 1, "arena", 0));
            games.exchange((it) -> it.started(user));
        }

        final QueryResult result = QueryResult.of(large.engine(), FindRecordsBuilder.open("arena"), POSITION);

        assertEquals(100, result.rows.size());
        assertTrue(result.hasMore && result.length <= 1_344, result.length + " bytes");
    }

    private List<String> find(final String gameType, final int instancesMax)
    {
        return QueryResult.of(log.engine(), FindRecordsBuilder.open(gameType).limit(instancesMax), POSITION).rows;
    }

    private RefusalCode refusalOf(final int length)
    {
        run(length);
        final QueryRefusedDecoder refused = new QueryRefusedDecoder();
        return refused.wrapAndApplyHeader(result, 0, new MessageHeaderDecoder()).code();
    }

    private int run(final int length)
    {
        return log.engine().query(query, 0, length, POSITION, result);
    }

    private int findUser(final long userId)
    {
        final FindUserEncoder find = new FindUserEncoder();
        find.wrapAndApplyHeader(query, 0, new MessageHeaderEncoder())
            .queryId(5)
            .position(1)
            .userId(userId)
            .nodeId(1);
        return MessageHeaderEncoder.ENCODED_LENGTH + find.encodedLength();
    }
}
