package io.muster.master.disk;

import io.aeron.archive.status.RecordingPos;
import io.muster.node.error.CodedException;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;

import static org.agrona.concurrent.status.CountersReader.COUNTER_LENGTH;
import static org.agrona.concurrent.status.CountersReader.METADATA_LENGTH;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class DiskStallDetectorTest
{
    private static final long MS = 1_000_000;
    private static final long STALL_MS = 1_000;
    private static final long STEP_MS = 50;
    private static final int TERM = 7;
    private static final int SESSION = 42;

    private final CountersManager counters = new CountersManager(
        new UnsafeBuffer(ByteBuffer.allocateDirect(8 * METADATA_LENGTH)),
        new UnsafeBuffer(ByteBuffer.allocateDirect(8 * COUNTER_LENGTH)));
    private final AtomicCounter recorded = recordingOf(SESSION);
    private final DiskStallDetector detector = new DiskStallDetector(counters, new int[]{ 1, 2 }, STALL_MS * MS);
    private long nowMs = 1_000_000;

    @BeforeEach
    void begin()
    {
        detector.onTerm(TERM, SESSION);
        recorded.setRelease(1_000);
        detector.poll(true, nowMs * MS);
    }

    @Test
    void shouldStopALeaderThatLagsBehindBothOthers()
    {
        pass(STALL_MS - STEP_MS, 1_096, 1_064);
        final CodedException thrown = assertThrows(CodedException.class, () -> pass(3 * STEP_MS, 1_096, 1_064));
        assertTrue(thrown.getMessage().startsWith("M0135 "), thrown.getMessage());
    }

    @Test
    void shouldNotStopAFormerLeaderWhoseRecordingAnElectionHasEnded()
    {
        recorded.close();

        pass(3 * STALL_MS, 1_096, 1_096);

        assertEquals(1_000, detector.position());
    }

    @Test
    void shouldTolerateASlowDiskThatCatchesUpInTime()
    {
        for (int i = 1; i <= 20; i++)
        {
            pass(STALL_MS / 2, 1_000 + 100 * i, 1_000 + 100 * i);
            recorded.setRelease(1_000 + 100 * i - 50);
        }
    }

    @Test
    void shouldStopALeaderThatFallsFurtherBehind()
    {
        assertThrows(CodedException.class, () ->
        {
            for (int i = 1; i <= 100; i++)
            {
                recorded.setRelease(1_000 + i);
                pass(STEP_MS, 1_000 + 100 * i, 1_000 + 100 * i);
            }
        });
    }

    @Test
    void shouldTolerateAStallOfAllDisks()
    {
        pass(10 * STALL_MS, 1_000, 1_000);
        pass(10 * STALL_MS, 1_000, 2_000);
    }

    @Test
    void shouldIgnoreAReplicaThatNoLongerReports()
    {
        pass(STALL_MS / 2, 1_096, 1_096);
        for (int i = 0; i < 100; i++)
        {
            nowMs += STEP_MS;
            detector.onPeerRecorded(1, TERM, 1_096, nowMs * MS);
            detector.poll(true, nowMs * MS);
        }
    }

    @Test
    void shouldIgnorePositionsOfOtherTerms()
    {
        for (int i = 0; i < 100; i++)
        {
            nowMs += STEP_MS;
            detector.onPeerRecorded(1, TERM - 1, 5_000, nowMs * MS);
            detector.onPeerRecorded(2, TERM + 1, 5_000, nowMs * MS);
            detector.poll(true, nowMs * MS);
        }
    }

    @Test
    void shouldNeverStopAFollower()
    {
        for (int i = 0; i < 100; i++)
        {
            nowMs += STEP_MS;
            detector.onPeerRecorded(1, TERM, 5_000, nowMs * MS);
            detector.onPeerRecorded(2, TERM, 5_000, nowMs * MS);
            assertTrue(detector.poll(false, nowMs * MS));
        }
        assertEquals(1_000, detector.position());
    }

    @Test
    void shouldTolerateAPauseOfTheWholeProcess()
    {
        pass(STEP_MS, 1_096, 1_096);
        nowMs += 10 * STALL_MS;
        pass(STEP_MS, 9_000, 9_000);
        recorded.setRelease(9_000);
        pass(2 * STALL_MS, 9_000, 9_000);
    }

    /** On a machine with too few free processors the archive's thread waits as long as this one. */
    @Test
    void shouldNotCountTheTimeThatItWaitedForAProcessor()
    {
        final long lateMs = 4 * STEP_MS;
        for (long waitedMs = 0; waitedMs < 3 * STALL_MS; waitedMs += lateMs)
        {
            pollAfter(lateMs);
        }
        assertThrows(CodedException.class, () ->
        {
            for (long waitedMs = 0; waitedMs < 2 * STALL_MS; waitedMs += lateMs)
            {
                pollAfter(lateMs);
            }
        });
    }

    private void pollAfter(final long ms)
    {
        nowMs += ms;
        detector.onPeerRecorded(1, TERM, 1_096, nowMs * MS);
        detector.onPeerRecorded(2, TERM, 1_096, nowMs * MS);
        detector.poll(true, nowMs * MS);
    }

    /** Lets time pass while both other replicas report their positions and the leader polls. */
    private void pass(final long ms, final long positionOf1, final long positionOf2)
    {
        final long endMs = nowMs + ms;
        while (nowMs < endMs)
        {
            nowMs += STEP_MS;
            detector.onPeerRecorded(1, TERM, positionOf1, nowMs * MS);
            detector.onPeerRecorded(2, TERM, positionOf2, nowMs * MS);
            detector.poll(true, nowMs * MS);
        }
    }

    /** Creates the counter of an archive's recording. */
    private AtomicCounter recordingOf(final int sessionId)
    {
        final UnsafeBuffer key = new UnsafeBuffer(new byte[32]);
        key.putInt(Long.BYTES, sessionId);
        return counters.newCounter("rec-pos", RecordingPos.RECORDING_POSITION_TYPE_ID,
            (keyBuffer) -> keyBuffer.putBytes(0, key, 0, key.capacity()));
    }
}
