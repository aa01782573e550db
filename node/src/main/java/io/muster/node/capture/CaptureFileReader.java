package io.muster.node.capture;

import io.muster.codecs.CaptureBatchDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import org.agrona.BitUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Reads one file of a capture, batch by batch. The files of Chronicle Queue consist of documents, each at a multiple of
 * four bytes and preceded by a word with its length and two flags: metadata and incomplete
 * (https://github.com/OpenHFT/RFC, Size Prefixed Blob). Chronicle's own reader maps files, trusts their lengths and has
 * no checksums. This reader also copes with files that are truncated, corrupt or still being written.
 */
final class CaptureFileReader implements AutoCloseable
{
    static final String SUFFIX = ".cq4";

    private static final int NOT_COMPLETE = 0x8000_0000;
    private static final int META_DATA = 0x4000_0000;
    private static final int LENGTH = 0x3FFF_FFFF;
    private static final int END_OF_FILE = NOT_COMPLETE | META_DATA;
    private static final int BATCH_BYTES_MIN = MessageHeaderDecoder.ENCODED_LENGTH + CaptureBatchDecoder.BLOCK_LENGTH;
    static final int BATCH_BYTES_MAX = 2 << 20;
    private static final byte[] ZEROS = new byte[16 << 10];

    private final Path path;
    /** At most one of these two is open. */
    private FileChannel channel;
    private CompressedFile compressed;
    private long size;
    private final ByteBuffer window = ByteBuffer.allocate(2 * BATCH_BYTES_MAX).order(ByteOrder.LITTLE_ENDIAN);
    private final UnsafeBuffer buffer = new UnsafeBuffer(window);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CaptureBatchDecoder batch = new CaptureBatchDecoder();
    private final CRC32C crc = new CRC32C();
    /** The file offset at which the window begins. */
    private long windowAt;
    private long at;
    private int batchOffset;
    private int batchLength;
    private String corruption;
    private boolean isTruncated;

    CaptureFileReader(final Path path)
    {
        this.path = path;
        try
        {
            open();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        window.limit(0);
    }

    /** The file may have been compressed since it was listed. */
    private void open() throws IOException
    {
        try
        {
            channel = FileChannel.open(CompressedFile.plainOf(path), StandardOpenOption.READ);
            size = channel.size();
        }
        catch (final NoSuchFileException isCompressed)
        {
            compressed = new CompressedFile(CompressedFile.of(path));
            size = compressed.size();
        }
    }

    /** Returns the files of a capture, oldest first. A file that exists in both forms is listed once. */
    static List<Path> list(final Path dir)
    {
        try (Stream<Path> files = Files.list(dir))
        {
            return files.map(CompressedFile::plainOf).filter((file) -> file.getFileName().toString().endsWith(SUFFIX))
                .distinct().sorted().map((file) -> Files.exists(file) ? file : CompressedFile.of(file)).toList();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    Path path()
    {
        return path;
    }

    /** Advances to the next batch. @return false at the end of the file, or if it is corrupt. */
    boolean next()
    {
        if (corruption != null)
        {
            return false;
        }
        while (has(at, Integer.BYTES))
        {
            final int word = buffer.getInt((int)(at - windowAt), ByteOrder.LITTLE_ENDIAN);
            if (word == END_OF_FILE)
            {
                return false;
            }
            if (word == 0)
            {
                return isEndAt(at);
            }
            if ((word & NOT_COMPLETE) != 0)
            {
                return isBrokenOffAt(at);
            }
            final long body = at + Integer.BYTES;
            final int length = word & LENGTH;
            if (body + length > size || length == 0)
            {
                return fail("at byte " + at + " a document of " + length + " bytes exceeds the end of the file");
            }
            if ((word & META_DATA) == 0)
            {
                return take(body, length);
            }
            if (isWhole(body, length) || batchIn(body, body + length) >= 0)
            {
                return fail("at byte " + at + " a metadata document of Chronicle contains batches");
            }
            at = BitUtil.align(body + length, Integer.BYTES);
        }
        return compressed != null && compressed.isCut() && fail("the archive is cut off at byte " + size);
    }

    private boolean take(final long body, final int length)
    {
        if (!isWhole(body, length))
        {
            return fail("at byte " + at + " there is no valid batch of a capture");
        }
        batchOffset = (int)(body - windowAt);
        batchLength = length;
        at = BitUtil.align(body + length, Integer.BYTES);
        return true;
    }

    private boolean isWhole(final long body, final int length)
    {
        return length <= BATCH_BYTES_MAX && has(body, length) && isBatch((int)(body - windowAt), length);
    }

    private boolean isBatch(final int offset, final int length)
    {
        if (length < BATCH_BYTES_MIN)
        {
            return false;
        }
        header.wrap(buffer, offset);
        if (header.schemaId() != CaptureBatchDecoder.SCHEMA_ID ||
            header.templateId() != CaptureBatchDecoder.TEMPLATE_ID ||
            header.blockLength() < CaptureBatchDecoder.BLOCK_LENGTH ||
            header.blockLength() > length - MessageHeaderDecoder.ENCODED_LENGTH)
        {
            return false;
        }
        batch.wrapAndApplyHeader(buffer, offset, header);
        final int checked = batch.offset() + CaptureBatchDecoder.checksumEncodingOffset() + Integer.BYTES;
        crc.reset();
        crc.update(window.array(), checked, offset + length - checked);
        return batch.checksum() == (int)crc.getValue();
    }

    /** The written part ends here if only zeros follow; otherwise the file is corrupt. */
    private boolean isEndAt(final long end)
    {
        for (long place = end; has(place, Long.BYTES); place += Long.BYTES)
        {
            place += zerosAt((int)(place - windowAt), size - place);
            if (buffer.getLong((int)(place - windowAt)) != 0)
            {
                read(end);
                // The process may have written data, or truncated the file to its used length, in the meantime.
                isTruncated = window.limit() < Integer.BYTES || buffer.getInt(0) != 0;
                return !isTruncated && fail("at byte " + end + " data is missing: more follows at byte " + place);
            }
        }
        return false;
    }

    /** Returns the bytes of zero words that can be skipped. One word of the window and of the file always remains. */
    private int zerosAt(final int offset, final long bytesLeft)
    {
        final int length = (int)Math.min(ZEROS.length, Math.min(window.limit() - offset, bytesLeft) - Long.BYTES);
        final int zeros = Arrays.mismatch(window.array(), offset, offset + length, ZEROS, 0, length);
        return (zeros < 0 ? length : zeros) & -Long.BYTES;
    }

    /** An incomplete write is the last of its file, unless its word is corrupt or it has just been completed. */
    private boolean isBrokenOffAt(final long end)
    {
        final boolean isLast = batchIn(end, size) < 0;
        read(end);
        isTruncated = isLast || window.limit() < Integer.BYTES ||
            (buffer.getInt(0, ByteOrder.LITTLE_ENDIAN) & NOT_COMPLETE) == 0;
        return !isTruncated && fail("at byte " + end + " a write is incomplete, but batches follow");
    }

    private boolean fail(final String sentence)
    {
        corruption = path + ": " + sentence;
        return false;
    }

    /** Skips corrupt data up to the next valid batch. @return false if there is none. */
    boolean salvage()
    {
        corruption = null;
        final long next = batchIn(at + Integer.BYTES, size);
        at = next < 0 ? size : next;
        return next >= 0;
    }

    /** Returns the offset of the first valid batch in a range, at the word before it, or -1. */
    private long batchIn(final long from, final long to)
    {
        for (long place = from; place < to && has(place, Integer.BYTES + BATCH_BYTES_MIN); place += Integer.BYTES)
        {
            final int offset = (int)(place - windowAt);
            final int length = buffer.getInt(offset, ByteOrder.LITTLE_ENDIAN);
            if (length >= BATCH_BYTES_MIN && length <= BATCH_BYTES_MAX &&
                buffer.getShort(offset + Integer.BYTES + Short.BYTES, ByteOrder.LITTLE_ENDIAN) ==
                CaptureBatchDecoder.TEMPLATE_ID && has(place + Integer.BYTES, length) &&
                isBatch((int)(place + Integer.BYTES - windowAt), length))
            {
                return place;
            }
            if (length == 0)
            {
                place += zerosAt(offset + Integer.BYTES, size - place - Integer.BYTES);
            }
        }
        return -1;
    }

    /** Reads the given range into the window. @return false if the file is shorter. */
    private boolean has(final long place, final int length)
    {
        if (place + length > size)
        {
            return false;
        }
        if (place < windowAt || place + length > windowAt + window.limit())
        {
            read(place);
        }
        // The process that writes the file may have truncated it to its used length since it was opened.
        return place + length <= windowAt + window.limit();
    }

    private void read(final long place)
    {
        try
        {
            window.clear();
            windowAt = place;
            int read = 0;
            while (window.hasRemaining() && read >= 0)
            {
                read = channel != null ? channel.read(window, place + window.position()) :
                    compressed.read(window, place + window.position());
            }
            window.flip();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns the buffer that contains the batch. */
    UnsafeBuffer buffer()
    {
        return buffer;
    }

    /** Returns the current batch. */
    CaptureBatchDecoder batch()
    {
        return batch;
    }

    /** Returns the offset of the first message in the batch. */
    int messagesOffset()
    {
        return batchOffset + MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
    }

    /** Returns the offset after the batch. */
    int batchEnd()
    {
        return batchOffset + batchLength;
    }

    /** Returns the schema version with which the batch was written. */
    int version()
    {
        return header.version();
    }

    /** Returns the description of the corruption with file and offset, or null. */
    String corruption()
    {
        return corruption;
    }

    /** True if the file ends with an incomplete write: its process was killed, or is still writing. */
    boolean isTruncated()
    {
        return isTruncated;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(channel, compressed);
    }
}
