package io.muster.master.disk;

import io.aeron.Aeron;
import io.aeron.archive.status.RecordingPos;
import org.agrona.concurrent.status.CountersReader;

/** The position up to which the archive has recorded the current term's log. The service's thread owns it. */
final class RecordedPosition
{
    private final CountersReader counters;
    private int logSessionId;
    private int counterId = Aeron.NULL_VALUE;
    private long recordingId;

    /** @param counters of a media driver with one archive. */
    RecordedPosition(final CountersReader counters)
    {
        this.counters = counters;
    }

    /** Switches to the log of another term, which is a recording of its own. */
    void switchTo(final int sessionId)
    {
        logSessionId = sessionId;
        counterId = Aeron.NULL_VALUE;
    }

    /** Returns the recorded position, or -1 if the log is not being recorded. */
    long read()
    {
        if (counterId == Aeron.NULL_VALUE || !RecordingPos.isActive(counters, counterId, recordingId))
        {
            counterId = RecordingPos.findCounterIdBySession(counters, logSessionId, Aeron.NULL_VALUE);
            if (counterId == Aeron.NULL_VALUE)
            {
                return -1;
            }
            recordingId = RecordingPos.getRecordingId(counters, counterId);
        }
        return counters.getCounterValue(counterId);
    }
}
