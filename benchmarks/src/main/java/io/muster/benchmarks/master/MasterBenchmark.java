package io.muster.benchmarks.master;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.management.OperatingSystemMXBean;
import io.muster.benchmarks.ClusterLoad;
import io.muster.benchmarks.EchoLoad;
import io.muster.benchmarks.EchoNode;
import io.muster.benchmarks.Load;
import io.muster.benchmarks.LoadClient;
import io.muster.benchmarks.LoadDriver;
import io.muster.benchmarks.MasterLoad;
import io.muster.benchmarks.ReplicaProcesses;
import io.muster.benchmarks.redis.RedisLoad;
import io.muster.benchmarks.redis.RedisServer;
import io.muster.master.MasterNode;
import io.muster.node.ProgressDeadline;
import io.muster.node.error.ErrorCode;
import org.HdrHistogram.Histogram;

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/** Measures the master, raw Aeron Cluster and Redis in sequence. */
final class MasterBenchmark
{
    private static final long STATUS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int ROUND_TRIP_ATTEMPTS = 5;
    private static final int RATE_WARM_UP_SECONDS = 3;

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
        network = Map.of("node.mtu", Integer.toString(settings.mtuBytes()), "node.idleMax", "100us");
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
        measureRedis();
        result.isSteady = driver.isSteady();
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
            driver.warmUp(load);

            final JsonNode before = leaderStatus(load, replicas);
            final long beforeNs = System.nanoTime();
            result.commands = measure(load, replicas::processorNs);
            final JsonNode after = leaderStatus(load, replicas);
            result.master = LogMessages.between(before, after, System.nanoTime() - beforeNs, settings.mtuBytes());

            measureRoundTrip(load);
            result.p50Us = micros(50);
            result.p99Us = micros(99);
            result.refused = load.refused();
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
                driver.warmUp(load);
                result.rawEcho = measure(load, replicas::processorNs);
                measureRoundTrip(load);
                result.rawP50Us = micros(50);
                result.rawP99Us = micros(99);
            }
            driver.begin("raw Aeron Cluster, messages of " + result.master.bytes() + " bytes");
            final int window = (int)Math.ceil(settings.window() / result.master.commands());
            try (EchoLoad load = new EchoLoad(
                client, replicas.ingressEndpoints(), result.master.bytes(), window, roundTripNs))
            {
                driver.warmUp(load);
                result.equalEcho = measure(load, replicas::processorNs);
            }
        }
    }

    private void measureRedis()
    {
        if (!RedisServer.isInstalled())
        {
            return;
        }
        driver.begin("Redis");
        try (RedisServer server = new RedisServer(RedisServer.Persistence.EVERY_SECOND);
            RedisLoad load = new RedisLoad(server, settings.window()))
        {
            driver.warmUp(load);
            result.redis = measure(load, server::processorNs);
        }
    }

    /** @param serversNs returns the processor time of the servers. */
    private Throughput measure(final Load load, final LongSupplier serversNs)
    {
        final long repliesBefore = load.commands();
        final long clientBeforeNs = clientNs();
        final long serversBeforeNs = serversNs.getAsLong();
        final double perSecond = driver.measure(load, settings.seconds());
        final long replies = Math.max(1, load.commands() - repliesBefore);
        final double serversUs = (serversNs.getAsLong() - serversBeforeNs) / 1e3 / replies;
        return new Throughput(perSecond, serversUs + (clientNs() - clientBeforeNs) / 1e3 / replies, serversUs);
    }

    private static long clientNs()
    {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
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
