package io.muster.benchmarks.master;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.benchmarks.ClusterLoad;
import io.muster.benchmarks.EchoLoad;
import io.muster.benchmarks.EchoNode;
import io.muster.benchmarks.LoadClient;
import io.muster.benchmarks.LoadDriver;
import io.muster.benchmarks.MasterLoad;
import io.muster.benchmarks.ReplicaProcesses;
import io.muster.benchmarks.redis.RedisLoad;
import io.muster.benchmarks.redis.RedisServer;
import io.muster.master.MasterNode;
import io.muster.node.ProgressDeadline;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.NodeSettings;
import org.HdrHistogram.Histogram;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Measures the master in turns with Redis, and then raw Aeron Cluster. */
final class MasterBenchmark
{
    private static final long STATUS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int ROUND_TRIP_ATTEMPTS = 5;
    private static final int RATE_WARM_UP_SECONDS = 3;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long QUIET_COMPILER_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int QUIET_TURNS = 5;

    private final MasterBenchmarkSettings settings;
    private final Map<String, String> network;
    private final Map<String, String> replicaSettings;
    private final Histogram roundTripNs = new Histogram(TimeUnit.MINUTES.toNanos(1), 3);
    private final MasterBenchmarkResult result;
    private LoadDriver driver;

    MasterBenchmark(final MasterBenchmarkSettings settings)
    {
        this.settings = settings;
        result = new MasterBenchmarkResult(settings);
        network = new HashMap<>(Map.of("node.mtu", Integer.toString(settings.mtuBytes()), "node.idleMax", "100us"));
        network.compute(NodeSettings.CLUSTER_KEY_FILE, (name, none) -> settings.replicaSettings().get(name));
        replicaSettings = new HashMap<>();
        replicaSettings.put("node.mtu", Integer.toString(settings.mtuBytes()));
        // The benchmark saturates the machine, which may delay a leader's heartbeats.
        replicaSettings.put("master.leaderTimeout", "5s");
        replicaSettings.put("master.canvassTimeout", "10s");
        replicaSettings.putAll(MasterLoad.REPLICA_SETTINGS);
        replicaSettings.putAll(settings.replicaSettings());
    }

    /** Measures the master first, because the size of its messages is the size of the second echo. */
    MasterBenchmarkResult run()
    {
        try (LoadClient client = new LoadClient(network))
        {
            driver = new LoadDriver(client.idleStrategy(), settings.warmUpSecondsMax());
            measureMaster(client);
            measureEcho(client);
        }
        result.isSteady &= driver.isSteady();
        driver.end();
        return result;
    }

    private void measureMaster(final LoadClient client)
    {
        driver.begin("master");
        try (ReplicaProcesses replicas = new ReplicaProcesses(MasterNode.class, replicaSettings);
            MasterLoad load = new MasterLoad(
                client, network, replicas.members(), settings.window(), roundTripNs))
        {
            awaitReady(load, replicas);
            result.isSteady = awaitCompilers(load, replicas);
            final JsonNode before = leaderStatus(load, replicas);
            measureInTurns(load, replicas);
            final JsonNode after = leaderStatus(load, replicas);
            result.master = LogMessages.between(before, after, result.commands.perSecond(), settings.mtuBytes());

            measureRoundTrip(load);
            result.p50Us = micros(50);
            result.p99Us = micros(99);
            result.refused = load.refused();
        }
    }

    /**
     * Runs the load until it leaves the compilers of the replicas no more work. The rate cannot show that: under full
     * load they get so little of the processors that it rises by a few percent at a time, for minutes. So the load
     * pauses while they are busy.
     *
     * @return false if the time of the warm-up has ended before.
     */
    private boolean awaitCompilers(final MasterLoad load, final ReplicaProcesses replicas)
    {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(settings.warmUpSecondsMax());
        int quietTurns = 0;
        while (quietTurns < QUIET_TURNS && System.nanoTime() - endNs < 0)
        {
            long compilerNs = replicas.compilerNs();
            driver.run(load, 1);
            quietTurns++;
            while (replicas.compilerNs() - compilerNs > QUIET_COMPILER_NS && System.nanoTime() - endNs < 0)
            {
                quietTurns = 0;
                compilerNs = replicas.compilerNs();
                pause(load);
            }
        }
        return quietTurns == QUIET_TURNS;
    }

    /** The speed of a shared machine changes within seconds, and short turns give both servers the same speeds. */
    private void measureInTurns(final MasterLoad load, final ReplicaProcesses replicas)
    {
        final MeasuredLoad master = new MeasuredLoad(load, replicas::processorNs);
        if (RedisServer.isInstalled())
        {
            driver.begin("master and Redis in turns");
            try (RedisServer server = new RedisServer(RedisServer.Persistence.EVERY_SECOND);
                RedisLoad redisLoad = new RedisLoad(server, settings.window()))
            {
                final MeasuredLoad redis = new MeasuredLoad(redisLoad, server::processorNs);
                driver.run(redisLoad, 1);
                for (int turn = 0; turn < settings.seconds(); turn++)
                {
                    master.run(driver, 1);
                    pause(load);
                    result.redis = redis.run(driver, 1).throughput();
                }
            }
            driver.begin("master");
        }
        else
        {
            master.run(driver, settings.seconds());
        }
        result.commands = master.throughput();
    }

    private static void pause(final MasterLoad load)
    {
        for (final long startNs = System.nanoTime(); System.nanoTime() - startNs < PAUSE_NS;)
        {
            LockSupport.parkNanos(load.pollLinks(System.nanoTime()) > 0 ? 0 : TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    /** One cluster returns both kinds of messages: single commands, and messages as long as those of the master. */
    private void measureEcho(final LoadClient client)
    {
        driver.begin("raw Aeron Cluster");
        try (ReplicaProcesses replicas = new ReplicaProcesses(EchoNode.class, replicaSettings))
        {
            awaitLeader(replicas);
            try (EchoLoad load = new EchoLoad(client, replicas.ingressEndpoints(), settings.window(), roundTripNs))
            {
                result.rawEcho = measure(load, replicas);
                measureRoundTrip(load);
                result.rawP50Us = micros(50);
                result.rawP99Us = micros(99);
            }
            driver.begin("raw Aeron Cluster, messages of " + result.master.bytes() + " bytes");
            final int window = (int)Math.ceil(settings.window() / result.master.commands());
            try (EchoLoad load = new EchoLoad(
                client, replicas.ingressEndpoints(), result.master.bytes(), window, roundTripNs))
            {
                result.equalEcho = measure(load, replicas);
            }
        }
    }

    private Throughput measure(final EchoLoad load, final ReplicaProcesses replicas)
    {
        driver.warmUp(load);
        return new MeasuredLoad(load, replicas::processorNs).run(driver, settings.seconds()).throughput();
    }

    private void measureRoundTrip(final ClusterLoad load)
    {
        load.setRate(settings.ratePerSecond(), System.nanoTime());
        driver.measure(load, Math.min(RATE_WARM_UP_SECONDS, settings.seconds()));
        roundTripNs.reset();
        // A slow master may still be working on creates and joins of the full load, whose replies are not timed.
        for (int attempt = 0; roundTripNs.getTotalCount() == 0; attempt++)
        {
            if (attempt == ROUND_TRIP_ATTEMPTS)
            {
                throw ErrorCode.CLUSTER_INCOMPLETE.exception("no timed command received a reply");
            }
            driver.measure(load, settings.seconds());
        }
    }

    private double micros(final double percentile)
    {
        return roundTripNs.getValueAtPercentile(percentile) / 1_000.0;
    }

    private void awaitReady(final ClusterLoad load, final ReplicaProcesses replicas)
    {
        final ProgressDeadline deadline = replicas.readyDeadline();
        driver.runWhile(load, () ->
        {
            requireProgress(replicas, deadline);
            return !load.isReady();
        });
    }

    private static void awaitLeader(final ReplicaProcesses replicas)
    {
        final ProgressDeadline deadline = replicas.readyDeadline();
        while (replicas.leaderId() < 0)
        {
            requireProgress(replicas, deadline);
            LockSupport.parkNanos(STATUS_INTERVAL_NS);
        }
    }

    private static void requireProgress(final ReplicaProcesses replicas, final ProgressDeadline deadline)
    {
        replicas.requireAlive();
        if (deadline.hasPassed())
        {
            throw ErrorCode.CLUSTER_INCOMPLETE.exception("the replicas were not ready in time");
        }
    }

    /** Reads the leader's status page, which is updated a few times a second: so it waits for an update first. */
    private JsonNode leaderStatus(final ClusterLoad load, final ReplicaProcesses replicas)
    {
        final ProgressDeadline deadline = replicas.readyDeadline();
        JsonNode status = null;
        while (status == null)
        {
            requireProgress(replicas, deadline);
            final long settledNs = System.nanoTime() + STATUS_INTERVAL_NS;
            driver.runWhile(load, () -> System.nanoTime() - settledNs < 0);
            status = replicas.leaderStatus();
        }
        return status;
    }
}
