package io.muster.node.text;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.CloseHelper;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** The bytes of a file, up to a limit. Every failure becomes a coded error that names the file and the cause. */
final class FileBytes implements AutoCloseable
{
    private final String name;
    private final long bytesMax;
    private final ErrorCode error;
    private final InputStream stream;

    private long bytesRead;

    FileBytes(final Path file, final long bytesMax, final ErrorCode error)
    {
        this.name = file.toString();
        this.bytesMax = bytesMax;
        this.error = error;
        try
        {
            if (Files.isDirectory(file))
            {
                throw unreadable("it is a directory", null);
            }
            checkSize(Files.size(file));
            stream = Files.newInputStream(file);
        }
        catch (final IOException ex)
        {
            throw unreadable(causeOf(ex), ex);
        }
    }

    FileBytes(final String name, final byte[] bytes, final ErrorCode error)
    {
        this.name = name;
        this.bytesMax = bytes.length;
        this.error = error;
        stream = new ByteArrayInputStream(bytes);
    }

    /** Returns the next bytes; fewer than {@code count} only at the end. A pipe reveals its size only here. */
    byte[] next(final int count)
    {
        try
        {
            final byte[] bytes = stream.readNBytes((int)Math.min(count - 1L, bytesMax - bytesRead) + 1);
            bytesRead += bytes.length;
            checkSize(bytesRead);
            return bytes;
        }
        catch (final IOException ex)
        {
            throw unreadable(causeOf(ex), ex);
        }
    }

    private void checkSize(final long bytes)
    {
        if (bytes > bytesMax)
        {
            throw unreadable("it is larger than " + (bytesMax % (1 << 20) == 0 ? (bytesMax >> 20) + " MiB" :
                bytesMax % (1 << 10) == 0 ? (bytesMax >> 10) + " KiB" : bytesMax + " bytes"), null);
        }
    }

    private static String causeOf(final IOException ex)
    {
        if (ex instanceof NoSuchFileException)
        {
            return "there is no such file";
        }
        if (ex instanceof AccessDeniedException)
        {
            return "the user " + System.getProperty("user.name") + " has no permission to read it";
        }
        return ex instanceof FileSystemException failure ? failure.getReason() : ex.getMessage();
    }

    CodedException unreadable(final String cause, final IOException exceptionOrNull)
    {
        return error.exception("cannot read " + name + ": " + cause, exceptionOrNull);
    }

    CodedException malformed(final long line, final String cause)
    {
        return error.exception(name + ":" + line + ": " + cause);
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(stream);
    }
}
