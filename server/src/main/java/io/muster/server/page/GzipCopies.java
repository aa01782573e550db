package io.muster.server.page;

import io.muster.node.disk.FileTrees;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPOutputStream;

/**
 * The compressed copies of files on the disk, one for each content. They last for one run of the server. A file without
 * a copy is sent as it is, so no failure of this class fails a reply. Owned by the thread of the page.
 */
final class GzipCopies
{
    private static final int FILE_BYTES_MIN = 512;
    /** A reply waits for the copy of a file up to this size, and never behind that of a larger file. */
    private static final int AWAITED_BYTES_MAX = 16 << 20;
    /** No copy begins of a larger file, or while the copies have this size. */
    private static final long BYTES_MAX = 256 << 20;
    /** No copy begins that could leave less space on the disk. */
    private static final long FREE_BYTES_MIN = 512 << 20;
    /** Each copy counts at least this size, which limits their number. */
    private static final int BLOCK_BYTES = 8 << 10;
    /** Copies in use stay, or a page above the limit would be compressed again and again. */
    private static final long IN_USE_NS = TimeUnit.MINUTES.toNanos(10);
    private static final long KEPT_NS = TimeUnit.DAYS.toNanos(1);

    private final Map<String, Copy> copies = new LinkedHashMap<>(16, 0.75f, true);
    private final Path folder;
    private final Executor owner;
    private final Executor quickWorker;
    private final Executor slowWorker;

    private boolean isFolderClean;
    private long usedBytes;

    private static final class Copy
    {
        /** Has no path if the file does not shrink. */
        final CompletableFuture<Optional<Path>> path = new CompletableFuture<>();
        long bytes;
        long usedNs;
    }

    /** @param folder is emptied before the first copy. */
    GzipCopies(final Path folder, final Executor owner, final Executor quickWorker, final Executor slowWorker)
    {
        this.folder = folder;
        this.owner = owner;
        this.quickWorker = quickWorker;
        this.slowWorker = slowWorker;
    }

    /** Returns the copy of a file, if there is or will soon be one. The future completes on the owner's thread. */
    CompletableFuture<Optional<Path>> of(final Path file, final String hash, final long nowNs)
    {
        try
        {
            final long size = Files.size(file);
            final Copy known = copies.get(hash);
            if (known != null && known.path.getNow(Optional.empty()).filter(Files::notExists).isPresent())
            {
                forget(hash);
            }
            if (!copies.containsKey(hash) && size >= FILE_BYTES_MIN && size <= BYTES_MAX && makeRoom(size, nowNs))
            {
                begin(file, hash, size);
            }
            final Copy copy = copies.get(hash);
            if (copy != null)
            {
                copy.usedNs = nowNs;
                if (copy.path.isDone() || size <= AWAITED_BYTES_MAX)
                {
                    return copy.path;
                }
            }
        }
        catch (final IOException | UncheckedIOException ignore)
        {
            // The next request tries again.
        }
        return CompletableFuture.completedFuture(Optional.empty());
    }

    private boolean makeRoom(final long size, final long nowNs) throws IOException
    {
        if (!isFolderClean)
        {
            FileTrees.delete(folder);
            isFolderClean = true;
        }
        for (final Iterator<Map.Entry<String, Copy>> oldest = copies.entrySet().iterator(); oldest.hasNext(); )
        {
            final Map.Entry<String, Copy> entry = oldest.next();
            final Copy copy = entry.getValue();
            if (!copy.path.isDone() || nowNs - copy.usedNs < (usedBytes < BYTES_MAX ? KEPT_NS : IN_USE_NS))
            {
                break;
            }
            Files.deleteIfExists(folder.resolve(entry.getKey()));
            usedBytes -= copy.bytes;
            oldest.remove();
        }
        return usedBytes < BYTES_MAX &&
            Files.createDirectories(folder).toFile().getUsableSpace() >= size + FREE_BYTES_MIN;
    }

    private void begin(final Path file, final String hash, final long size)
    {
        final Copy copy = new Copy();
        copies.put(hash, copy);
        resize(copy, size);
        CompletableFuture
            .supplyAsync(() -> write(file, hash, size), size <= AWAITED_BYTES_MAX ? quickWorker : slowWorker)
            .whenCompleteAsync((bytes, failure) ->
            {
                if (failure == null)
                {
                    resize(copy, bytes);
                }
                else
                {
                    forget(hash);
                }
                copy.path.complete(Optional.of(folder.resolve(hash)).filter((path) -> failure == null && bytes > 0));
            }, owner);
    }

    private void resize(final Copy copy, final long bytes)
    {
        usedBytes += Math.max(BLOCK_BYTES, bytes) - copy.bytes;
        copy.bytes = Math.max(BLOCK_BYTES, bytes);
    }

    private void forget(final String hash)
    {
        usedBytes -= copies.remove(hash).bytes;
    }

    /** Returns the size of the copy, or 0 if it would save less than a tenth. Runs on a worker. */
    private long write(final Path file, final String hash, final long size)
    {
        final Path copy = folder.resolve(hash);
        long keptBytes = 0;
        try
        {
            try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(copy), BLOCK_BYTES))
            {
                if (!ContentHashes.copy(file, out).equals(hash))
                {
                    throw new IOException(file + " has changed");
                }
            }
            keptBytes = Files.size(copy) <= size - size / 10 ? Files.size(copy) : 0;
            return keptBytes;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        finally
        {
            if (keptBytes == 0)
            {
                FileTrees.delete(copy);
            }
        }
    }
}
