package io.muster.benchmarks.directory;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.benchmarks.redis.RedisServer;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.CommandBatchEncoder;
import io.muster.codecs.DefineLeaderboardEncoder;
import io.muster.codecs.FindScoresEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaderboardView;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RaiseFeatureLevelEncoder;
import io.muster.codecs.RegisterNodeEncoder;
import io.muster.codecs.ReportScoreEncoder;
import io.muster.codecs.ScoreOperator;
import io.muster.codecs.ScoreOrder;
import io.muster.codecs.ScoreRecordDecoder;
import io.muster.codecs.ScoresFoundDecoder;
import io.muster.master.engine.Engine;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.table.Table;
import org.agrona.concurrent.UnsafeBuffer;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;

import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Compares a leaderboard with a sorted set of Redis. Both get the same random updates, and the same reads of ranks. The
 * engine runs in this process and decodes real commands and queries, without a log. Redis is a server on loopback.
 */
final class LeaderboardBenchmark
{
    private static final String NAME = "bench";
    private static final long BOARD = Keyword.of(NAME);
    private static final long ACCOUNT_ID_BOUND = 1L << 53;
    /** Commands of a batch of the engine, and of a pipeline of Redis. */
    private static final int BATCH_COMMANDS = 500;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final CommandBatchEncoder batch = new CommandBatchEncoder();
    private final UnsafeBuffer entry = new UnsafeBuffer(new byte[64 * 1024]);
    private final UnsafeBuffer command = new UnsafeBuffer(new byte[512]);
    private final long[] accounts;
    /** The accounts that are updated and read, as indexes. */
    private final int[] picks;
    private final Engine engine;

    private long commandSeq = 1;
    private long position;
    /** The sum of all ranks that were read, for the comparison of the two results. */
    private long rankSum;

    LeaderboardBenchmark(final int entries)
    {
        final SplittableRandom random = new SplittableRandom(1);
        accounts = random.longs(entries, 1, ACCOUNT_ID_BOUND).toArray();
        picks = random.ints(entries, 0, entries).toArray();
        engine = new Engine(EngineSettings.DEFAULT.with(ClusterSetting.SCORES_MAX, entries));
    }

    /** Prints the results as they come, and returns them. */
    ObjectNode run(final PrintStream out)
    {
        final ObjectNode json = JsonNodeFactory.instance.objectNode().put("entries", accounts.length);
        out.printf(Locale.ROOT, "A leaderboard of %,d entries: the engine in this process, without a log, against a " +
            "pipelined Redis server.%n%-8s %12s %12s %15s%n", accounts.length, "", "updates/s", "ranks/s",
            "bytes an entry");
        print(out, "muster", runEngine(json.putObject("muster")));
        if (!RedisServer.isInstalled())
        {
            out.println("redis    not measured: redis-server is not on the PATH");
            return json;
        }
        print(out, "redis", runRedis(json.putObject("redis")));
        if (rankSum != 0)
        {
            throw new IllegalStateException("the engine and Redis have returned different ranks");
        }
        return json;
    }

    private static void print(final PrintStream out, final String name, final ObjectNode row)
    {
        out.printf(Locale.ROOT, "%-8s %,12d %,12d %15.1f%n", name, row.get("updatesPerSecond").asLong(),
            row.get("ranksPerSecond").asLong(), row.get("bytesPerEntry").asDouble());
    }

    /** Values are scattered and distinct, since Redis breaks ties in another way. */
    private static long valueOf(final int number)
    {
        return number * 0x9E37_79B9;
    }

    /** Returns operations a second. @param range runs a batch of operations from an index on. */
    private long perSecond(final IntConsumer range)
    {
        final long startNs = System.nanoTime();
        for (int from = 0; from < accounts.length; from += BATCH_COMMANDS)
        {
            range.accept(from);
        }
        return accounts.length * TimeUnit.SECONDS.toNanos(1) / (System.nanoTime() - startNs);
    }

    private IntStream batchOf(final int from)
    {
        return IntStream.range(from, Math.min(accounts.length, from + BATCH_COMMANDS));
    }

    private ObjectNode runEngine(final ObjectNode row)
    {
        startEngine();
        final ReportScoreEncoder score = new ReportScoreEncoder().wrapAndApplyHeader(command, 0, header)
            .key(0).board(BOARD).instanceId(1).tick(1).subValue(0);
        perSecond((from) -> apply(batchOf(from), (i) -> score.accountId(accounts[i]).value(valueOf(i)).limit()));
        row.put("updatesPerSecond", perSecond((from) -> apply(batchOf(from),
            (i) -> score.accountId(accounts[picks[i]]).value(valueOf(accounts.length + i)).limit())));

        final FindScoresEncoder query = new FindScoresEncoder().wrapAndApplyHeader(command, 0, header).season(0)
            .board(BOARD).afterSequence(0).entriesMax((short)1).entriesBefore((short)0).view(LeaderboardView.AROUND);
        query.accountsCount(0);
        final ScoresFoundDecoder found = new ScoresFoundDecoder();
        final MessageHeaderDecoder foundHeader = new MessageHeaderDecoder();
        row.put("ranksPerSecond", perSecond((from) -> batchOf(from).forEach((i) ->
        {
            engine.query(command, 0, query.accountId(accounts[picks[i]]).limit(), position, entry);
            rankSum += found.wrapAndApplyHeader(entry, 0, foundHeader).entries().next().rank();
        })));
        final Table scores = engine.tables().get(engine.tables().indexOf(ScoreRecordDecoder.TEMPLATE_ID));
        return row.put("bytesPerEntry", scores.bytes() / (double)accounts.length);
    }

    private void startEngine()
    {
        apply(new RaiseFeatureLevelEncoder().wrapAndApplyHeader(entry, 0, header)
            .featureLevel(FeatureLevel.NEWEST).limit());
        final RegisterNodeEncoder node = new RegisterNodeEncoder().wrapAndApplyHeader(command, 0, header)
            .capacity(1).kind(NodeKind.GAME).featureLevel(FeatureLevel.NEWEST).build(NAME);
        node.gameTypesCount(1).next().putGameType(GameTypes.bytesOf(NAME), 0).seatsMin((short)1).seatsMax((short)1);
        node.eventEndpoint("localhost:1").playEndpoint("localhost:2").playerHost("").webSocketUrl("");
        apply(IntStream.of(0), (i) -> node.limit());
        apply(IntStream.of(0), (i) -> new DefineLeaderboardEncoder().wrapAndApplyHeader(command, 0, header).key(0)
            .board(BOARD).scoreOperator(ScoreOperator.LAST).order(ScoreOrder.DESCENDING)
            .subOrder(ScoreOrder.DESCENDING).schedule("").zone("UTC").rewards("").limit());
    }

    /** Applies one batch. @param encoding writes the command with a number, and returns its length. */
    private void apply(final IntStream numbers, final IntUnaryOperator encoding)
    {
        final CommandBatchEncoder.CommandsEncoder commands = batch.wrapAndApplyHeader(entry, 0, header).incarnation(1)
            .firstCommandSeq(commandSeq).ackedEventSeq(0).nodeId(1).commandsCount(BATCH_COMMANDS);
        numbers.forEach((i) -> commands.next().putMessage(command, 0, encoding.applyAsInt(i)));
        commandSeq += commands.resetCountToIndex();
        apply(batch.limit());
    }

    private void apply(final int length)
    {
        position += length;
        final ApplyResult result = engine.apply(1, position, entry, 0, length);
        if (result.isRefused())
        {
            throw new IllegalStateException("the engine has refused an entry: " + result);
        }
    }

    private ObjectNode runRedis(final ObjectNode row)
    {
        final String[] members = LongStream.of(accounts).mapToObj(Long::toString).toArray(String[]::new);
        try (RedisServer server = new RedisServer(RedisServer.Persistence.NONE); Jedis client = server.connect())
        {
            final Pipeline pipeline = client.pipelined();
            perSecond((from) -> sync(pipeline, from, (i) -> pipeline.zadd(NAME, valueOf(i), members[i])));
            row.put("updatesPerSecond", perSecond((from) ->
                sync(pipeline, from, (i) -> pipeline.zadd(NAME, valueOf(accounts.length + i), members[picks[i]]))));
            row.put("ranksPerSecond", perSecond((from) -> sync(pipeline, from,
                (i) -> pipeline.zrevrank(NAME, members[picks[i]])).forEach((rank) -> rankSum -= rank.get() + 1)));
            return row.put("bytesPerEntry", client.memoryUsage(NAME, 0) / (double)accounts.length);
        }
    }

    private List<Response<Long>> sync(final Pipeline pipeline, final int from, final IntFunction<Response<Long>> send)
    {
        final List<Response<Long>> replies = batchOf(from).mapToObj(send).toList();
        pipeline.sync();
        return replies;
    }
}
