package io.muster.replay.restore;

import io.muster.master.engine.Engine;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.recording.RecordingLayout;

import java.security.SecureRandom;

/**
 * The beginning of the restored cluster's history. Its ids, positions and terms are beyond those that the backed-up
 * cluster may have reached since the backup, so that nothing from there is taken for something of the new cluster.
 *
 * @param id       of the history.
 * @param position first position of the new log.
 * @param termId   leadership term of the first snapshot.
 * @param timeMs   time of the log.
 */
public record NewHistory(long id, long position, long termId, long timeMs)
{
    /** More than a cluster writes between a backup and its end: a tebibyte of log, and a thousand elections. */
    private static final long POSITION_JUMP = 1L << 40;
    private static final long TERM_JUMP = 1_000;

    /** Changes the engine's state at a restore point to that at the beginning of a new history. */
    public static NewHistory begin(final RestorePoint point, final RecordingLayout log)
    {
        final Engine engine = point.engine();
        final long position = (log.stopPosition() & -log.segmentBytes()) + log.segmentBytes() + POSITION_JUMP;
        final long timeMs = removeLostNodes(engine, position, point.timeMs());
        final long id = new SecureRandom().nextLong();
        engine.beginHistory(timeMs, position, id);
        return new NewHistory(id, position, point.lastTermId() + TERM_JUMP, timeMs);
    }

    /**
     * Lets the leases of all nodes and the grace time of all users expire. Players cannot resume with the keys of the
     * earlier history, and game nodes have no instances that match the restored ones.
     */
    private static long removeLostNodes(final Engine engine, final long position, final long restoredMs)
    {
        final EngineSettings settings = engine.settings().inForce();
        final long endMs = restoredMs + 2 * (settings.leaseMs() + settings.graceMs() + settings.startTimeoutMs());
        long timeMs = restoredMs;
        while (timeMs < endMs)
        {
            timeMs += settings.silenceMaxMs();
            engine.tick(timeMs, position);
        }
        return timeMs;
    }
}
