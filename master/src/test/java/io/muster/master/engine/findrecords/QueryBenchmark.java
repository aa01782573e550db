package io.muster.master.engine.findrecords;

import io.muster.codecs.ClusterSetting;
import io.muster.master.engine.Engine;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Locale;

/** A benchmark of queries, to run by hand. */
final class QueryBenchmark
{
    private static final int INSTANCES = 50_000;
    private static final int ROUNDS = 20_000;

    private QueryBenchmark()
    {
    }

    public static void main(final String[] args)
    {
        final TestLog log = new TestLog(TestLog.SETTINGS
            .with(ClusterSetting.USERS_MAX, 200_000)
            .with(ClusterSetting.INSTANCES_MAX, 60_000)
            .with(ClusterSetting.OUTBOX_BYTES_MAX, 16 << 20)
            .with(ClusterSetting.LEASE_MS, 1_000_000)
            .with(ClusterSetting.GRACE_MS, 1_000_000)
            .with(ClusterSetting.START_TIMEOUT_MS, 1_000_000)
            .with(ClusterSetting.CREATE_INTERVAL_MS, 0));
        final TestNode session = TestNode.session(log, 1).up();
        final TestNode game = TestNode.game(log, 2, 60_000, "arena").up();
        game.exchange((it) -> it.declare("arena", "map:word", "rating:number", "#ranked"));
        for (int first = 1; first <= INSTANCES; first += 250)
        {
            final int from = first;
            session.exchange((it) ->
            {
                for (int id = from; id < from + 250; id++)
                {
                    it.enter(id, id, "user-" + id).create(id, 1, "arena", 0);
                }
            });
            game.exchange((it) ->
            {
                for (int id = from; id < from + 250; id++)
                {
                    it.started(id).accepted(id, id).describe(id, "map=map" + id % 20, "rating=" + id * 7 % 3_000,
                        id % 5 == 0 ? "#ranked" : "rating=" + id * 7 % 3_000);
                }
            });
        }
        final FindRecordsBuilder arenas = new FindRecordsBuilder("instances").of("arena").limit(20);
        time(log.engine(), "5 conditions, ordered by an attribute", arenas.equal("state", "running")
            .range("seats-free", 1, 9).equal("map", "map7").range("rating", 1_000, 1_200).orderBy("rating"));
        time(log.engine(), "tag and range, first 20 by rating",
            new FindRecordsBuilder("instances").of("arena").limit(20)
            .tagged("ranked").range("rating", 100, 2_000).orderBy("rating"));
        time(log.engine(), "user by name", new FindRecordsBuilder("users").text("name", "user-4711"));
        time(log.engine(), "20 users of a node", new FindRecordsBuilder("users").equal("node", 1).limit(20));
    }

    private static void time(final Engine engine, final String what, final FindRecordsBuilder find)
    {
        final DirectBuffer query = find.encoded(77);
        final UnsafeBuffer resultBuffer = new UnsafeBuffer(new byte[Engine.RESULT_BYTES_MAX]);
        long ns = 0;
        int length = 0;
        for (int warm = 0; warm < 2; warm++)
        {
            final long beginNs = System.nanoTime();
            for (int i = 0; i < ROUNDS; i++)
            {
                length = engine.query(query, 0, find.length(), 1, resultBuffer);
            }
            ns = (System.nanoTime() - beginNs) / ROUNDS;
        }
        System.out.printf(Locale.ROOT, "%-40s %7d ns, %d bytes, %d rows%n", what, ns, length,
            new QueryResult(new UnsafeBuffer(resultBuffer, 0, length), 1).rows.size());
    }
}
