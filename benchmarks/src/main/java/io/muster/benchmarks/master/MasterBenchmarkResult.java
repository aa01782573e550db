package io.muster.benchmarks.master;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.benchmarks.ReplicaProcesses;

import java.io.PrintStream;
import java.util.Locale;
import java.util.TreeMap;

import static io.muster.node.text.PlainJson.JSON;

/** The result of {@code muster bench master}, as a table and as JSON. */
final class MasterBenchmarkResult
{
    private static final double RATIO_TO_EQUAL_MIN = 0.85;
    private static final double RATIO_TO_REDIS_MIN = 1;
    private static final double PROCESSOR_RATIO_TO_REDIS_MAX = 1;

    private final MasterBenchmarkSettings settings;
    Throughput commands;
    LogMessages master;
    Throughput rawEcho;
    /** Messages as long as the master's. */
    Throughput equalEcho;
    /** Null if there is no Redis server on this machine. */
    Throughput redis;
    double rawP50Us;
    double rawP99Us;
    double p50Us;
    double p99Us;
    long refused;
    boolean isSteady;

    MasterBenchmarkResult(final MasterBenchmarkSettings settings)
    {
        this.settings = settings;
    }

    private double ratio()
    {
        return commands.perSecond() / rawEcho.perSecond();
    }

    /** Both send messages of the same length, so the number of commands in each does not matter. */
    private double ratioToEqualMessages()
    {
        return master.perSecond() / equalEcho.perSecond();
    }

    /** Returns the processor time for as many bytes as a command has. */
    private double equalProcessorUs()
    {
        return equalEcho.processorUs() / master.commands();
    }

    private double ratioToRedis()
    {
        return commands.perSecond() / redis.perSecond();
    }

    /** Returns the mean of the leader and the followers, with all threads of their processes. */
    private double replicaUs()
    {
        return commands.serversUs() / ReplicaProcesses.REPLICAS;
    }

    private double processorRatioToRedis()
    {
        return replicaUs() / redis.serversUs();
    }

    void print(final PrintStream out)
    {
        out.printf(Locale.ROOT, "%n%-40s %14s %14s%n", "", "raw echo", "master");
        row(out, "commands per second", rawEcho.perSecond(), commands.perSecond());
        row(out, "messages of " + master.bytes() + " bytes per second", equalEcho.perSecond(),
            master.perSecond());
        out.printf(Locale.ROOT, "%-40s %14.2f %14.2f%n", "processor time per command, us", rawEcho.processorUs(),
            commands.processorUs());
        out.printf(Locale.ROOT, "%-40s %14.2f %14.2f%n", "the same for messages of " + master.bytes() + " bytes",
            equalProcessorUs(), commands.processorUs());
        out.printf(Locale.ROOT, "%-40s %14s %14.2f%n", "of that the leader's service thread, us", "",
            master.serviceUs());
        out.printf(Locale.ROOT, "%-40s %14.2f %14.2f%n", "of that one replica, mean of three, us",
            equalEcho.serversUs() / master.commands() / ReplicaProcesses.REPLICAS, replicaUs());
        row(out, roundTrip("p50"), rawP50Us, p50Us);
        row(out, roundTrip("p99"), rawP99Us, p99Us);
        out.printf(Locale.ROOT, "%-40s %14s %14.3f%n", "bytes allocated per command", "", master.allocatedBytes());
        out.printf(Locale.ROOT, "%-40s %14s %14.1f%n", "commands per log message", "1.0", master.commands());
        out.printf(Locale.ROOT, "%-40s %14s %14.1f%n%n", "commands per event datagram", "", 1 / master.eventBatches());

        out.printf(Locale.ROOT, "%-55s %14.2f%n", "master / raw echo of one command a message", ratio());
        target(out, "master / raw echo of equal messages", RATIO_TO_EQUAL_MIN, ratioToEqualMessages());
        if (redis == null)
        {
            out.println("Redis: NOT MEASURED: there is no redis-server on the PATH");
        }
        else
        {
            target(out, String.format(Locale.ROOT, "master / Redis pipelined (%,.0f per second)", redis.perSecond()),
                RATIO_TO_REDIS_MIN, ratioToRedis());
            out.printf(Locale.ROOT, "%-55s %14.2f   <= %.2f: %s%n",
                String.format(Locale.ROOT, "processor time of one replica / Redis (%.2f us)", redis.serversUs()),
                processorRatioToRedis(), PROCESSOR_RATIO_TO_REDIS_MAX,
                processorRatioToRedis() <= PROCESSOR_RATIO_TO_REDIS_MAX ? "yes" : "NO");
        }
        printConditions(out);
    }

    private static void row(final PrintStream out, final String label, final double raw, final double ours)
    {
        out.printf(Locale.ROOT, "%-40s %,14.0f %,14.0f%n", label, raw, ours);
    }

    private static void target(final PrintStream out, final String label, final double min, final double ratio)
    {
        out.printf(Locale.ROOT, "%-55s %14.2f   >= %.2f: %s%n", label, ratio, min, ratio >= min ? "yes" : "NO");
    }

    private void printConditions(final PrintStream out)
    {
        out.printf(Locale.ROOT,
            "%nRaw and master: three replica processes, one client thread, window %,d, MTU %,d, log synced on a%n" +
            "quorum, CRC-32C, %d processors. Raw: messages of 64 bytes.%n" +
            "Master: create, join, leave, log in and out, and a game node's replies, all witnessed. Round%n" +
            "trips: commands to which only the master replies. Bytes: the leader's service thread.%n" +
            "Redis: SET with 64 bytes, one server without replicas, appendfsync everysec.%n",
            settings.window(), settings.mtuBytes(), Runtime.getRuntime().availableProcessors());
        if (!settings.replicaSettings().isEmpty())
        {
            out.println("Settings of all replicas: " + new TreeMap<>(settings.replicaSettings()));
        }
        if (!isSteady)
        {
            out.printf(Locale.ROOT, "%nNOT STEADY: code was compiled, or a rate changed, after %d s of warm-up.%n",
                settings.warmUpSecondsMax());
        }
        if (refused > 0)
        {
            out.printf(Locale.ROOT, "%nNOT VALID: the master rejected %,d requests.%n", refused);
        }
    }

    private String roundTrip(final String percentile)
    {
        return String.format(Locale.ROOT, "%s round trip at %,d/s, us", percentile, settings.ratePerSecond());
    }

    ObjectNode json()
    {
        final ObjectNode json = JSON.createObjectNode();
        json.put("rawEchoPerSecond", Math.round(rawEcho.perSecond()));
        json.put("masterCommandsPerSecond", Math.round(commands.perSecond()));
        json.put("ratio", rounded(ratio()));
        json.put("equalMessagesPerSecond", Math.round(equalEcho.perSecond()));
        json.put("masterMessagesPerSecond", Math.round(master.perSecond()));
        json.put("messageBytes", master.bytes());
        json.put("ratioToEqualMessages", rounded(ratioToEqualMessages()));
        if (redis != null)
        {
            json.put("redisPipelinedPerSecond", Math.round(redis.perSecond()));
            json.put("ratioToRedisPipelined", rounded(ratioToRedis()));
            json.put("redisProcessorUsPerCommand", rounded(redis.serversUs()));
            json.put("replicaProcessorRatioToRedis", rounded(processorRatioToRedis()));
        }
        json.put("steady", isSteady);
        json.put("processorUsPerCommand", rounded(commands.processorUs()));
        json.put("replicaProcessorUsPerCommand", rounded(replicaUs()));
        json.put("serviceProcessorUsPerCommand", rounded(master.serviceUs()));
        json.put("rawProcessorUsPerCommand", rounded(rawEcho.processorUs()));
        json.put("equalProcessorUsPerCommand", rounded(equalProcessorUs()));
        json.put("p50Us", Math.round(p50Us));
        json.put("p99Us", Math.round(p99Us));
        json.put("bytesAllocatedPerCommand", rounded(master.allocatedBytes()));
        json.put("commandsPerBatch", Math.round(master.commands() * 10) / 10.0);
        json.put("commandsPerEventBatch", Math.round(10 / master.eventBatches()) / 10.0);
        json.put("rawP50Us", Math.round(rawP50Us));
        json.put("rawP99Us", Math.round(rawP99Us));
        json.put("roundTripRatePerSecond", settings.ratePerSecond());
        json.put("window", settings.window());
        json.put("mtuBytes", settings.mtuBytes());
        json.put("seconds", settings.seconds());
        json.put("processors", Runtime.getRuntime().availableProcessors());
        json.put("refused", refused);
        return json;
    }

    private static double rounded(final double value)
    {
        return Math.round(value * 1_000) / 1_000.0;
    }
}
