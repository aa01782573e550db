package io.muster.benchmarks.directory;

import io.muster.benchmarks.directory.engine.EngineKind;
import io.muster.benchmarks.directory.report.PerformanceTarget;
import io.muster.benchmarks.directory.report.DirectoryReport;
import io.muster.benchmarks.directory.report.GrowthPlot;
import io.muster.benchmarks.directory.report.EngineMeasurements;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Measures the master's directory engine and its competitors in sequence, and combines the results. */
final class DirectoryBenchmark
{
    private static final int TEN_MILLION = 10_000_000;

    private final DirectorySettings settings;
    private final Map<String, EngineMeasurements> engines = new LinkedHashMap<>();

    DirectoryBenchmark(final DirectorySettings settings)
    {
        this.settings = settings;
    }

    /** Runs all measurements. */
    DirectoryReport run() throws IOException
    {
        MemoryRequirement.check(settings);
        for (final EngineKind kind : settings.engines())
        {
            engines.put(kind.key(), measure(kind));
        }
        if (engines.containsKey(EngineKind.MUSTER.key()))
        {
            measureMuster(engines.get(EngineKind.MUSTER.key()));
        }
        requireEqualResults(engines);
        return new DirectoryReport(settings.users(), engines);
    }

    private EngineMeasurements measure(final EngineKind kind)
    {
        if (!kind.isInstalled())
        {
            return EngineMeasurements.missing(
                "there is no redis-server on the PATH; Debian has it as the package redis-server");
        }
        return BenchmarkProcess.run(EngineRun.class, MemoryRequirement.heapBytes(kind, settings.users()),
            MemoryRequirement.directBytes(kind, settings.users()), kind.key(), Integer.toString(settings.users()));
    }

    /** Runs the additional measurements of the master's engine. */
    private void measureMuster(final EngineMeasurements muster) throws IOException
    {
        final EngineMeasurements snapshot = run(SnapshotRun.class, settings.users());
        for (final String key : List.of("snapshotMBPerSecond", "snapshotPauseMs", "restoreMBPerSecond",
            "restoreSeconds", "bytesPerMasterUser"))
        {
            muster.put(key, snapshot.get(key));
        }
        final EngineMeasurements growth = run(GrowthRun.class, settings.isTenMillion() ? TEN_MILLION :
            settings.users());
        muster.putAll(growth);
        if (settings.isTenMillion())
        {
            muster.put("gibibytesFor10M", PerformanceTarget.gibibytes(growth.get("bytesAtTheEnd")));
            final EngineMeasurements large = run(SnapshotRun.class, TEN_MILLION);
            muster.put("restoreSecondsFor10M", large.get("restoreSeconds"));
            muster.put("snapshotPauseMsFor10M", large.get("snapshotPauseMs"));
            muster.put("bytesPerMasterUserFor10M", large.get("bytesPerMasterUser"));
        }
        if (settings.plot() != null)
        {
            GrowthPlot.write(settings.plot(), growth);
        }
    }

    private static EngineMeasurements run(final Class<?> mainClass, final int users)
    {
        return BenchmarkProcess.run(mainClass, MemoryRequirement.heapBytes(EngineKind.MUSTER, users),
            MemoryRequirement.directBytes(EngineKind.MUSTER, users), Integer.toString(users));
    }

    /** Requires equal results; otherwise the engines did not do the same work. */
    static void requireEqualResults(final Map<String, EngineMeasurements> engines)
    {
        engines.forEach((name, measurements) -> engines.forEach((otherName, other) ->
        {
            final List<String> queries = measurements.differences(other);
            if (!queries.isEmpty())
            {
                throw ErrorCode.QUERY_RESULTS_DIFFER.exception(
                    name + " and " + otherName + " gave different results for: " + String.join(", ", queries));
            }
        }));
    }
}
