package io.muster.node.capture;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.github.luben.zstd.util.Native;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * A closed file of a capture as a ZIP archive. Each entry has the next block of the file as a frame of Zstandard, so a
 * reader can go to any offset, and damage costs one block. {@code unzip -p | zstd -d} gives the original file. Where
 * the native library does not load, the entries are deflated.
 */
final class CompressedFile implements AutoCloseable
{
    static final String SUFFIX = ".zip";

    private static final String FRAME = ".zst";
    private static final int BLOCK_BYTES = 1 << 20;
    /** Stands for the bytes of a damaged block. These form no valid document, and no end of the file. */
    private static final byte DAMAGED = 1;

    private final ZipFile zip;
    private final List<? extends ZipEntry> blocks;
    private final byte[] block = new byte[BLOCK_BYTES];
    private final long size;
    private int loaded = -1;
    private boolean isCut;

    CompressedFile(final Path path) throws IOException
    {
        zip = open(path);
        blocks = zip.stream().toList();
        if (!blocks.isEmpty() && blocks.get(0).getName().endsWith(FRAME) && !hasZstd())
        {
            zip.close();
            throw ErrorCode.DIRECTORY_UNWRITABLE.exception("cannot read " + path + ": the library of Zstandard does " +
                "not load from the temporary directory; name another with JAVA_TOOL_OPTIONS=-DZstdTempFolder=DIR");
        }
        size = blocks.isEmpty() ? 0 : (blocks.size() - 1L) * BLOCK_BYTES + load(blocks.size() - 1);
    }

    /** A cut archive has lost its directory, which comes last. A temporary copy of its entries gets a new one. */
    private ZipFile open(final Path path) throws IOException
    {
        try
        {
            return new ZipFile(path.toFile());
        }
        catch (final ZipException | EOFException ex)
        {
            isCut = true;
        }
        // A capture has secrets, and only this user can enter such a directory.
        final Path copy = Files.createTempDirectory("muster-capture").resolve(path.getFileName());
        try
        {
            DurableFiles.write(copy, (out) -> copyEntries(path, out));
            return new ZipFile(copy.toFile(), ZipFile.OPEN_READ | ZipFile.OPEN_DELETE);
        }
        finally
        {
            copy.toFile().delete();
            copy.getParent().toFile().delete();
        }
    }

    private static void copyEntries(final Path cut, final OutputStream to) throws IOException
    {
        final ZipOutputStream out = new ZipOutputStream(to);
        out.setLevel(Deflater.BEST_SPEED);
        try (ZipInputStream in = new ZipInputStream(new BufferedInputStream(Files.newInputStream(cut))))
        {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry())
            {
                out.putNextEntry(new ZipEntry(entry.getName()));
                in.transferTo(out);
            }
        }
        catch (final ZipException | EOFException | IllegalArgumentException end)
        {
            // The copy has all that precedes the cut.
        }
        out.finish();
        out.flush();
    }

    private static boolean hasZstd()
    {
        try
        {
            Native.load();
            return true;
        }
        catch (final LinkageError ex)
        {
            return false;
        }
    }

    /** Returns the name that a file has after its compression. */
    static Path of(final Path plain)
    {
        return plain.resolveSibling(plainOf(plain).getFileName() + SUFFIX);
    }

    /** Returns the file that a compression writes, and that a kill leaves behind. */
    static Path partialOf(final Path plain)
    {
        return plain.resolveSibling(of(plain).getFileName() + DurableFiles.PARTIAL);
    }

    /** Returns the name that a file had before its compression. */
    static Path plainOf(final Path file)
    {
        return file.resolveSibling(file.getFileName().toString().replaceFirst("\\.zip$", ""));
    }

    /** Replaces a closed file by its compressed form, with the same time. A failure leaves the file as it is. */
    static void compress(final Path plain) throws IOException
    {
        final FileTime written = Files.getLastModifiedTime(plain);
        DurableFiles.write(of(plain), (out) -> write(plain, out, hasZstd()));
        Files.setLastModifiedTime(of(plain), written);
        if (!Files.deleteIfExists(plain))
        {
            // The file has given way meanwhile, and later files may have too.
            Files.deleteIfExists(of(plain));
        }
    }

    static void write(final Path plain, final OutputStream to, final boolean hasZstd) throws IOException
    {
        try (InputStream in = Files.newInputStream(plain))
        {
            final ZipOutputStream out = new ZipOutputStream(to);
            final byte[] bytes = new byte[BLOCK_BYTES];
            final byte[] entry = hasZstd ? new byte[(int)Zstd.compressBound(BLOCK_BYTES)] : bytes;
            out.setLevel(hasZstd ? Deflater.NO_COMPRESSION : Deflater.BEST_SPEED);
            for (int number = 0, length; (length = in.readNBytes(bytes, 0, BLOCK_BYTES)) > 0; number++)
            {
                out.putNextEntry(new ZipEntry(number + (hasZstd ? FRAME : "")));
                out.write(entry, 0,
                    hasZstd ? (int)Zstd.compressByteArray(entry, 0, entry.length, bytes, 0, length, 1) : length);
            }
            out.finish();
            out.flush();
        }
    }

    /** True if the end of the archive is missing. */
    boolean isCut()
    {
        return isCut;
    }

    /** Returns the length of the original file, or of the blocks before a cut. */
    long size()
    {
        return size;
    }

    /** Reads as {@link java.nio.channels.FileChannel#read(ByteBuffer, long)} would in the original file. */
    int read(final ByteBuffer into, final long place)
    {
        if (place >= size())
        {
            return -1;
        }
        if (place / BLOCK_BYTES != loaded)
        {
            load((int)(place / BLOCK_BYTES));
        }
        final int offset = (int)(place % BLOCK_BYTES);
        final int length = (int)Math.min(Math.min(into.remaining(), BLOCK_BYTES - offset), size() - place);
        into.put(block, offset, length);
        return length;
    }

    /** Returns the length of the block. A damaged block counts as full. */
    private int load(final int number)
    {
        loaded = number;
        Arrays.fill(block, DAMAGED);
        final ZipEntry entry = blocks.get(number);
        try (InputStream stored = zip.getInputStream(entry);
            InputStream in = entry.getName().endsWith(FRAME) ? new ZstdInputStreamNoFinalizer(stored) : stored)
        {
            return in.readNBytes(block, 0, BLOCK_BYTES);
        }
        catch (final IOException damaged)
        {
            // The checksums of the batches show how much of the block is left.
            return BLOCK_BYTES;
        }
    }

    @Override
    public void close() throws IOException
    {
        zip.close();
    }
}
