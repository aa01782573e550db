package io.muster.node.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The sentences of a game node about its games at a stop. {@code muster down} prints them, wherever the log goes. */
public final class StopReport
{
    private static final String FILE = "last-stop.txt";
    private static final long FILE_CLOCK_ERROR_MS = 2_000;

    private final List<String> sentences = new CopyOnWriteArrayList<>();
    private final Path spoolDir;
    private volatile boolean hasBegun;

    public StopReport(final Path spoolDir)
    {
        this.spoolDir = spoolDir;
    }

    /** Keeps the sentences from now on. */
    public void begin()
    {
        hasBegun = true;
    }

    /** Any thread may call this. */
    public void add(final String sentence)
    {
        if (hasBegun)
        {
            sentences.add(sentence);
        }
    }

    /** Writes the file if there is a sentence. The log has the same sentences, so a failure loses nothing. */
    public void write()
    {
        try
        {
            if (!sentences.isEmpty())
            {
                final Path file = Files.createDirectories(spoolDir).resolve(FILE);
                DurableFiles.write(file, String.join("\n", sentences) + "\n");
            }
        }
        catch (final IOException ignore)
        {
            // The disk may be full, which the node has logged.
        }
    }

    /** Returns the sentences of a stop since an epoch time, or none. A file from the future is an old one. */
    public List<String> readSince(final long epochMs)
    {
        final Path file = spoolDir.resolve(FILE);
        try
        {
            final long writtenMs = Files.getLastModifiedTime(file).toMillis();
            return writtenMs < epochMs || writtenMs > System.currentTimeMillis() + FILE_CLOCK_ERROR_MS ?
                List.of() : Files.readAllLines(file);
        }
        catch (final IOException ex)
        {
            return List.of();
        }
    }
}
