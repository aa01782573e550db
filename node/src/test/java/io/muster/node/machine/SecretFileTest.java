package io.muster.node.machine;

import io.muster.node.error.CodedException;
import io.muster.node.status.AccessToken;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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

    @Test
    void shouldReadTokensAndPasswordsAsWindowsSavesThem() throws IOException
    {
        final String token = "a1".repeat(16);
        final Path file = Files.writeString(file("rw-------"), "\uFEFF" + token + " \r\n");

        assertEquals(token, AccessToken.read("token", file).value());
        assertEquals(token + " ", SecretFile.firstLineOf(SecretFile.text("password", file)));
        assertTrue(SecretFile.hasHeading("{\\rtf1\\ansi\\ansicpg1252\\cocoartf2761\n" + token + "}"));
    }

    @Test
    void shouldNameTheCauseIfATokenIsRefused() throws IOException
    {
        final Path file = Files.writeString(file("rw-------"), "\nBearer " + "a1".repeat(16));

        assertEquals("M0102 token: " + file + ":2 must contain 32 to 256 letters and digits, but character 7 is a " +
            "space or invisible",
            assertThrows(CodedException.class, () -> AccessToken.read("token", file)).getMessage());
        assertEquals("M0101 token: cannot read " + folder + ": it is a directory",
            assertThrows(CodedException.class, () -> AccessToken.read("token", folder)).getMessage());
    }

    private Path file(final String mode) throws IOException
    {
        final Path file = Files.writeString(folder.resolve("secret"), "secret");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }

    @Test
    void shouldDoubtAFirstLineThatIsNotTheSecretAlone()
    {
        for (final String text : List.of("# db\nxyz", "\nxyz", "xyz ", "\"xyz\"", "xyz # db", "DB_PASSWORD=xyz"))
        {
            assertFalse(SecretFile.doubtOf("a", Path.of("b"), text).orElseThrow().contains("xyz"), text);
        }
        for (final String text : List.of("xyz\n\n", "#xyz", "x y//z", "xyzkey=="))
        {
            assertEquals(Optional.empty(), SecretFile.doubtOf("a", Path.of("b"), text), text);
        }
    }
}
