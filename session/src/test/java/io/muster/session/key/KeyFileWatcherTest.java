package io.muster.session.key;

import io.muster.codecs.RefusalCode;
import io.muster.node.key.KeyFileWatcher;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

class KeyFileWatcherTest
{
    private static final String OLD = "01".repeat(32);
    private static final String NEW = "02".repeat(32);

    @TempDir
    private Path directory;
    private final List<String> warnings = new ArrayList<>();
    private Path file;
    private KeyFileWatcher watcher;
    private UserKeys keys;

    @BeforeEach
    void open() throws IOException
    {
        file = directory.resolve("keys");
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, OLD);
        watcher = new KeyFileWatcher("session.keyFile", file, warnings::add);
        keys = new UserKeys(watcher::secrets, 1_000);
    }

    @Test
    void shouldReplaceTheSecretWithoutALogout() throws IOException
    {
        final byte[] old = sign();

        write(OLD + "\n" + NEW);
        assertEquals(RefusalCode.NONE, check(old));
        write(NEW + "\n" + OLD);
        assertEquals(RefusalCode.NONE, check(old));
        final byte[] renewed = sign();

        write(NEW);
        assertEquals(RefusalCode.KEY_FORGED, check(old));
        assertEquals(RefusalCode.NONE, check(renewed));
        assertEquals(List.of(), warnings);
    }

    @Test
    void shouldKeepTheSecretsWhenTheFileHasAnError() throws IOException
    {
        final byte[] key = sign();
        final List<byte[]> secrets = watcher.secrets();

        write("not a secret");
        watcher.check();
        assertEquals(RefusalCode.NONE, check(key));
        assertEquals(1, warnings.size(), "an error is reported once");
        assertTrue(warnings.get(0).contains("session.keyFile") && !warnings.get(0).contains("not a secret"));

        write(OLD);
        assertSame(secrets, watcher.secrets());
    }

    private void write(final String text) throws IOException
    {
        Files.writeString(file, text);
        watcher.check();
    }

    private byte[] sign()
    {
        return keys.sign(500, 1, 2, Long.MAX_VALUE).clone();
    }

    private RefusalCode check(final byte[] key)
    {
        return keys.check(new UnsafeBuffer(key), 0, key.length, 0);
    }
}
