package io.muster.game.journal;

import io.muster.codecs.NodeKind;
import io.muster.game.AttributeSchema;
import io.muster.game.GameParameters;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.runner.GameSetup;
import io.muster.game.samples.Arena;
import io.muster.node.capture.Capture;
import io.muster.node.capture.CaptureReader;
import io.muster.node.capture.CaptureSettings;
import io.muster.node.capture.CaptureWriter;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class JournalTest
{
    @TempDir
    private Path dir;

    /** All steps of a tick share one timestamp, while each call between two ticks has its own. */
    @Test
    void shouldGiveAllStepsOfATickTheSameTimestamp()
    {
        final UnsafeBuffer payload = new UnsafeBuffer(new byte[8]);
        final JournalCursor cursor = new JournalCursor(
            7, new GameSetup(new Arena.Type(), new AttributeSchema(new Arena.Type()), 2, 1, GameParameters.NONE), 0);
        final CaptureSettings settings = new CaptureSettings(
            Settings.of(null, Map.of("capture.dir", dir.toString(), "capture.diskMin", "0")));
        final Capture capture = Capture.of(settings, new Counters());
        final CaptureWriter writer = new CaptureWriter(
            capture, settings, NodeKind.GAME, 1, () -> 1_700_000_000_000L, System.err);
        final Journal journal = new Journal(capture.createRing(), 1);

        journal.calls.join(cursor, 0, new Player(1, "Ada"));
        journal.tick(cursor, 1);
        journal.calls.input(cursor, 0, payload, 0, 8);
        journal.calls.tick(cursor);
        journal.outputs.eventSent(cursor, 0, payload, 0, 8);
        journal.tick(cursor, 2);
        journal.calls.tick(cursor);
        journal.calls.leave(cursor, 0, LeaveReason.LEFT);
        writer.doWork();
        writer.onClose();

        final List<Long> times = timesNs();
        assertEquals(6, times.size());
        assertEquals(times.get(1), times.get(2));
        assertEquals(times.get(1), times.get(3));
        for (final int first : new int[]{0, 3, 4})
        {
            assertTrue(times.get(first) < times.get(first + 1), () -> first + " of " + times);
        }
    }

    private List<Long> timesNs()
    {
        final List<Long> times = new ArrayList<>();
        try (CaptureReader reader = new CaptureReader(dir, false))
        {
            while (reader.next())
            {
                times.add(reader.captured().timeNs());
            }
        }
        return times;
    }
}
