package io.muster.benchmarks.calls;

import com.fasterxml.jackson.databind.node.ObjectNode;

import java.io.PrintStream;
import java.util.Locale;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The result of {@code muster bench store --calls}, as a table and as JSON.
 *
 * @param postgres null if PostgreSQL is not installed.
 */
public record CallReport(
    SendTimes sends, LargeAccountCalls large, PostgresCalls postgres,
    CallLoad muster, CallLoad plain, CallLoad lone, CallLoad plainLone, CallLoad shared, long timers, Idle before,
    Idle after)
{
    /** A server without players. @param heapBytes after a full collection. */
    record Idle(long heapBytes, double cores)
    {
    }

    public void print(final PrintStream out)
    {
        out.printf(Locale.ROOT, "%nPurchases on SQLite. Each reads a document, spends, grants and saves.%n%n");
        out.printf(Locale.ROOT, "%-30s %10s %10s %10s%n", "", "a second", "p50, ms", "p99, ms");
        row(out, CallBenchmark.PLAYERS + " players, muster serve", muster);
        row(out, CallBenchmark.PLAYERS + " players, plain handler", plain);
        row(out, "ratio", muster.ratioTo(plain));
        row(out, CallBenchmark.PLAYERS + " players, one shared owner", shared);
        row(out, "ratio to private purchases", shared.ratioTo(muster));
        row(out, "1 player, muster serve", lone);
        row(out, "1 player, plain handler", plainLone);
        row(out, "added, in times of the plain", addedRatio());

        out.printf(Locale.ROOT, "%n%-30s %10s %10s%n", "The idle server", "heap, MiB", "cores");
        row(out, "without timers", before);
        row(out, String.format(Locale.ROOT, "with %,d timers", timers), after);
        large.print(out);
        sends.print(out);
        if (postgres == null)
        {
            out.printf(Locale.ROOT, "%nPostgreSQL is not installed, so it is not measured.%n");
        }
        else
        {
            postgres.print(out);
        }
    }

    static void row(final PrintStream out, final String label, final CallLoad load)
    {
        out.printf(Locale.ROOT, "%-30s %,10.0f %10.2f %10.2f%n", label, load.perSecond(), load.ms(50), load.ms(99));
    }

    private static void row(final PrintStream out, final String label, final Idle idle)
    {
        out.printf(Locale.ROOT, "%-30s %10.1f %10.3f%n", label, idle.heapBytes / (double)(1 << 20), idle.cores);
    }

    static void row(final PrintStream out, final String label, final double figure)
    {
        out.printf(Locale.ROOT, "%-30s %10.2f%n", label, figure);
    }

    private double addedRatio()
    {
        return Math.round(100 * addedMs() / plainLone.ms(50)) / 100.0;
    }

    private double addedMs()
    {
        return Math.round(100 * (lone.ms(50) - plainLone.ms(50))) / 100.0;
    }

    public ObjectNode json()
    {
        final ObjectNode json = JSON.createObjectNode();
        json.putObject("calls").put("players", CallBenchmark.PLAYERS)
            .put("perSecond", Math.round(muster.perSecond())).put("plainPerSecond", Math.round(plain.perSecond()))
            .put("ratio", muster.ratioTo(plain))
            .put("sharedPerSecond", Math.round(shared.perSecond())).put("sharedP99Ms", shared.ms(99))
            .put("sharedRatio", shared.ratioTo(muster))
            .put("p50Ms", muster.ms(50)).put("p99Ms", muster.ms(99))
            .put("plainP50Ms", plain.ms(50)).put("plainP99Ms", plain.ms(99))
            .put("loneMs", lone.ms(50)).put("plainLoneMs", plainLone.ms(50))
            .put("addedMs", addedMs()).put("addedRatio", addedRatio());
        large.writeTo(json.putObject("largeAccount"));
        sends.writeTo(json.putObject("sends"));
        if (postgres != null)
        {
            postgres.writeTo(json.putObject("postgresql").put("sqliteLoneMs", lone.ms(50)));
        }
        json.putObject("timers").put("count", timers)
            .put("heapBytes", after.heapBytes).put("heapBytesWithout", before.heapBytes)
            .put("idleCores", after.cores).put("idleCoresWithout", before.cores);
        return json.put("processors", Runtime.getRuntime().availableProcessors());
    }
}
