package io.muster.node.platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * The modes of files, as texts such as {@code rw-r--r--}. Windows has no modes, and there a file inherits the access
 * rules of its folder.
 */
public final class FileModes
{
    public static final String PRIVATE_FILE = "rw-------";
    public static final String PRIVATE_FOLDER = "rwx------";

    private FileModes()
    {
    }

    /** True if the file system of a path has modes. */
    public static boolean exist(final Path path)
    {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /** Returns the attributes that create a path with a mode. @param mode null for that of the umask. */
    public static FileAttribute<?>[] attributes(final Path path, final String mode)
    {
        return mode == null || !exist(path) ? new FileAttribute<?>[0] :
            new FileAttribute<?>[]{ PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode)) };
    }

    /** Creates an empty file with a mode, and returns the file. */
    public static Path createFile(final Path file, final String mode) throws IOException
    {
        return Files.createFile(file, attributes(file, mode));
    }

    /** Returns the mode of a path, or null without modes. */
    public static String of(final Path path) throws IOException
    {
        return exist(path) ? PosixFilePermissions.toString(Files.getPosixFilePermissions(path)) : null;
    }

    /** @param mode null changes nothing. */
    public static void set(final Path path, final String mode) throws IOException
    {
        if (mode != null && exist(path))
        {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
        }
    }

    /**
     * True if a file is on a drive of Windows that WSL has mounted. All files there show the same mode, whatever they
     * were created with, and Windows decides about the access.
     */
    public static boolean areIgnoredFor(final Path file)
    {
        if (!Platform.isWsl())
        {
            return false;
        }
        try
        {
            final Path probe = Files.createTempFile(file.toRealPath().getParent(), ".mode", "");
            try
            {
                return !PRIVATE_FILE.equals(of(probe));
            }
            finally
            {
                Files.delete(probe);
            }
        }
        catch (final IOException readOnly)
        {
            return false;
        }
    }
}
