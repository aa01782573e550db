package io.muster.master.snapshot;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.ExclusivePublication;
import io.aeron.archive.status.RecordingPos;
import org.agrona.concurrent.status.CountersReader;

/**
 * A recording of the archive that contains Aeron's part of a snapshot, and is extended by the engine's part.
 *
 * @param position at which Aeron's part ends.
 * @param channel  whose publication continues the recording at that position.
 */
record SnapshotRecording(long recordingId, long position, int sessionId, int streamId, String channel)
{
    /** Returns the recording of a publication to which Aeron has written its part. */
    static SnapshotRecording of(final ExclusivePublication publication, final CountersReader counters)
    {
        final int counterId =
            RecordingPos.findCounterIdBySession(counters, publication.sessionId(), Aeron.NULL_VALUE);
        if (counterId == CountersReader.NULL_COUNTER_ID)
        {
            throw new IllegalStateException("the archive does not record the snapshot");
        }
        // The same session id, because the archive's catalog has one for the whole recording.
        final String channel = new ChannelUriStringBuilder(publication.channel())
            .initialPosition(publication.position(), publication.initialTermId(), publication.termBufferLength())
            .sessionId(publication.sessionId())
            .build();
        return new SnapshotRecording(RecordingPos.getRecordingId(counters, counterId), publication.position(),
            publication.sessionId(), publication.streamId(), channel);
    }
}
