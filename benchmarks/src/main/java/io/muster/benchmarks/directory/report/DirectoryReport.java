package io.muster.benchmarks.directory.report;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;

import java.io.PrintStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The results of all engines side by side, as a table and as JSON. */
public final class DirectoryReport
{
    private static final String MUSTER = "muster";
    private static final int DIGITS = 5;
    private static final Map<String, String> ROWS = new LinkedHashMap<>();

    static
    {
        ROWS.put("bytesPerUser", "bytes per user");
        ROWS.put("insertPerSecond", "inserts per second");
        ROWS.put("updatePerSecond", "updates per second");
        ROWS.put("removePerSecond", "removals per second");
        ROWS.put("lookupNs", "lookup by id, ns");
        ROWS.put("nameLookupNs", "lookup by name, ns");
        ROWS.put("groupVisitNsPerMember", "group visit, ns per member");
        ROWS.put("rangeOf50Ns", "50 from a rating on, ns");
        ROWS.put("conjunctionNs", "three-way conjunction, ns");
        ROWS.put("bytesAllocatedPerOperation", "bytes allocated per operation");
    }

    private static final Map<String, String> MUSTER_ROWS = new LinkedHashMap<>();

    static
    {
        MUSTER_ROWS.put("snapshotMBPerSecond", "snapshot, MB/s");
        MUSTER_ROWS.put("snapshotPauseMs", "longest wait of a change in a snapshot, ms");
        MUSTER_ROWS.put("restoreMBPerSecond", "restore, MB/s");
        MUSTER_ROWS.put("restoreSeconds", "restore, s");
        MUSTER_ROWS.put("bytesPerMasterUser", "bytes per user of the master's own directory");
        MUSTER_ROWS.put("snapshotPauseMsFor10M", "the same with 10 million users, ms");
        MUSTER_ROWS.put("restoreSecondsFor10M", "restore of 10 million users, s");
        MUSTER_ROWS.put("gibibytesFor10M", "10 million users, GiB");
        MUSTER_ROWS.put("worstCommandMs", "worst single command, shortest of 3 times, ms");
        MUSTER_ROWS.put("worstCommandAtWorstMs", "worst single command, longest of 3 times, ms");
        MUSTER_ROWS.put("worstOfNothingMs", "longest pause of the machine meanwhile, ms");
    }

    private final int users;
    private final Map<String, EngineMeasurements> engines;

    /** @param engines by key, in the order of the columns. */
    public DirectoryReport(final int users, final Map<String, EngineMeasurements> engines)
    {
        this.users = users;
        this.engines = engines;
    }

    /** Prints the table, and the targets below it. */
    public void print(final PrintStream out)
    {
        out.printf(Locale.ROOT, "%n%n%,-31d", users);
        engines.keySet().forEach((name) -> out.printf(Locale.ROOT, "%20s", name));
        out.println();
        ROWS.forEach((key, label) -> printRow(out, key, label));
        final EngineMeasurements muster = engines.get(MUSTER);
        if (muster != null)
        {
            out.println();
            MUSTER_ROWS.forEach((key, label) ->
            {
                if (!Double.isNaN(muster.get(key)))
                {
                    out.printf(Locale.ROOT, "%-46s %12s%n", label, PerformanceTarget.number(muster.get(key)));
                }
            });
        }
        printBars(out);
        printNotes(out);
    }

    private void printRow(final PrintStream out, final String key, final String label)
    {
        out.printf(Locale.ROOT, "%-31s", label);
        final double muster = engines.containsKey(MUSTER) ? engines.get(MUSTER).get(key) : Double.NaN;
        engines.forEach((name, measurements) ->
        {
            final double value = measurements.get(key);
            final boolean hasRatio =
                !name.equals(MUSTER) && !Double.isNaN(value) && !Double.isNaN(muster) && muster != 0;
            final String ratio = hasRatio ? String.format(Locale.ROOT, " (%s x)",
                PerformanceTarget.number(value / muster)) : "";
            out.printf(Locale.ROOT, "%20s", PerformanceTarget.number(value) + ratio);
        });
        out.println();
    }

    private void printBars(final PrintStream out)
    {
        final List<PerformanceTarget> targets = PerformanceTarget.all(engines);
        if (!targets.isEmpty())
        {
            out.println();
            targets.forEach((target) -> out.printf(
                Locale.ROOT, "%-58s %12s  %s%n",
                target.sentence(), target.measured(), target.isMet() ? "ok" : "MISSED"));
        }
    }

    private void printNotes(final PrintStream out)
    {
        out.printf(Locale.ROOT, """

            In brackets: the value as a multiple of muster's. All engines gave the same results for all queries, before
            and after the updates. Each ran in its own process with one thread, on %d processors.
            Range: the first 50 by rating, then id, from a rating on. Conjunction: node = n, state = s, rating from a to
            b; the first 20 by rating, then id. Redis is used over loopback, with one round trip per query, and its
            changes are pipelined by 500. Indexes:
            """, Runtime.getRuntime().availableProcessors());
        engines.forEach((name, measurements) -> out.printf(Locale.ROOT, "  %-9s %s%n", name,
            measurements.missing() == null ?
            measurements.indexes() : "NOT MEASURED: " + measurements.missing()));
    }

    /** Returns the results of each engine, the properties of the run, and the targets. */
    public ObjectNode json()
    {
        final ObjectMapper mapper = new ObjectMapper();
        final ObjectNode root = mapper.createObjectNode();
        engines.forEach((name, measurements) -> root.set(name, jsonOf(measurements, mapper)));
        root.putObject("run")
            .put("users", users)
            .put("processors", Runtime.getRuntime().availableProcessors())
            .put("java", System.getProperty("java.version"));
        final ObjectNode targets = root.putObject("bars");
        PerformanceTarget.all(engines).forEach((target) ->
            targets.put(target.sentence(), (target.isMet() ? "ok: " : "missed: ") + target.measured()));
        return root;
    }

    private static ObjectNode jsonOf(final EngineMeasurements measurements, final ObjectMapper mapper)
    {
        final ObjectNode json = mapper.createObjectNode();
        if (measurements.missing() != null)
        {
            return json.put("missing", measurements.missing());
        }
        measurements.all().properties().forEach((field) ->
        {
            if (field.getValue().isNull())
            {
                json.putNull(field.getKey());
            }
            else
            {
                json.put(field.getKey(), rounded(field.getValue().asDouble()));
            }
        });
        return json.put("indexes", measurements.indexes()).put("answers",
            Long.toHexString(measurements.resultsChecksum()));
    }

    private static double rounded(final double value)
    {
        return value == 0 ? 0 :
            new BigDecimal(value).round(new MathContext(DIGITS)).doubleValue();
    }
}
