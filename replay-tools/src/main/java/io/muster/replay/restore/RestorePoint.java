package io.muster.replay.restore;

import io.muster.master.engine.Engine;
import io.muster.master.recording.ReplicaFiles;
import io.muster.node.error.ErrorCode;
import io.muster.replay.log.LogReader;
import io.muster.replay.state.ReplayedMaster;

import java.time.Instant;
import java.util.function.UnaryOperator;

/** The state of the master at one position of a backup, and what the log contains after it. */
public final class RestorePoint implements AutoCloseable
{
    private final ReplayedMaster replay;
    private final long timeMs;
    private final long lastTimeMs;
    private final long entriesLost;
    private final long lastTermId;

    private RestorePoint(final ReplayedMaster replay, final Ends ends)
    {
        this.replay = replay;
        timeMs = ends.timeMs;
        lastTimeMs = ends.lastTimeMs;
        entriesLost = ends.entriesLost;
        lastTermId = ends.lastTermId;
    }

    /** The ends of the restored part and of the whole log. */
    private static final class Ends
    {
        private long position;
        private long timeMs;
        private long lastTimeMs;
        private long entriesLost;
        private long lastTermId;
    }

    /**
     * Replays a backup.
     *
     * @param positionMax last position to restore; {@link Long#MAX_VALUE}: all.
     * @param timeMaxMs   last time of the log to restore; {@link Long#MAX_VALUE}: all.
     * @throws io.muster.node.error.CodedException NOT_IN_LOG if the backup begins later.
     */
    public static RestorePoint of(final ReplicaFiles files, final long positionMax, final long timeMaxMs)
    {
        final ReplayedMaster replay = new ReplayedMaster(files, UnaryOperator.identity());
        final Ends ends = endsOf(files, replay.position(), positionMax, timeMaxMs);
        if (ends.position < 0)
        {
            replay.close();
            throw ErrorCode.NOT_IN_LOG.exception("the backup begins at position " + replay.firstPosition() +
                ", after the requested " + (timeMaxMs == Long.MAX_VALUE ? "position " + positionMax :
                "time " + Instant.ofEpochMilli(timeMaxMs)) + "; use an earlier backup");
        }
        replay.seek(ends.position);
        return new RestorePoint(replay, ends);
    }

    /** Finds the last entry to restore. Times are not always in order, so the first later one ends the search. */
    private static Ends endsOf(
        final ReplicaFiles files, final long first, final long positionMax, final long timeMaxMs)
    {
        final Ends ends = new Ends();
        ends.position = first <= positionMax && timeMaxMs == Long.MAX_VALUE ? first : -1;
        final LogReader reader = new LogReader(files).salvage();
        reader.seekEnd(first);
        while (reader.next())
        {
            if (ends.entriesLost == 0 && reader.entry().position() <= positionMax &&
                reader.entry().timestampMs() <= timeMaxMs)
            {
                ends.position = reader.entry().position();
                ends.timeMs = reader.entry().timestampMs();
            }
            else
            {
                ends.entriesLost++;
            }
            ends.lastTimeMs = reader.entry().timestampMs();
            ends.lastTermId = Math.max(ends.lastTermId, reader.entry().termId());
        }
        return ends;
    }

    public Engine engine()
    {
        return replay.engine();
    }

    public long position()
    {
        return replay.position();
    }

    /** Returns the time of the log at the position. */
    public long timeMs()
    {
        return timeMs;
    }

    /** Returns the number of entries after the position. */
    public long entriesLost()
    {
        return entriesLost;
    }

    /** Returns the time of the last entry in the backup. */
    public long lastTimeMs()
    {
        return lastTimeMs;
    }

    /** Returns the latest leadership term in the backup. */
    long lastTermId()
    {
        return lastTermId;
    }

    @Override
    public void close()
    {
        replay.close();
    }
}
