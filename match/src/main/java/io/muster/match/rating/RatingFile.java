package io.muster.match.rating;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;

import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;

/**
 * Stores the ratings of visitors in a text file: a line for each result, with a checksum. Each start rewrites it with a
 * line for each visitor.
 */
public final class RatingFile implements RatingStore, AutoCloseable
{
    private static final int PENDING_MAX = 1 << 20;
    private static final int FIELDS = 4;
    private static final int CLOSE_S = 5;

    private final ExecutorService writer = new ThreadPoolExecutor(0, 1, 1, TimeUnit.MINUTES,
        new LinkedBlockingQueue<>(PENDING_MAX), (task) -> new Thread(task, "ratings"));
    private Path file;
    private final ErrorHandler onFailure;
    private Writer out;

    public RatingFile(final Path file, final ErrorHandler onFailure)
    {
        this.file = file.toAbsolutePath();
        this.onFailure = onFailure;
    }

    /** A torn last line is dropped. Damage before it stops the node, and leaves the file as it is. */
    @Override
    public long load(final Map<Long, Rating> ratings)
    {
        try
        {
            Files.createDirectories(file.getParent());
            final long resultSeq = Files.exists(file) ? read(ratings) : 0;
            final Path next = file.resolveSibling(file.getFileName() + ".new");
            final FileOutputStream stream = new FileOutputStream(next.toFile());
            out = new OutputStreamWriter(stream, StandardCharsets.US_ASCII);
            for (final Map.Entry<Long, Rating> entry : ratings.entrySet())
            {
                out.write(lineOf(resultSeq, Map.of(entry.getKey(), entry.getValue())));
            }
            if (ratings.isEmpty() && resultSeq > 0)
            {
                out.write(lineOf(resultSeq, Map.of()));
            }
            out.flush();
            stream.getFD().sync();
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
            return resultSeq;
        }
        catch (final IOException ex)
        {
            throw failure(ex);
        }
    }

    private long read(final Map<Long, Rating> ratings) throws IOException
    {
        long resultSeq = 0;
        try (BufferedReader in = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1))
        {
            String line = in.readLine();
            for (; line != null && line.equals(withChecksum(line.substring(line.indexOf(' ') + 1)));
                line = in.readLine())
            {
                final String[] words = line.split(" ");
                resultSeq = Long.parseLong(words[1]);
                for (int i = 2; i < words.length; i += FIELDS)
                {
                    ratings.put(Long.valueOf(words[i]), new Rating(Double.parseDouble(words[i + 1]),
                        Double.parseDouble(words[i + 2]), Double.parseDouble(words[i + 3])));
                }
            }
            if (line != null && (resultSeq == 0 && !line.matches("[-0-9.E \\x00]*") || in.readLine() != null))
            {
                throw new IOException("the line after result " + resultSeq + " is damaged");
            }
        }
        return resultSeq;
    }

    @Override
    public void save(final long resultSeq, final Map<Long, Rating> changed)
    {
        writer.execute(() ->
        {
            try
            {
                out.write(lineOf(resultSeq, changed));
                out.flush();
            }
            catch (final IOException ex)
            {
                onFailure.onError(failure(ex));
            }
        });
    }

    private static String lineOf(final long resultSeq, final Map<Long, Rating> ratings)
    {
        final StringBuilder text = new StringBuilder().append(resultSeq);
        ratings.forEach(
            (key, it) -> text.append(" " + key + " " + it.mean() + " " + it.deviation() + " " + it.volatility()));
        return withChecksum(text.toString()) + "\n";
    }

    private static String withChecksum(final String text)
    {
        final CRC32C checksum = new CRC32C();
        checksum.update(text.getBytes(StandardCharsets.ISO_8859_1));
        return checksum.getValue() + " " + text;
    }

    private CodedException failure(final IOException cause)
    {
        return ErrorCode.RATINGS_UNUSABLE.exception(file + ": " + cause.getMessage(), cause);
    }

    @Override
    public void close()
    {
        writer.shutdown();
        try
        {
            writer.awaitTermination(CLOSE_S, TimeUnit.SECONDS);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        CloseHelper.quietClose(out);
    }
}
