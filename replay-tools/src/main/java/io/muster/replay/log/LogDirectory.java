package io.muster.replay.log;

import io.muster.master.recording.CorruptionException;
import io.muster.master.recording.ReplicaFiles;
import io.muster.node.capture.CaptureReader;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Opens the directory of a replica that is named on a command line. */
public final class LogDirectory
{
    private LogDirectory()
    {
    }

    /** @throws CodedException NO_LOG. */
    public static ReplicaFiles open(final Path dir)
    {
        try
        {
            return ReplicaFiles.open(dir);
        }
        catch (final CorruptionException ex)
        {
            if (isCapture(dir))
            {
                throw ErrorCode.NO_LOG.exception(dir + " is the capture of a node, not the log of a" +
                    " master; './muster log dump " + dir + "' prints it");
            }
            throw ErrorCode.NO_LOG.exception(ex.getMessage(), ex);
        }
    }

    /** True if a directory holds the capture of a session or game node. */
    public static boolean isCapture(final Path dir)
    {
        try
        {
            return CaptureReader.isCapture(dir);
        }
        catch (final UncheckedIOException ex)
        {
            throw ErrorCode.NO_LOG.exception(dir + " cannot be read: " + ex.getCause());
        }
    }

    /** @throws CodedException OPTION_INVALID if an output file is inside the directory that is read. */
    public static void rejectInside(final Path dir, final Path file)
    {
        if (file != null && file.toAbsolutePath().normalize().startsWith(dir.toAbsolutePath().normalize()))
        {
            throw ErrorCode.OPTION_INVALID.exception(file + " is inside " + dir + ", which is never written to");
        }
    }
}
