package io.muster.node.capture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/** Compresses the closed files of captures, one at a time, on a thread for which no writer waits. */
final class CaptureCompression
{
    static final Executor THREAD = Executors.newSingleThreadExecutor((task) ->
    {
        final Thread thread = new Thread(task, "compress-captures");
        thread.setDaemon(true);
        return thread;
    });

    private CaptureCompression()
    {
    }

    /** Begins to compress the files that are older than the file that is being written. */
    static void before(final Path written)
    {
        THREAD.execute(() ->
        {
            try
            {
                for (final Path file : CaptureFileReader.list(written.getParent()))
                {
                    final Path plain = CompressedFile.plainOf(file);
                    if (plain.compareTo(written) < 0 && Files.exists(plain))
                    {
                        CompressedFile.compress(plain);
                    }
                }
            }
            catch (final IOException | UncheckedIOException ex)
            {
                // The disk is full, or a file was deleted. The files stay readable, and the next roll tries again.
            }
        });
    }
}
