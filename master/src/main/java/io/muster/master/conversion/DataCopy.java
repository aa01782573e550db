package io.muster.master.conversion;

import io.muster.node.disk.DurableFiles;
import io.muster.node.disk.FileTrees;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** The copy of old data with which the earlier release can start again. Any thread may use this class. */
public final class DataCopy
{
    private DataCopy()
    {
    }

    /** Returns the place of the copy of a directory. */
    public static Path in(final Path dir)
    {
        return dir.resolve("before-upgrade");
    }

    /**
     * Copies parts of a directory that is not converted yet. The copy appears whole or not at all. It replaces an
     * earlier copy, since the old release may have continued after a start that was refused.
     *
     * @param names    files and directories in {@code dir}, which need not exist. Nothing may write to them.
     * @param progress receives a line for the operator.
     * @throws CodedException DISK_FULL or DIRECTORY_UNWRITABLE.
     */
    public static void make(final Path dir, final List<String> names, final Consumer<String> progress)
    {
        final Path copy = in(dir);
        final Path partial = copy.resolveSibling(copy.getFileName() + DurableFiles.PARTIAL);
        if (Files.isSymbolicLink(copy))
        {
            throw ErrorCode.DIRECTORY_UNWRITABLE.exception(copy + " is a symbolic link, and the data of an earlier " +
                "release are to be copied to that name; remove the link, and move the copy after the start");
        }
        try
        {
            FileTrees.delete(partial);
            DurableFiles.createDirectories(partial);
            for (final String name : names)
            {
                if (Files.exists(dir.resolve(name)))
                {
                    progress.accept("copying " + name + " of an earlier release to " + copy);
                    DurableFiles.copy(dir.resolve(name), partial.resolve(name));
                }
            }
            FileTrees.delete(copy);
            DurableFiles.rename(partial, copy);
        }
        catch (final IOException | UncheckedIOException ex)
        {
            CloseHelper.quietClose(() -> FileTrees.delete(partial));
            throw (CodedException.isDiskFull(ex) ? ErrorCode.DISK_FULL : ErrorCode.DIRECTORY_UNWRITABLE)
                .exception("cannot copy the data of an earlier release to " + copy + ": " + ex, ex);
        }
    }
}
