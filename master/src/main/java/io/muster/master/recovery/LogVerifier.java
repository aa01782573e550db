package io.muster.master.recovery;

import io.aeron.archive.checksum.Checksum;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.muster.master.recording.CorruptionException;
import io.muster.master.recording.RecordedMessageReader;
import io.muster.master.recording.RecordingLayout;
import org.agrona.DirectBuffer;

import java.io.File;
import java.util.ArrayList;
import java.util.List;

/** Reads every frame of the log that follows the restored state, and collects the terms that begin there. */
final class LogVerifier implements RecordedMessageReader.Listener
{
    private final RecordedMessageReader messages;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NewLeadershipTermEventDecoder termEvent = new NewLeadershipTermEventDecoder();
    private List<LeadershipTerm> terms;

    /** @param checksum with which the archive records; null: none. */
    LogVerifier(final File archiveDir, final Checksum checksum)
    {
        messages = new RecordedMessageReader(archiveDir, checksum);
    }

    /**
     * Returns the terms that begin after a position. Their {@code end} is not set.
     *
     * @throws CorruptionException if the log is corrupt.
     */
    List<LeadershipTerm> termsAfter(final long position, final RecordingLayout log)
    {
        terms = new ArrayList<>();
        if (log.stopPosition() > position)
        {
            messages.read(log, Math.max(position, log.startPosition()), this);
        }
        return terms;
    }

    @Override
    public void onMessage(final DirectBuffer buffer, final int offset, final int length)
    {
        header.wrap(buffer, offset);
        if (header.schemaId() == MessageHeaderDecoder.SCHEMA_ID &&
            header.templateId() == NewLeadershipTermEventDecoder.TEMPLATE_ID)
        {
            termEvent.wrapAndApplyHeader(buffer, offset, header);
            terms.add(new LeadershipTerm(
                termEvent.leadershipTermId(),
                termEvent.termBaseLogPosition(),
                AeronArchive.NULL_POSITION,
                termEvent.timestamp()));
        }
    }
}
