package io.muster.node.capture;

import io.muster.node.disk.DurableFiles;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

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

    /** Begins to delete what killed compressions have left. Their thread does that, so none of them is running. */
    static void deletePartials(final Path dir)
    {
        final File[] partials =
            dir.toFile().listFiles((same, name) -> name.endsWith(CompressedFile.SUFFIX + DurableFiles.PARTIAL));
        if (partials != null && partials.length > 0)
        {
            THREAD.execute(() -> Stream.of(partials).forEach(File::delete));
        }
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
