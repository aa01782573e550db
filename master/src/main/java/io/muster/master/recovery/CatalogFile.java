package io.muster.master.recovery;

import io.aeron.archive.codecs.CatalogHeaderDecoder;
import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.archive.codecs.RecordingDescriptorEncoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderDecoder;
import io.muster.master.recording.RecordingLayout;
import org.agrona.BitUtil;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.File;
import java.nio.MappedByteBuffer;

/** Writes to the catalog of an archive that does not run, for which Aeron has no public method. */
final class CatalogFile
{
    private static final int HEADER_BYTES = RecordingDescriptorHeaderDecoder.BLOCK_LENGTH;

    private CatalogFile()
    {
    }

    /** Sets where a listed recording ends, by one aligned write. */
    static void setStopPosition(final File archiveDir, final long recordingId, final long position)
    {
        final MappedByteBuffer mapped =
            IoUtil.mapExistingFile(new File(archiveDir, RecordingLayout.CATALOG), RecordingLayout.CATALOG);
        try
        {
            final UnsafeBuffer bytes = new UnsafeBuffer(mapped);
            final int alignment = bytes.getInt(CatalogHeaderDecoder.alignmentEncodingOffset());
            int entry = CatalogHeaderDecoder.BLOCK_LENGTH;
            while (bytes.getLong(entry + HEADER_BYTES + RecordingDescriptorDecoder.recordingIdEncodingOffset()) !=
                recordingId)
            {
                entry += BitUtil.align(
                    HEADER_BYTES + bytes.getInt(entry + RecordingDescriptorHeaderDecoder.lengthEncodingOffset()),
                    alignment);
            }
            new RecordingDescriptorEncoder().wrap(bytes, entry + HEADER_BYTES).stopPosition(position);
            mapped.force();
        }
        finally
        {
            IoUtil.unmap(mapped);
        }
    }
}
