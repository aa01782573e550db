package io.muster.master.disk;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.ErrorHandler;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Ends the process when an error has terminated one of its threads. A replica without its archive thread, for example,
 * would otherwise continue to report that it is up. A memory-mapped file that cannot grow on a full disk causes such
 * errors. The failed thread calls this handler.
 */
public final class ThreadFailureHandler implements Thread.UncaughtExceptionHandler
{
    private static final long FULL_BYTES = 1 << 20;

    private final Path dir;
    private final ErrorHandler onFailure;

    /** @param dir a directory on the disk that may be full. */
    public ThreadFailureHandler(final Path dir, final ErrorHandler onFailure)
    {
        this.dir = dir;
        this.onFailure = onFailure;
    }

    @Override
    public void uncaughtException(final Thread thread, final Throwable thrown)
    {
        onFailure.onError(thrown instanceof InternalError ? reason(thread, thrown) : thrown);
    }

    private CodedException reason(final Thread thread, final Throwable thrown)
    {
        return isFull() ?
            new CodedException(ErrorCode.DISK_FULL, "there is no space left under " + dir, thrown) :
            new CodedException(ErrorCode.DISK_FAILED,
                "cannot read or write a memory-mapped file, in " + thread.getName() + ": " + thrown, thrown);
    }

    private boolean isFull()
    {
        try
        {
            return Files.getFileStore(dir).getUsableSpace() < FULL_BYTES;
        }
        catch (final IOException ex)
        {
            return false;
        }
    }
}
