package io.muster.game.worker;

import io.muster.codecs.CaptureWay;
import io.muster.codecs.NodeKind;
import io.muster.game.GameType;
import io.muster.game.journal.Journal;
import io.muster.game.journal.JournalReplay;
import io.muster.node.capture.Capture;
import io.muster.node.capture.CaptureReader;
import io.muster.node.capture.CaptureSettings;
import io.muster.node.capture.CaptureWriter;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.node.thread.DaemonThreads;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** A real capture on disk for the worker of a test, from which its instances can be replayed. */
final class TestCapture
{
    /** Chronicle refuses a second thread, and JUnit runs a test and its preparation on different threads. */
    private static final Executor WRITER_THREAD = DaemonThreads.scheduled("capture");

    private final CaptureSettings settings;
    private final Capture capture;
    private final CaptureWriter writer;

    TestCapture(final Path dir)
    {
        settings = new CaptureSettings(Settings.of(
            null, Map.of("capture.dir", dir.toString(), "capture.diskMin", "0", "capture.ring", "16m")));
        capture = Capture.of(settings, new Counters());
        writer = new CaptureWriter(capture, settings, NodeKind.GAME, 1, () -> 1_700_000_000_000L, System.err);
        CompletableFuture.runAsync(writer::onStart, WRITER_THREAD).join();
    }

    Journal journal()
    {
        return new Journal(capture.createRing(), TimeUnit.MILLISECONDS.toNanos(500));
    }

    void turn(final boolean on)
    {
        capture.setEnabled(on);
    }

    /** Writes all captured messages to disk. */
    void flush()
    {
        CompletableFuture.runAsync(writer::doWork, WRITER_THREAD).join();
    }

    void close()
    {
        CompletableFuture.runAsync(writer::onClose, WRITER_THREAD).join();
    }

    /** Replays the journal of an instance from a step on. */
    JournalReplay replay(final long instanceId, final List<GameType> types, final long fromStep)
    {
        final JournalReplay replay = new JournalReplay(types);
        try (CaptureReader reader = new CaptureReader(settings.dir, false))
        {
            long step = 0;
            while (replay.difference() == null && reader.next())
            {
                if (reader.direction() == CaptureWay.JOURNAL && reader.captured().peer() == instanceId &&
                    ++step >= fromStep)
                {
                    replay.replay(reader.buffer(), reader.offset());
                }
            }
        }
        return replay;
    }
}
