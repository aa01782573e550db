package io.muster.node.machine;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Checks that a file with a secret is accessible only to those who need it. */
public final class SecretFile
{
    /** A container gets its secrets as files of root with mode 0440, which it reads as a member of their group. */
    private static final Set<PosixFilePermission> FORBIDDEN = Set.of(
        PosixFilePermission.OWNER_EXECUTE,
        PosixFilePermission.GROUP_WRITE,
        PosixFilePermission.GROUP_EXECUTE,
        PosixFilePermission.OTHERS_READ,
        PosixFilePermission.OTHERS_WRITE,
        PosixFilePermission.OTHERS_EXECUTE);

    private SecretFile()
    {
    }

    /**
     * Checks that only the owner and the group of a file can read it, and only the owner can write it.
     *
     * @param setting the name of the setting that names the file, for the message.
     * @throws CodedException CONFIG_MALFORMED.
     * @throws IOException    if the file cannot be read.
     */
    public static void checkPermissions(final String setting, final Path file) throws IOException
    {
        if (!file.getFileSystem().supportedFileAttributeViews().contains("posix"))
        {
            return;
        }
        final Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
        if (permissions.stream().anyMatch(FORBIDDEN::contains))
        {
            throw new CodedException(ErrorCode.CONFIG_MALFORMED, setting + ": the mode of " + file + " is " +
                PosixFilePermissions.toString(permissions) + ", but must be 0600, or 0440 for a mounted secret");
        }
    }
}
