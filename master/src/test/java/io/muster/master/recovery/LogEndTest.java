package io.muster.master.recovery;

import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.archive.Archive;
import io.aeron.archive.checksum.Checksum;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.muster.master.recording.RecordingLayout;
import io.muster.node.Await;
import org.agrona.BitUtil;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.File;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A real archive opens recordings that a kill has ended around each boundary of a page, a read, a term and a file. */
class LogEndTest
{
    private static final int PAGE = 4096;
    private static final int READ = 1 << 20;
    private static final int TERM = 2 * READ;
    private static final int SEGMENT = 2 * TERM;
    private static final String CHANNEL = "aeron:ipc?term-length=" + TERM + "|sparse=true";

    private final List<String> warnings = new ArrayList<>();
    private Checksum checksum;

    @TempDir
    File dir;

    /** The last frame of a recording. */
    private record End(int position, int length, boolean isPadding)
    {
        long stopPosition()
        {
            return position + BitUtil.align(length, HEADER_LENGTH);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = { true, false })
    void shouldOpenALogWhereverItEnds(final boolean hasChecksums) throws IOException
    {
        checksum = hasChecksums ? Checksums.crc32c() : null;
        final List<End> ends = ends();
        try (MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
            .aeronDirectoryName(CommonContext.generateRandomDirName())
            .threadingMode(ThreadingMode.SHARED).dirDeleteOnShutdown(true)))
        {
            withArchive(driver, (client) -> addRecordings(client, ends.size()));
            for (int id = 0; id < ends.size(); id++)
            {
                write(id, ends.get(id));
                CatalogFile.setStopPosition(dir, id, AeronArchive.NULL_POSITION);
            }

            new TornFrameRepair(dir, checksum, warnings::add).repair();

            withArchive(driver, (client) -> RecordingLayout.all(client).forEach((id, found) ->
            {
                final End end = ends.set(id.intValue(), null);
                assertEquals(end.stopPosition(), found.stopPosition(), end::toString);
            }));
        }
        assertTrue(ends.stream().allMatch((it) -> it == null), ends::toString);
        assertEquals(List.of(), warnings);
    }

    private static List<End> ends()
    {
        final List<End> ends = new ArrayList<>();
        for (final int boundary : new int[]{ 4 * PAGE, READ, TERM, TERM + READ, SEGMENT })
        {
            // A frame that ends before the boundary, two that end at it, and one that begins there.
            ends.add(new End(boundary - 224, 181, false));
            ends.add(new End(boundary - 192, 181, false));
            ends.add(new End(boundary - 2 * PAGE, 2 * PAGE, false));
            ends.add(new End(boundary, 181, false));
            ends.add(boundary % TERM == 0 ? new End(boundary - 2 * PAGE, 2 * PAGE, true) :
                new End(boundary - 160, 181, false));
        }
        final Random random = new Random(Long.getLong("seed", 1));
        for (int i = 0; i < 5; i++)
        {
            ends.add(new End(READ - HEADER_LENGTH * random.nextInt(256), 33 + random.nextInt(2 * PAGE), false));
        }
        return ends;
    }

    private static void addRecordings(final AeronArchive client, final int count)
    {
        for (int id = 0; id < count; id++)
        {
            final int recordings = id + 1;
            try (ExclusivePublication log = client.addRecordedExclusivePublication(CHANNEL, recordings))
            {
                Await.until(60, () -> "a recording", () -> RecordingLayout.all(client).size() == recordings);
                client.stopRecording(log);
            }
        }
    }

    /** At the end of a file, every other recording has the next file already, which the kill has left empty. */
    private void write(final int id, final End end) throws IOException
    {
        final File file = new File(dir, id + "-" + end.position / SEGMENT * SEGMENT + ".rec");
        IoUtil.deleteIfExists(file);
        final MappedByteBuffer mapped = IoUtil.mapNewFile(file, SEGMENT, false);
        final UnsafeBuffer bytes = new UnsafeBuffer(mapped);
        final int last = end.position % SEGMENT;
        for (int offset = 0; offset < last; offset += PAGE)
        {
            writeFrame(bytes, offset, Math.min(PAGE, last - offset), false);
        }
        writeFrame(bytes, last, end.length, end.isPadding);
        IoUtil.unmap(mapped);
        if (end.stopPosition() == SEGMENT && id % 2 == 0)
        {
            assertTrue(new File(dir, id + "-" + SEGMENT + ".rec").createNewFile());
        }
    }

    private void writeFrame(final UnsafeBuffer bytes, final int offset, final int length, final boolean isPadding)
    {
        bytes.putInt(offset, length);
        bytes.putShort(offset + HeaderFlyweight.TYPE_FIELD_OFFSET,
            (short)(isPadding ? HeaderFlyweight.HDR_TYPE_PAD : HeaderFlyweight.HDR_TYPE_DATA));
        if (!isPadding)
        {
            bytes.setMemory(offset + HEADER_LENGTH, length - HEADER_LENGTH, (byte)7);
            final int checked = BitUtil.align(length, HEADER_LENGTH) - HEADER_LENGTH;
            bytes.putInt(offset + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET,
                Checksums.crc32c().compute(bytes.addressOffset(), offset + HEADER_LENGTH, checked));
        }
    }

    private void withArchive(final MediaDriver driver, final Consumer<AeronArchive> use)
    {
        try (Archive archive = Archive.launch(new Archive.Context()
            .aeronDirectoryName(driver.aeronDirectoryName())
            .archiveDir(dir)
            .controlChannelEnabled(false)
            .archiveClientContext(new AeronArchive.Context().controlResponseChannel(CHANNEL))
            .replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
            .maxConcurrentRecordings(100)
            .recordChecksum(checksum)
            .segmentFileLength(SEGMENT));
            AeronArchive client = AeronArchive.connect(new AeronArchive.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .controlRequestChannel(archive.context().localControlChannel())
                .controlRequestStreamId(archive.context().localControlStreamId())
                .controlResponseChannel(CHANNEL)
                .controlResponseStreamId(1_000)))
        {
            use.accept(client);
        }
    }
}
