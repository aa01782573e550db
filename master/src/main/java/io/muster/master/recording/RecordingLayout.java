package io.muster.master.recording;

import io.aeron.archive.CatalogView;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.RecordingDescriptorConsumer;
import io.aeron.cluster.ConsensusModule;

import java.io.File;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** The position range and file layout of a recording, from the archive's catalog. */
public record RecordingLayout(
    long recordingId,
    long startPosition,
    long stopPosition,
    int initialTermId,
    int segmentBytes,
    int termBytes,
    int sessionId,
    int streamId)
{
    /** The file with which an archive lists its recordings. */
    public static final String CATALOG = "archive.catalog";

    /** The stream id of the log. */
    public static final int LOG_STREAM = ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT;

    /** @throws CorruptionException if the catalog has no such recording, or an entry that cannot be valid. */
    public static RecordingLayout of(final AeronArchive archive, final long recordingId)
    {
        final RecordingLayout[] found = new RecordingLayout[1];
        archive.listRecording(recordingId, listener((extent) -> found[0] = extent));
        if (found[0] == null)
        {
            throw new CorruptionException("the archive has no recording " + recordingId);
        }
        if (!found[0].isPossible())
        {
            throw new CorruptionException("the archive's catalog has the invalid entry " + found[0]);
        }
        return found[0];
    }

    /** Returns the recordings that were not purged by their ids, with one request. */
    public static Map<Long, RecordingLayout> all(final AeronArchive archive)
    {
        final Map<Long, RecordingLayout> all = new HashMap<>();
        archive.listRecordings(0, Integer.MAX_VALUE, listener((found) -> all.put(found.recordingId, found)));
        return all;
    }

    /** Returns the log that was recorded last, whether or not Aeron's recording log names it, or null. */
    public static RecordingLayout lastLog(final File archiveDir)
    {
        final RecordingLayout[] last = new RecordingLayout[1];
        if (new File(archiveDir, CATALOG).exists())
        {
            CatalogView.listRecordings(archiveDir, listener((recording) ->
                last[0] = recording.streamId == LOG_STREAM ? recording : last[0]));
        }
        return last[0];
    }

    /** Returns a consumer for the archive's listing that passes each recording to another one. */
    public static RecordingDescriptorConsumer listener(final Consumer<RecordingLayout> next)
    {
        return (control, correlation, id, startedMs, stoppedMs, start, stop, initialTermId, segmentBytes, termBytes,
            mtuBytes, sessionId, streamId, stripped, channel, source) ->
            next.accept(new RecordingLayout(id, start, stop, initialTermId, segmentBytes, termBytes, sessionId,
                streamId));
    }

    /** Returns the same recording with another stop position. */
    public RecordingLayout until(final long position)
    {
        return new RecordingLayout(
            recordingId, startPosition, position, initialTermId, segmentBytes, termBytes, sessionId, streamId);
    }

    boolean isPossible()
    {
        return startPosition >= 0 && termBytes > 0 && Integer.bitCount(termBytes) == 1 &&
            segmentBytes >= termBytes && Integer.bitCount(segmentBytes) == 1;
    }

    /** Returns the file that contains a position. */
    public File fileOf(final File archiveDir, final long position)
    {
        return new File(archiveDir, recordingId + "-" + fileStart(position) + ".rec");
    }

    /** Returns the offset of a position in its file. */
    public long fileOffset(final long position)
    {
        return position - fileStart(position);
    }

    private long fileStart(final long position)
    {
        return AeronArchive.segmentFileBasePosition(startPosition, position, termBytes, segmentBytes);
    }

    /** Returns the end of the term that contains a position, or the stop position if that is lower. */
    public long termEnd(final long position)
    {
        return Math.min(stopPosition, position - termOffset(position) + termBytes);
    }

    /** Returns the offset of a position in its term. */
    public int termOffset(final long position)
    {
        return (int)(position & (termBytes - 1));
    }

    /** Returns the term id of a position. */
    public int termId(final long position)
    {
        return initialTermId + (int)(position / termBytes);
    }
}
