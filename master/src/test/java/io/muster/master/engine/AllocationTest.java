package io.muster.master.engine;

import com.sun.management.ThreadMXBean;
import io.muster.codecs.ClusterSetting;
import io.muster.master.engine.workload.SyntheticLog;
import io.muster.master.engine.workload.SyntheticLogWriter;
import io.muster.master.engine.settings.EngineSettings;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class AllocationTest
{
    /** So few instances that all of them were in use before the measurement. */
    private static final EngineSettings SETTINGS = EngineSettings.DEFAULT
        .with(ClusterSetting.NODES_MAX, 8)
        .with(ClusterSetting.USERS_MAX, 1_000)
        .with(ClusterSetting.INSTANCES_MAX, 150)
        .with(ClusterSetting.CREATE_INTERVAL_MS, 0);

    @Test
    void shouldAllocateNothingOnceItHasGrown()
    {
        final SyntheticLog script = new SyntheticLog(64 * 1024 * 1024);
        final Engine first = new Engine(SETTINGS);
        new SyntheticLogWriter(first, script, 1_000, 3).write(300_000);
        script.apply(new Engine(SETTINGS), 0, script.entries()); // Warms up the compiler.

        final Engine engine = new Engine(SETTINGS);
        final int part = script.entries() / 6;
        script.apply(engine, 0, 3 * part);
        long leastBytes = Long.MAX_VALUE;
        for (int i = 3; i < 6; i++)
        {
            // In one of the parts the JVM may still link a call on this thread.
            final int from = i * part;
            leastBytes = Math.min(leastBytes, bytesAllocatedBy(() -> script.apply(engine, from, from + part)));
        }
        script.apply(engine, 6 * part, script.entries());

        assertEquals(first.digest(), engine.digest());
        assertTrue(leastBytes < 1_000, leastBytes + " bytes");
    }

    private static long bytesAllocatedBy(final Runnable work)
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final long before = threads.getCurrentThreadAllocatedBytes();
        work.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
