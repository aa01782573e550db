package io.muster.master.engine.findrecords;

import io.muster.codecs.ClusterSetting;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.Engine;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Reads page after page, while users are added and removed, and from different replicas. */
class PagingTest
{
    private static final int SESSION = 1;

    private final TestLog log = new TestLog(TestLog.SETTINGS
        .with(ClusterSetting.USERS_MAX, 120_000)
        .with(ClusterSetting.OUTBOX_BYTES_MAX, 1 << 20)
        .with(ClusterSetting.CREATE_INTERVAL_MS, 0));
    private final TestNode session = TestNode.session(log, SESSION).up();
    private final Set<Integer> userIds = new HashSet<>();
    private int entered;

    @ParameterizedTest
    @CsvSource({"1,'',7", "2,id,7", "3,'',100", "4,id,100", "5,instance,3"})
    void shouldReturnEachRemainingRecordOnceWhileOthersChange(final long seed, final String order, final int limit)
    {
        final SplittableRandom random = new SplittableRandom(seed);
        enter(300);
        final Set<Integer> staying = new HashSet<>(userIds.stream().filter((id) -> id % 3 == 0).toList());
        final List<Integer> shown = new ArrayList<>();
        final FindRecordsBuilder query = new FindRecordsBuilder("users").equal("node", SESSION).limit(limit);
        if (!order.isEmpty())
        {
            query.orderBy(order);
        }

        Engine replica = log.engine();
        boolean hasMore = true;
        for (int page = 0; hasMore; page++)
        {
            final QueryResult answered = QueryResult.of(replica, query, log.position());
            assertEquals(RefusalCode.NONE, answered.code, "seed " + seed);
            assertTrue(answered.length <= 1_344, "one datagram: " + answered.length);
            answered.rows.forEach((row) -> shown.add(Integer.parseInt(row.substring(0, row.indexOf(' ')))));
            hasMore = answered.hasMore;
            answered.next(query);
            replaceUsers(random, staying, Math.min(20, 2 * limit));
            replica = page == 2 ? log.addRestoredReplica() : replica;
        }

        assertEquals(shown.size(), new HashSet<>(shown).size(), "each user once, seed " + seed);
        assertTrue(shown.containsAll(staying), "all remaining users, seed " + seed);
    }

    @Test
    void shouldReturnAllRecordsInSeveralPages()
    {
        enter(100);
        final FindRecordsBuilder query = new FindRecordsBuilder("users").limit(100);
        int pages = 0;
        int rows = 0;
        QueryResult result;
        do
        {
            result = QueryResult.of(log.engine(), query, log.position());
            result.next(query);
            rows += result.rows.size();
            pages++;
        }
        while (result.hasMore);

        assertEquals(100, rows);
        assertTrue(pages > 1 && pages < 10, pages + " pages");
    }

    @Test
    void shouldRefuseAQueryThatReadsTooManyRecords()
    {
        enter(100_001);

        assertEquals(RefusalCode.QUERY_TOO_DEAR,
            QueryResult.of(log.engine(), new FindRecordsBuilder("users").orderBy("id"), 1).code);
        assertEquals(List.of("7 name=user-7 node=1 instance=0 seat=0 state=seatless away-ms=0 account=0"),
            QueryResult.of(log.engine(), new FindRecordsBuilder("users").equal("id", 7).orderBy("id"), 1).rows);

        final FindRecordsBuilder common = new FindRecordsBuilder("users").equal("node", SESSION).limit(5);
        assertEquals("users: full scan, about 5 of 100001 records read",
            QueryResult.of(log.engine(), common.explained(), 1).explanation);
        assertEquals(5, QueryResult.of(log.engine(), new FindRecordsBuilder("users").equal("node", SESSION).limit(5), 1)
            .rows.size());

        final FindRecordsBuilder rare = new FindRecordsBuilder("users").range("detached-ms", 1, 2);
        final QueryResult nothingYet = QueryResult.of(log.engine(), rare, 1);
        assertEquals(List.of(), nothingYet.rows);
        assertTrue(nothingYet.hasMore, "the query stopped after 100,000 records");
        final QueryResult rest = QueryResult.of(log.engine(), nothingYet.next(rare), 1);
        assertTrue(rest.rows.isEmpty() && !rest.hasMore);
    }

    /** @param enteringMax limit of new users. It must be lower than a page, so that the pages come to an end. */
    private void replaceUsers(final SplittableRandom random, final Set<Integer> staying, final int enteringMax)
    {
        final List<Integer> leaving = userIds.stream().sorted()
            .filter((id) -> !staying.contains(id) && random.nextInt(8) == 0).toList();
        session.exchange((it) -> leaving.forEach((id) -> it.leave(id, id)));
        userIds.removeAll(leaving);
        enter(random.nextInt(enteringMax));
    }

    private void enter(final int count)
    {
        for (int left = count; left > 0; left -= Math.min(left, 500))
        {
            final int batchSize = Math.min(left, 500);
            session.exchange((it) ->
            {
                for (int i = 0; i < batchSize; i++)
                {
                    entered++;
                    it.enter(entered, entered, "user-" + entered);
                    userIds.add(entered);
                }
            });
        }
    }
}
