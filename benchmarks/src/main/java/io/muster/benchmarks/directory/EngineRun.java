package io.muster.benchmarks.directory;

import io.muster.benchmarks.directory.engine.DirectoryEngine;
import io.muster.benchmarks.directory.engine.EngineKind;
import io.muster.benchmarks.directory.report.EngineMeasurements;
import io.muster.operations.progress.ProgressLine;

import java.nio.file.Path;

/** The main class of a process that measures one engine: {@code EngineRun ENGINE USERS FILE}. */
final class EngineRun
{
    private static final int WARM_UP_USERS = 20_000;

    private EngineRun()
    {
    }

    public static void main(final String[] args)
    {
        ParentWatchdog.start();
        final EngineKind kind = EngineKind.of(args[0]);
        final int users = Integer.parseInt(args[1]);
        final EngineMeasurements measurements = new EngineMeasurements();
        final ProgressLine steps = new ProgressLine(kind.key());
        if (users > WARM_UP_USERS)
        {
            try (DirectoryEngine engine = kind.make())
            {
                steps.begin("warm-up");
                new EngineBenchmark(engine, WARM_UP_USERS, new EngineMeasurements(), steps).run();
            }
        }
        try (DirectoryEngine engine = kind.make())
        {
            measurements.indexes(engine.indexes());
            final EngineBenchmark course = new EngineBenchmark(engine, users, measurements, steps);
            course.run();
            if (kind == EngineKind.MUSTER)
            {
                measurements.put("bytesCounted", engine.bytesCounted());
            }
            if (kind == EngineKind.REDIS)
            {
                measurements.putUnknown("bytesAllocatedPerOperation");
            }
        }
        measurements.write(Path.of(args[2]));
    }
}
