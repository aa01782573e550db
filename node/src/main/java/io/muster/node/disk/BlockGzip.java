package io.muster.node.disk;

import io.muster.node.platform.FileModes;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;

/**
 * Files that may be compressed, and can still be read from any offset. Each method takes the plain name {@code X}, and
 * finds {@code X.gz} if there is no such file.
 * <p>
 * The compressed form is a series of gzip members, one for each MiB of content, so {@code gunzip} reads it. An extra
 * field in the header of each member has the member's length. A reader follows these lengths to the block that it
 * needs, and inflates only that block.
 */
public final class BlockGzip
{
    /** The end of the name of a compressed file. */
    public static final String SUFFIX = ".gz";

    static final int BLOCK_BYTES = 1 << 20;

    /** A header of RFC 1952 with a CRC and the extra field {@code Mu}, up to the value of that field. */
    private static final byte[] HEADER = { 0x1f, (byte)0x8b, 8, 6, 0, 0, 0, 0, 0, (byte)0xff, 8, 0, 'M', 'u', 4, 0 };
    private static final int HEADER_BYTES = HEADER.length + Integer.BYTES + Short.BYTES;
    private static final int JDK_HEADER_BYTES = 10;
    private static final int BUFFER_BYTES = 8 * 1024;

    private BlockGzip()
    {
    }

    /** Returns the path under which a file is stored. */
    public static Path stored(final Path file)
    {
        return isCompressed(file) ? compressedOf(file) : file;
    }

    /** True if only the compressed form of a file exists. */
    public static boolean isCompressed(final Path file)
    {
        return !Files.exists(file) && Files.exists(compressedOf(file));
    }

    private static Path compressedOf(final Path file)
    {
        return file.resolveSibling(file.getFileName() + SUFFIX);
    }

    /** Replaces a file by its compressed form, which gets the same permissions. */
    public static void compress(final Path file) throws IOException
    {
        try (InputStream in = Files.newInputStream(file))
        {
            DurableFiles.write(createLike(file, compressedOf(file)), (out) ->
            {
                final byte[] block = new byte[BLOCK_BYTES];
                int length = in.readNBytes(block, 0, BLOCK_BYTES);
                do
                {
                    writeMember(block, length, out);
                    length = in.readNBytes(block, 0, BLOCK_BYTES);
                }
                while (length > 0);
            });
        }
        Files.delete(file);
    }

    private static void writeMember(final byte[] block, final int length, final OutputStream out) throws IOException
    {
        final ByteArrayOutputStream member = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(member, BUFFER_BYTES))
        {
            gzip.write(block, 0, length);
        }
        final int bodyBytes = member.size() - JDK_HEADER_BYTES;
        final ByteBuffer header = newHeader().put(HEADER).putInt(HEADER_BYTES + bodyBytes);
        final CRC32 crc = new CRC32();
        crc.update(header.array(), 0, header.position());
        out.write(header.putShort((short)crc.getValue()).array());
        out.write(member.toByteArray(), JDK_HEADER_BYTES, bodyBytes);
    }

    private static ByteBuffer newHeader()
    {
        return ByteBuffer.allocate(HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static Path createLike(final Path model, final Path file) throws IOException
    {
        return FileModes.createFile(file, FileModes.of(model));
    }

    /** Writes the content of a file to a path that does not exist, and syncs it. A failure may leave a part. */
    public static void copyPlain(final Path file, final Path target) throws IOException
    {
        if (!isCompressed(file))
        {
            DurableFiles.copy(file, target);
            return;
        }
        try (InputStream in = open(file))
        {
            DurableFiles.write(createLike(compressedOf(file), target), in::transferTo);
        }
    }

    /** Returns the content of a file in either form. */
    public static InputStream open(final Path file) throws IOException
    {
        return isCompressed(file) ? inflate(Files.newInputStream(compressedOf(file))) : Files.newInputStream(file);
    }

    /** Returns the content of a compressed stream, which is closed with the result. */
    public static InputStream inflate(final InputStream compressed) throws IOException
    {
        try
        {
            return new GZIPInputStream(new FilterInputStream(compressed)
            {
                /** The JDK looks for a further member only if bytes are available at once. */
                @Override
                public int available()
                {
                    return 1;
                }
            }, BUFFER_BYTES);
        }
        catch (final IOException ex)
        {
            compressed.close();
            throw ex;
        }
    }

    /** Fills a buffer from an offset in the content of a compressed file. Stops at the end, or at damage. */
    public static void read(final Path file, final long offset, final ByteBuffer into) throws IOException
    {
        try (FileChannel channel = FileChannel.open(compressedOf(file)))
        {
            long left = offset;
            while (left >= BLOCK_BYTES && skipMember(channel))
            {
                left -= BLOCK_BYTES;
            }
            try (InputStream in = inflate(Channels.newInputStream(channel)))
            {
                in.skipNBytes(left);
                final byte[] bytes = new byte[BUFFER_BYTES];
                int length = 0;
                while (length >= 0 && into.put(bytes, 0, length).hasRemaining())
                {
                    length = in.read(bytes, 0, Math.min(bytes.length, into.remaining()));
                }
            }
        }
        catch (final ZipException | EOFException ignored)
        {
            // The position of the buffer tells how much was read.
        }
    }

    /** Returns false if the member does not name its length, as in a file that {@code gzip} has written. */
    private static boolean skipMember(final FileChannel channel) throws IOException
    {
        final ByteBuffer header = newHeader();
        final boolean hasLength = channel.read(header, channel.position()) == HEADER_BYTES &&
            Arrays.equals(HEADER, 0, HEADER.length, header.array(), 0, HEADER.length);
        if (hasLength)
        {
            channel.position(channel.position() + Integer.toUnsignedLong(header.getInt(HEADER.length)));
        }
        return hasLength;
    }
}
