package io.muster.session.frame;

import io.muster.node.capture.Capture;
import io.muster.node.capture.CaptureSettings;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The ring is never read here, so that it overflows if long messages are captured. */
class FrameCaptureTest
{
    private static final long CONNECTION_ID = 1;
    private static final int FRAMES = 200;
    private static final int FRAME_BYTES = 16 * 1024;

    private final Counters counters = new Counters();
    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[FRAME_BYTES]);
    private final FrameCapture capture = new FrameCapture(Capture.of(new CaptureSettings(Settings.of(null,
        Map.of("capture.dir", "unused", "capture.ring", "1m"))), counters).createRing());

    @Test
    void shouldCaptureTheBodiesOfAcceptedFrames()
    {
        for (int i = 0; i < FRAMES; i++)
        {
            capture.onReceived(CONNECTION_ID, 500, frame, 0, FRAME_BYTES);
            capture.onAccepted();
        }
        assertTrue(dropped() > 0);
    }

    @Test
    void shouldNotCaptureTheBodiesOfRefusedFrames()
    {
        for (int i = 0; i < FRAMES; i++)
        {
            capture.onRefused(CONNECTION_ID, 500, frame, 0, FRAME_BYTES);
            capture.onReceived(CONNECTION_ID, 500, frame, 0, FRAME_BYTES); // The agent is too slow to accept it.
        }
        assertEquals(0, dropped());
    }

    /** The agent refuses everything but short messages of players that are not logged in. */
    @Test
    void shouldNotCaptureLongFramesOfUnknownUsers()
    {
        for (int i = 0; i < FRAMES; i++)
        {
            capture.onReceived(CONNECTION_ID, 0, frame, 0, FRAME_BYTES);
            capture.onAccepted();
        }
        assertEquals(0, dropped());
    }

    private long dropped()
    {
        return counters.value("capture_dropped_total");
    }
}
