package io.muster.match.rating;

import io.muster.node.disk.DurableFiles;
import io.muster.node.disk.FileIdentity;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Reader;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Stores the ratings of visitors in a text file: a line for each result, with a checksum. A thread appends and syncs
 * the new results up to ten times a second.
 * <p>
 * The file is rewritten with one line for each visitor at each start, and whenever it has grown by a quarter, or by
 * {@link #GROWTH_BYTES_MIN} if that is more. So its size depends on the number of visitors, and not on their games.
 * <p>
 * The file also stays open for reading. If it is deleted or replaced, its content is still there, and is written again.
 */
public final class RatingFile implements RatingStore, AutoCloseable
{
    /** A small file is not worth rewriting. */
    static final long GROWTH_BYTES_MIN = 4 << 20;

    /** Results that wait for the disk. Beyond it the node ends. */
    private static final int PENDING_MAX = 1 << 20;
    /** Results that share one sync. Further ones follow at once. */
    private static final int BATCH_MAX = 4_096;
    private static final int WRITE_INTERVAL_MS = 100;
    /** Without results the file is only checked. */
    private static final int CHECK_INTERVAL_MS = 1_000;
    private static final int FIELDS = 4;
    private static final int CLOSE_S = 5;

    private final ScheduledExecutorService writer =
        Executors.newSingleThreadScheduledExecutor((task) -> new Thread(task, "ratings"));
    private final BlockingQueue<SavedResult> pending = new LinkedBlockingQueue<>(PENDING_MAX);
    private final AtomicBoolean isWriteDue = new AtomicBoolean();
    private final Path file;
    private final Consumer<String> warnings;
    private final ErrorHandler onFailure;
    /** The ratings in the appended lines. A rewrite reads all others from the file, so no second table has them all. */
    private final Map<Long, Rating> appended = new HashMap<>();
    private FileChannel content;
    private FileIdentity identity;
    private long writtenSeq;
    private long rewriteAtBytes;
    private boolean hasFailed;
    private boolean isClosed;

    private record SavedResult(long resultSeq, Map<Long, Rating> changed)
    {
    }

    private interface RatingVisitor
    {
        void visit(long key, Rating rating) throws IOException;
    }

    /** @param warnings receives an error code and a sentence if the file was deleted or replaced. */
    public RatingFile(final Path file, final Consumer<String> warnings, final ErrorHandler onFailure)
    {
        this.file = file.toAbsolutePath();
        this.warnings = warnings;
        this.onFailure = onFailure;
    }

    /** Reads a file without changing it. @throws IOException if a node would refuse it. */
    public static void check(final Path file) throws IOException
    {
        read(file, (key, rating) -> {});
    }

    /** A torn last line is dropped. Damage before it stops the node, and leaves the file as it is. */
    @Override
    public long load(final Map<Long, Rating> ratings)
    {
        try
        {
            final long resultSeq = Files.exists(file) ? read(file, ratings::put) : 0;
            writtenSeq = resultSeq;
            rewrite(ratings, (out) -> {});
            writer.scheduleWithFixedDelay(this::writePending, 0, CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
            return resultSeq;
        }
        catch (final IOException ex)
        {
            throw failure(ex);
        }
    }

    private static long read(final Path file, final RatingVisitor visitor) throws IOException
    {
        try (BufferedReader in = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1))
        {
            return read(in, visitor);
        }
    }

    /** Visits the ratings in the order of their lines, and returns the number of the last result. */
    private static long read(final BufferedReader in, final RatingVisitor visitor) throws IOException
    {
        long resultSeq = 0;
        String line = in.readLine();
        for (; line != null && line.equals(withChecksum(line.substring(line.indexOf(' ') + 1)));
            line = in.readLine())
        {
            final String[] words = line.split(" ");
            resultSeq = Long.parseLong(words[1]);
            for (int i = 2; i < words.length; i += FIELDS)
            {
                visitor.visit(Long.parseLong(words[i]), new Rating(Double.parseDouble(words[i + 1]),
                    Double.parseDouble(words[i + 2]), Double.parseDouble(words[i + 3])));
            }
        }
        if (line != null && (resultSeq == 0 && !line.matches("[-0-9.E \\x00]*") || in.readLine() != null))
        {
            throw new IOException("the line after result " + resultSeq + " is damaged");
        }
        return resultSeq;
    }

    @Override
    public void save(final long resultSeq, final Map<Long, Rating> changed)
    {
        if (!pending.offer(new SavedResult(resultSeq, changed)))
        {
            throw ErrorCode.RATINGS_UNUSABLE.exception(file + ": " + PENDING_MAX + " results wait for the disk");
        }
        if (!writer.isShutdown() && isWriteDue.compareAndSet(false, true))
        {
            writer.schedule(this::writePending, WRITE_INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** Writes nothing after a failure, since a line behind a torn one would damage the file. */
    private void writePending()
    {
        try
        {
            isWriteDue.set(false);
            while (!hasFailed && !isClosed)
            {
                restoreIfLost();
                final List<SavedResult> batch = new ArrayList<>();
                if (pending.drainTo(batch, BATCH_MAX) == 0)
                {
                    return;
                }
                write(batch);
            }
        }
        catch (final Throwable thrown)
        {
            hasFailed = true;
            onFailure.onError(thrown instanceof IOException cause ? failure(cause) : thrown);
        }
    }

    /** A new file would have the latest number and only the latest ratings, and the next start would trust it. */
    private void restoreIfLost() throws IOException
    {
        final Optional<CodedException> loss = identity.loss();
        if (loss.isPresent())
        {
            compact();
            warnings.accept(loss.get().getMessage() + "; it was written again with all ratings");
        }
    }

    private void write(final List<SavedResult> batch) throws IOException
    {
        DurableFiles.append(file, (out) ->
        {
            for (final SavedResult result : batch)
            {
                writeLine(out, result.resultSeq, result.changed);
                appended.putAll(result.changed);
                writtenSeq = result.resultSeq;
            }
        });
        if (content.size() >= rewriteAtBytes)
        {
            compact();
        }
    }

    private void compact() throws IOException
    {
        final Reader old = Channels.newReader(content.position(0), StandardCharsets.ISO_8859_1);
        rewrite(appended, (out) -> read(new BufferedReader(old), (key, rating) ->
        {
            if (!appended.containsKey(key))
            {
                writeLine(out, writtenSeq, Map.of(key, rating));
            }
        }));
        appended.clear();
    }

    /** Replaces the file by one with a line for each visitor. @param others writes the lines of further visitors. */
    private void rewrite(final Map<Long, Rating> ratings, final DurableFiles.FileContent others) throws IOException
    {
        DurableFiles.createDirectories(file.getParent());
        DurableFiles.write(file, (out) ->
        {
            others.writeTo(out);
            for (final Map.Entry<Long, Rating> entry : ratings.entrySet())
            {
                writeLine(out, writtenSeq, Map.of(entry.getKey(), entry.getValue()));
            }
            if (ratings.isEmpty() && writtenSeq > 0)
            {
                writeLine(out, writtenSeq, Map.of());
            }
        });
        CloseHelper.close(content);
        content = FileChannel.open(file);
        identity = FileIdentity.of(file).orElseThrow(() -> new IOException("the file was deleted"));
        rewriteAtBytes = content.size() + Math.max(GROWTH_BYTES_MIN, content.size() / 4);
    }

    private static void writeLine(final OutputStream out, final long resultSeq, final Map<Long, Rating> ratings)
        throws IOException
    {
        final StringBuilder text = new StringBuilder().append(resultSeq);
        ratings.forEach(
            (key, it) -> text.append(" " + key + " " + it.mean() + " " + it.deviation() + " " + it.volatility()));
        out.write((withChecksum(text.toString()) + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    private static String withChecksum(final String text)
    {
        final CRC32C checksum = new CRC32C();
        checksum.update(text.getBytes(StandardCharsets.ISO_8859_1));
        return checksum.getValue() + " " + text;
    }

    private CodedException failure(final IOException cause)
    {
        return ErrorCode.RATINGS_UNUSABLE.exception(file + ": " + cause, cause);
    }

    /** Writes the results that wait, for five seconds at most. */
    @Override
    public void close()
    {
        if (!writer.isShutdown())
        {
            writer.execute(() ->
            {
                if (content != null)
                {
                    writePending();
                    CloseHelper.quietClose(content);
                    isClosed = true;
                }
            });
            writer.shutdown();
        }
        try
        {
            writer.awaitTermination(CLOSE_S, TimeUnit.SECONDS);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }
}
