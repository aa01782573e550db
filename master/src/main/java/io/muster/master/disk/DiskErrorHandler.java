package io.muster.master.disk;

import io.aeron.archive.client.ArchiveException;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.ErrorHandler;

import java.io.IOException;

/**
 * Finds disk errors among the errors of the archive and the consensus module: failed reads, writes and syncs, and a
 * full disk. Each is passed on with an error code that stops the replica. After a failed sync the kernel may have
 * discarded unwritten data and may report the next sync as successful, so the replica must read its files again.
 * The threads of the archive and the consensus module call this handler.
 */
public final class DiskErrorHandler implements ErrorHandler
{
    private final ErrorHandler next;

    /** @param next receives every error, disk errors as {@link CodedException}. */
    public DiskErrorHandler(final ErrorHandler next)
    {
        this.next = next;
    }

    @Override
    public void onError(final Throwable thrown)
    {
        next.onError(CodedException.of(thrown).error() == ErrorCode.BUG ? withErrorCode(thrown) : thrown);
    }

    private static Throwable withErrorCode(final Throwable thrown)
    {
        if (isDiskFull(thrown))
        {
            return new CodedException(ErrorCode.DISK_FULL, "the archive has no space left: " + thrown, thrown);
        }
        return !isDiskError(thrown) ? thrown : new CodedException(
            ErrorCode.DISK_FAILED, "the archive cannot read or write its files: " + thrown, thrown);
    }

    private static boolean isDiskFull(final Throwable thrown)
    {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause())
        {
            if (cause instanceof final ArchiveException refusal &&
                refusal.errorCode() == ArchiveException.STORAGE_SPACE)
            {
                return true;
            }
        }
        return false;
    }

    /** A missing file, or a channel that was closed during a call, raises a subclass of IOException instead. */
    private static boolean isDiskError(final Throwable thrown)
    {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause())
        {
            if (cause.getClass() == IOException.class)
            {
                return true;
            }
        }
        return false;
    }
}
