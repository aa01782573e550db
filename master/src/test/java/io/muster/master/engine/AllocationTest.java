package io.muster.master.engine;

import com.sun.management.ThreadMXBean;
import io.muster.codecs.BooleanType;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.workload.SyntheticLog;
import io.muster.master.engine.workload.SyntheticLogWriter;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("simulation")
class AllocationTest
{
    private static final int COMMANDS = Boolean.getBoolean("broad") ? 300_000 : 100_000;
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
        new SyntheticLogWriter(first, script, 1_000, 3).write(COMMANDS);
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

    @Test
    void shouldAllocateNothingForRooms()
    {
        final TestLog log = new TestLog(SETTINGS);
        log.raiseFeatureLevel(FeatureLevel.ROOMS);
        final TestNode session = TestNode.session(log, 1).up();
        final TestNode game = TestNode.game(log, 2, 3, "arena").up();
        session.exchange((it) -> it.enter(11, 901, "ann").enter(12, 902, "bob").enter(13, 903, "cid"));
        final Engine engine = TestLog.restore(SETTINGS, TestLog.snapshotOf(log.engine()));
        final List<DirectBuffer> entries = new ArrayList<>();
        for (int round = 1; round <= 200; round++)
        {
            final long id = round;
            session.exchange((it) -> entries.add(it
                .createRoom(1, id, "arena", "dust", (room) -> room.hasCode(BooleanType.TRUE))
                .createRoom(2, id, "arena", "dust", (room) -> room.joinsExisting(BooleanType.TRUE))
                .joinRoom(3, 2 * id - 1, 0, 1, false).joinRoom(3, 2 * id, id, 0, true).copy()));
            game.exchange((it) -> entries.add(it.started(id).accepted(id, 1).accepted(id, 3)
                .describeRoom(id, true, false, "final").declined(id, 2, RefusalCode.NONE, "no")
                .over(id, SeatReason.GAME_FAILED).released(id, 1, SeatReason.GAME_FAILED, "bye").ended(id).copy()));
        }

        long leastBytes = Long.MAX_VALUE;
        for (int from = 0; from < entries.size(); from += 100)
        {
            final DirectBuffer[] part = entries.subList(from, from + 100).toArray(DirectBuffer[]::new);
            leastBytes = Math.min(leastBytes, bytesAllocatedBy(() -> apply(engine, log.timestampMs(), part)));
        }

        assertEquals(200, engine.refusals(RefusalCode.SEAT_DECLINED));
        assertTrue(leastBytes < 500, leastBytes + " bytes");
    }

    private static void apply(final Engine engine, final long timestampMs, final DirectBuffer[] entries)
    {
        for (final DirectBuffer entry : entries)
        {
            engine.apply(timestampMs, 0, entry, 0, entry.capacity());
        }
    }

    private static long bytesAllocatedBy(final Runnable work)
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final long before = threads.getCurrentThreadAllocatedBytes();
        work.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
