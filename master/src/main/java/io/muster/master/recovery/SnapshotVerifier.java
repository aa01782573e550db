package io.muster.master.recovery;

import io.aeron.archive.checksum.Checksum;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog.Snapshot;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.SnapshotEndDecoder;
import io.muster.master.recording.AeronSnapshotVerifier;
import io.muster.master.recording.CorruptionException;
import io.muster.master.recording.RecordingLayout;
import io.muster.master.recording.RecordedMessageReader;
import org.agrona.DirectBuffer;

import java.io.File;

/** Verifies a snapshot on disk, every frame of both its parts, without loading it. */
final class SnapshotVerifier
{
    private final RecordedMessageReader messages;

    SnapshotVerifier(final File archiveDir, final Checksum checksum)
    {
        messages = new RecordedMessageReader(archiveDir, checksum);
    }

    /** @throws CorruptionException if the snapshot is corrupt. */
    void check(final AeronArchive archive, final Snapshot moduleSnapshot, final Snapshot serviceSnapshot)
    {
        final AeronSnapshotVerifier module = new AeronSnapshotVerifier(moduleSnapshot,
            ConsensusModule.Configuration.SNAPSHOT_TYPE_ID);
        messages.read(RecordingLayout.of(archive, moduleSnapshot.recordingId()), module);
        module.finish();

        final Records records = new Records(serviceSnapshot);
        messages.read(RecordingLayout.of(archive, serviceSnapshot.recordingId()), records);
        records.finish();
    }

    /** Verifies the service's part: Aeron's cluster sessions, and the engine's records up to the last one. */
    private static final class Records implements RecordedMessageReader.Listener
    {
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final AeronSnapshotVerifier sessions;
        private int lastTemplateId;

        private Records(final Snapshot snapshot)
        {
            sessions = new AeronSnapshotVerifier(snapshot, ClusteredServiceContainer.Configuration.SNAPSHOT_TYPE_ID);
        }

        @Override
        public void onMessage(final DirectBuffer buffer, final int offset, final int length)
        {
            if (sessions.isEnded())
            {
                lastTemplateId = header.wrap(buffer, offset).templateId();
            }
            else
            {
                sessions.onMessage(buffer, offset, length);
            }
        }

        private void finish()
        {
            sessions.finish();
            if (lastTemplateId != SnapshotEndDecoder.TEMPLATE_ID)
            {
                throw new CorruptionException("the engine's records end too early");
            }
        }
    }
}
