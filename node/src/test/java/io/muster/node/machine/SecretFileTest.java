package io.muster.node.machine;

import io.muster.node.error.CodedException;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SecretFileTest
{
    @TempDir
    private Path folder;

    /** The second one is the mode of a mounted Kubernetes secret. */
    @ParameterizedTest
    @ValueSource(strings = {"rw-------", "r--r-----", "r--------", "rw-r-----"})
    void shouldAcceptAFileThatOnlyItsOwnerAndGroupCanRead(final String mode) throws IOException
    {
        SecretFile.checkPermissions("node.statusTokenFile", file(mode));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-r--r--", "rw-rw----", "rw-----w-", "rwx------"})
    void shouldRefuseAFileThatOtherUsersCanAccess(final String mode) throws IOException
    {
        final Path file = file(mode);

        final CodedException ex = assertThrows(
            CodedException.class, () -> SecretFile.checkPermissions("node.statusTokenFile", file));

        assertTrue(ex.getMessage().startsWith("M0102 node.statusTokenFile: the mode of " + file + " is " + mode),
            ex::getMessage);
    }

    private Path file(final String mode) throws IOException
    {
        final Path file = Files.writeString(folder.resolve("secret"), "secret");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }
}
