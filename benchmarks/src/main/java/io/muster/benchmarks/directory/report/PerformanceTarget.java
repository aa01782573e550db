package io.muster.benchmarks.directory.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A performance target of the master's engine, and whether it was met.
 *
 * @param sentence a description of the target.
 * @param measured the measured value with its unit.
 * @param isMet    true if the target was met.
 */
public record PerformanceTarget(String sentence, String measured, boolean isMet)
{
    private static final String MUSTER = "muster";
    private static final String HASH_MAPS = "hashMaps";
    private static final double BYTES_PER_GIB = 1L << 30;

    /** Returns all targets for which there are measurements. */
    static List<PerformanceTarget> all(final Map<String, EngineMeasurements> engines)
    {
        final List<PerformanceTarget> targets = new ArrayList<>();
        final EngineMeasurements muster = engines.get(MUSTER);
        if (muster == null || muster.missing() != null)
        {
            return targets;
        }
        atMost(targets, muster, "bytesAllocatedPerOperation", "bytes allocated per operation", 0);
        atMost(targets, muster, "bytesPerUser", "bytes per user, all indexes included", 200);
        fasterThanOthers(targets, engines, "lookupNs", "lookup");
        fasterThanOthers(targets, engines, "conjunctionNs", "conjunction");
        fasterThanOthers(targets, only(HASH_MAPS, engines), "nameLookupNs", "name lookup");
        fasterThanOthers(targets, only(HASH_MAPS, engines), "groupVisitNsPerMember", "group visit");
        atMost(targets, muster, "restoreSecondsFor10M", "seconds to restore 10 million users", 10);
        atMost(targets, muster, "snapshotPauseMsFor10M", "ms wait of a change in a snapshot of 10 million", 100);
        atMost(targets, muster, "gibibytesFor10M", "GiB for 10 million users", 3);
        atMost(targets, muster, "worstCommandMs", "ms for the worst single command, the shortest of three times", 5);
        return targets;
    }

    /** Returns the measurements of Muster, and of one other engine if it has run. */
    private static Map<String, EngineMeasurements> only(
        final String other, final Map<String, EngineMeasurements> engines)
    {
        final Map<String, EngineMeasurements> two = new HashMap<>(engines);
        two.keySet().retainAll(List.of(MUSTER, other));
        return two;
    }

    private static void atMost(
        final List<PerformanceTarget> targets, final EngineMeasurements muster, final String key, final String label,
            final double max)
    {
        final double value = muster.get(key);
        if (!Double.isNaN(value))
        {
            targets.add(new PerformanceTarget(String.format(Locale.ROOT, "<= %.0f %s", max, label), number(value),
                value <= max));
        }
    }

    private static void fasterThanOthers(
        final List<PerformanceTarget> targets,
        final Map<String, EngineMeasurements> engines,
        final String key,
        final String label)
    {
        final double muster = engines.get(MUSTER).get(key);
        engines.forEach((name, other) ->
        {
            if (!name.equals(MUSTER) && !Double.isNaN(other.get(key)))
            {
                final double ratio = other.get(key) / muster;
                targets.add(new PerformanceTarget(
                    label + " faster than " + name, String.format(Locale.ROOT, "%.1f x", ratio), ratio >= 1));
            }
        });
    }

    /** Formats a number with three significant digits. */
    static String number(final double value)
    {
        if (Double.isNaN(value))
        {
            return "-";
        }
        if (value == 0)
        {
            return "0";
        }
        return value < 10 ? String.format(Locale.ROOT, "%.2f", value) : value < 100 ?
            String.format(Locale.ROOT, "%.1f", value) : String.format(Locale.ROOT, "%,.0f", value);
    }

    /** Converts bytes to gibibytes. */
    public static double gibibytes(final double bytes)
    {
        return bytes / BYTES_PER_GIB;
    }
}
