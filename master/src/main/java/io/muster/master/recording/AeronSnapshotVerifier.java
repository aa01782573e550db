package io.muster.master.recording;

import io.aeron.cluster.RecordingLog.Snapshot;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SnapshotMark;
import io.aeron.cluster.codecs.SnapshotMarkerDecoder;
import org.agrona.DirectBuffer;

/**
 * Verifies the part of a snapshot that Aeron writes: a begin marker, cluster sessions and similar records, an end
 * marker. The part must be complete and belong to the expected position. The records in between are not interpreted.
 */
public final class AeronSnapshotVerifier implements RecordedMessageReader.Listener
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SnapshotMarkerDecoder marker = new SnapshotMarkerDecoder();
    private final Snapshot snapshot;
    private final long typeId;
    private boolean isBegun;
    private boolean isEnded;

    /** @param typeId of the part: the consensus module's or a service's. */
    public AeronSnapshotVerifier(final Snapshot snapshot, final long typeId)
    {
        this.snapshot = snapshot;
        this.typeId = typeId;
    }

    /** True after the end marker. */
    public boolean isEnded()
    {
        return isEnded;
    }

    @Override
    public void onMessage(final DirectBuffer buffer, final int offset, final int length)
    {
        check(!isEnded, "continues after its end marker");
        check(length >= MessageHeaderDecoder.ENCODED_LENGTH, "has a message of " + length + " bytes");
        header.wrap(buffer, offset);
        check(header.schemaId() == MessageHeaderDecoder.SCHEMA_ID, "has the unknown schema " + header.schemaId());
        if (header.templateId() == SnapshotMarkerDecoder.TEMPLATE_ID)
        {
            check(length >= MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength(), "has a truncated marker");
            onMark(marker.wrapAndApplyHeader(buffer, offset, header));
        }
        check(isBegun, "does not begin with a marker");
    }

    private void onMark(final SnapshotMarkerDecoder mark)
    {
        check(mark.typeId() == typeId && mark.logPosition() == snapshot.logPosition() &&
            mark.leadershipTermId() == snapshot.leadershipTermId(), "belongs to another position");
        check(mark.mark() == (isBegun ? SnapshotMark.END : SnapshotMark.BEGIN), "has a misplaced marker");
        isEnded = isBegun;
        isBegun = true;
    }

    /** Checks that the part is complete, after its last message. */
    public void finish()
    {
        check(isEnded, "has no end marker");
    }

    private void check(final boolean isValid, final String error)
    {
        if (!isValid)
        {
            throw new CorruptionException(
                "Aeron's part of the snapshot in recording " + snapshot.recordingId() + " " + error);
        }
    }
}
