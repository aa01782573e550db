package io.muster.benchmarks.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.HdrHistogram.Histogram;

import java.io.PrintStream;
import java.util.Locale;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The result of {@code muster bench store}, as a table and as JSON.
 *
 * @param postgresql null if it is not installed.
 */
record StoreBenchReport(
    WriteBenchmark.Comparison sqlite, WriteBenchmark.Comparison postgresql, WorldBenchmark.WorldResult world)
{
    private static final double RATIO_MIN = 2;
    private static final double ADDED_MS_MAX = 20;
    private static final long RESIDENT_BYTES_MAX = 512L << 20;
    private static final int TARGET_ACCOUNTS = 1_000_000;
    private static final String SKIPPED = "PostgreSQL is skipped, because it is not installed.";

    void print(final PrintStream out)
    {
        out.printf(Locale.ROOT, "%nWrites of %d owners in flight. Each stores %d bytes and grants a coin.%n%n",
            WriteLoad.OWNERS, WriteBenchmark.DOCUMENT_BYTES);
        out.printf(Locale.ROOT, "%-26s %10s %10s %10s%n", "", "a second", "p50, ms", "p99, ms");
        print(out, "SQLite", sqlite);
        if (postgresql == null)
        {
            out.println(SKIPPED);
        }
        else
        {
            print(out, "PostgreSQL", postgresql);
        }
        out.println("Couchbase is not measured: the speed of its mock says nothing about a server.");

        out.printf(Locale.ROOT, "%nOne world node on SQLite with %,d accounts, after %,d logins with reads:%n%n",
            world.accounts(), world.logins());
        out.printf(Locale.ROOT, "%-26s %10s %10s %10s%n", "", "joins", "p50, ms", "p99, ms");
        row(out, "game without store", world.plainJoinNs().getTotalCount(), world.plainJoinNs());
        row(out, "game that loads 64 KiB", world.loadingJoinNs().getTotalCount(), world.loadingJoinNs());
        out.printf(Locale.ROOT, "%-26s %32.1f   target <= %.0f: %s%n", "added by the load", addedMs(), ADDED_MS_MAX,
            verdict(addedMs() <= ADDED_MS_MAX));
        out.printf(Locale.ROOT, "%-26s %32d   target <= %d: %s%n", "peak resident memory, MiB",
            world.residentBytes() >> 20, RESIDENT_BYTES_MAX >> 20, memoryVerdict());
        if (world.failures() > 0)
        {
            out.printf(Locale.ROOT, "%nNOT VALID: %,d logins, reads or joins failed. The first: %s%n",
                world.failures(), world.firstFailure());
        }
    }

    private static void print(final PrintStream out, final String name, final WriteBenchmark.Comparison loads)
    {
        row(out, name + ", store", loads.store().writesPerSecond(), loads.store().latencyNs());
        row(out, name + ", plain JDBC", loads.plain().writesPerSecond(), loads.plain().latencyNs());
        out.printf(Locale.ROOT, "%-26s %10.2f %21s   target >= %.0f: %s%n", name + ", ratio", loads.ratio(), "",
            RATIO_MIN, verdict(loads.ratio() >= RATIO_MIN));
    }

    private static void row(final PrintStream out, final String label, final double count, final Histogram ns)
    {
        out.printf(Locale.ROOT, "%-26s %,10.0f %10.1f %10.1f%n", label, count, ms(ns, 50), ms(ns, 99));
    }

    private static String verdict(final boolean isMet)
    {
        return isMet ? "met" : "MISSED";
    }

    private String memoryVerdict()
    {
        return world.residentBytes() == 0 ? "not measured on this system" : world.accounts() < TARGET_ACCOUNTS ?
            "needs a million accounts" : verdict(world.residentBytes() <= RESIDENT_BYTES_MAX);
    }

    private double addedMs()
    {
        return rounded(ms(world.loadingJoinNs(), 99) - ms(world.plainJoinNs(), 99));
    }

    ObjectNode json()
    {
        final ObjectNode json = JSON.createObjectNode();
        put(json.putObject("sqlite"), sqlite);
        if (postgresql == null)
        {
            json.put("note", SKIPPED);
        }
        else
        {
            put(json.putObject("postgresql"), postgresql);
        }
        json.putObject("join")
            .put("loadedBytes", JoinGame.LOADED_BYTES).put("addedP99Ms", addedMs()).put("addedP99MsMax", ADDED_MS_MAX)
            .put("joins", world.loadingJoinNs().getTotalCount())
            .put("p50Ms", ms(world.loadingJoinNs(), 50)).put("p99Ms", ms(world.loadingJoinNs(), 99))
            .put("plainJoins", world.plainJoinNs().getTotalCount())
            .put("plainP50Ms", ms(world.plainJoinNs(), 50)).put("plainP99Ms", ms(world.plainJoinNs(), 99));
        json.putObject("worldNode")
            .put("accounts", world.accounts()).put("logins", world.logins())
            .put("residentBytes", world.residentBytes()).put("residentBytesMax", RESIDENT_BYTES_MAX);
        return json.put("owners", WriteLoad.OWNERS).put("failures", world.failures())
            .put("processors", Runtime.getRuntime().availableProcessors());
    }

    private static void put(final ObjectNode json, final WriteBenchmark.Comparison loads)
    {
        json.put("writesPerSecond", Math.round(loads.store().writesPerSecond()))
            .put("plainWritesPerSecond", Math.round(loads.plain().writesPerSecond()))
            .put("ratio", rounded(loads.ratio())).put("ratioMin", RATIO_MIN)
            .put("p50Ms", ms(loads.store().latencyNs(), 50)).put("p99Ms", ms(loads.store().latencyNs(), 99))
            .put("plainP50Ms", ms(loads.plain().latencyNs(), 50)).put("plainP99Ms", ms(loads.plain().latencyNs(), 99));
    }

    private static double ms(final Histogram ns, final double percentile)
    {
        return rounded(ns.getValueAtPercentile(percentile) / 1e6);
    }

    private static double rounded(final double value)
    {
        return Math.round(value * 100) / 100.0;
    }
}
