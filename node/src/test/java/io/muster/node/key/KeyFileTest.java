package io.muster.node.key;

import io.muster.node.error.CodedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class KeyFileTest
{
    private static final String SECRET = "00ff".repeat(16);

    @TempDir
    private Path directory;

    @Test
    void shouldReadSecretsLineByLine() throws IOException
    {
        final List<byte[]> secrets = KeyFile.read(
            "test.keyFile", file(SECRET + "\n\n  " + "AB".repeat(40) + "  \n", "rw-------")).secrets();

        assertEquals(2, secrets.size());
        assertEquals(32, secrets.get(0).length);
        assertEquals((byte)0xFF, secrets.get(0)[1]);
        assertEquals(40, secrets.get(1).length);
        KeyFile.read("test.keyFile", file(SECRET, "r--------"));
    }

    @ParameterizedTest
    @ValueSource(strings = { "rw-r--r--", "rw-rw----", "rw----r--", "rwx------", "rw--w----" })
    void shouldRejectAFileThatOthersCanAccess(final String permissions) throws IOException
    {
        assertTrue(refusalOf(file(SECRET, permissions)).contains("0600"));
    }

    @Test
    void shouldRejectAFileWithoutSecrets() throws IOException
    {
        assertTrue(refusalOf(directory.resolve("none")).contains("no file"));
        assertTrue(refusalOf(directory).contains("no file"));
        assertTrue(refusalOf(file("\n\n", "rw-------")).contains("0 secrets"));
        assertTrue(refusalOf(file((SECRET + "\n").repeat(9), "rw-------")).contains("9 secrets"));
    }

    @ParameterizedTest
    @ValueSource(strings = { "change-me", "00ff00ff", "0" })
    void shouldRejectAnInvalidSecretWithoutPrintingIt(final String secret) throws IOException
    {
        final Path file = file(SECRET + "\n" + secret, "rw-------");

        final String refusal = refusalOf(file);
        assertTrue(refusal.contains(file + ":2"), refusal);
        assertFalse(refusal.replace(file.toString(), "").contains(secret + " "), refusal);
    }

    @Test
    void shouldGiveTheSameSecretsAsWindowsSavesThemInUtf8() throws IOException
    {
        final Path file = file("", "rw-------");
        final String text = SECRET + "\u00A0\r\n\t" + SECRET + "\r\n";

        final List<byte[]> secrets = KeyFile.read("test.keyFile", Files.writeString(file, "\uFEFF" + text)).secrets();

        assertEquals(List.of(SECRET, SECRET), secrets.stream().map(HexFormat.of()::formatHex).toList());
        assertTrue(refusalOf(Files.write(file, SECRET.getBytes("UTF-16LE"))).endsWith("save the file as UTF-8"));
    }

    @Test
    void shouldNameTheCauseOfARefusal() throws IOException
    {
        assertTrue(refusalOf(file('"' + SECRET + '"', "rw-------")).endsWith("character 1 is a quotation mark"));
        assertTrue(refusalOf(file(SECRET + " # old", "rw-------")).endsWith("character 65 is a space or invisible"));
        assertTrue(refusalOf(file(SECRET + "0", "rw-------")).endsWith("the line has 65 digits"));
    }

    @ParameterizedTest
    @ValueSource(strings = { "encryption = send", "encryption=send", " Encryption: \"SEND\" \r" })
    void shouldReadTheLastStepOfEncryption(final String line) throws IOException
    {
        final KeyFile keys =
            KeyFile.read("test.keyFile", file("encryption = accept\n" + SECRET + "\n" + line, "rw-------"));

        assertEquals(Encryption.SEND, keys.encryption());
        assertEquals(1, keys.secrets().size());
        assertEquals(Encryption.OFF, KeyFile.read("test.keyFile", file(SECRET, "rw-------")).encryption());
    }

    @Test
    void shouldRejectAnUnknownStepWithoutPrintingItsLine() throws IOException
    {
        final String refusal = refusalOf(file(SECRET + "\nencryption = require" + SECRET, "rw-------"));

        assertTrue(refusal.endsWith(":2: encryption must be off, accept, send or require"), refusal);
    }

    private static String refusalOf(final Path file)
    {
        return assertThrows(CodedException.class, () -> KeyFile.read("test.keyFile", file)).getMessage();
    }

    private Path file(final String text, final String permissions) throws IOException
    {
        final Path file = Files.writeString(Files.createTempFile(directory, "keys", ".hex"), text);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    }
}
