package io.muster.node.disk;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.zip.GZIPOutputStream;

import static io.muster.node.disk.BlockGzip.BLOCK_BYTES;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BlockGzipTest
{
    @TempDir
    private Path dir;

    @ParameterizedTest
    @ValueSource(ints = { 0, 1, BLOCK_BYTES, BLOCK_BYTES + 1 })
    void shouldKeepTheContentAndThePermissions(final int length) throws IOException
    {
        final Path file = Files.write(dir.resolve("a"), content(length));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));

        BlockGzip.compress(file);
        BlockGzip.copyPlain(file, dir.resolve("b"));

        assertFalse(Files.exists(file));
        assertArrayEquals(content(length), Files.readAllBytes(dir.resolve("b")));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(dir.resolve("b"))));
    }

    @Test
    void shouldReadLaterBlocksWithoutTheFirstAndStopAtTheEnd() throws IOException
    {
        final byte[] content = content(2 * BLOCK_BYTES + 100);
        final Path file = Files.write(dir.resolve("a"), content);
        BlockGzip.compress(file);
        final byte[] compressed = Files.readAllBytes(BlockGzip.stored(file));
        compressed[22] |= 0b110;
        Files.write(BlockGzip.stored(file), compressed);

        assertTrue(compressed.length < content.length / 10);
        assertEquals(0, read(file, 0).remaining());
        assertEquals(ByteBuffer.wrap(content, 2 * BLOCK_BYTES - 7, 107), read(file, 2 * BLOCK_BYTES - 7));
    }

    @Test
    void shouldReadFromAnOffsetOfAnyGzipFile() throws IOException
    {
        final byte[] content = content(BLOCK_BYTES + 100);
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(dir.resolve("a.gz"))))
        {
            out.write(content);
        }

        assertEquals(ByteBuffer.wrap(content, BLOCK_BYTES + 1, 99), read(dir.resolve("a"), BLOCK_BYTES + 1));
    }

    private static ByteBuffer read(final Path file, final long offset) throws IOException
    {
        final ByteBuffer buffer = ByteBuffer.allocate(1_000);
        BlockGzip.read(file, offset, buffer);
        return buffer.flip();
    }

    private static byte[] content(final int length)
    {
        final byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++)
        {
            bytes[i] = (byte)(i % 251);
        }
        return bytes;
    }
}
