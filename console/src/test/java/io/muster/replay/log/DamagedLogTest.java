package io.muster.replay.log;

import io.aeron.archive.checksum.Checksums;
import io.aeron.protocol.DataHeaderFlyweight;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.console.Muster;
import io.muster.replay.bench.GeneratedLog;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Missing, truncated, corrupt and later files: each is reported with a code, and with the last complete position. */
class DamagedLogTest
{
    /** Enough for three files. */
    private static final long COMMANDS = 130_000;
    private static final int FRAME_HEADER_BYTES = 32;
    private static final int SESSION_HEADER_BYTES = 32;

    @TempDir
    private static Path made;

    @TempDir
    private Path dir;
    private StringWriter out = new StringWriter();
    private StringWriter err = new StringWriter();

    @BeforeAll
    static void make()
    {
        GeneratedLog.make(made, COMMANDS);
    }

    @BeforeEach
    void copy() throws IOException
    {
        try (Stream<Path> files = Files.walk(made))
        {
            for (final Path file : files.filter((it) -> !it.equals(made)).toList())
            {
                Files.copy(file, dir.resolve(made.relativize(file).toString()));
            }
        }
        assertTrue(files().size() >= 3, files()::toString);
    }

    private List<Path> files() throws IOException
    {
        try (Stream<Path> files = Files.list(dir.resolve("archive")))
        {
            return files.filter((it) -> it.toString().endsWith(".rec"))
                .sorted((one, other) -> Long.compare(base(one), base(other))).toList();
        }
    }

    private static long base(final Path file)
    {
        return Long.parseLong(file.getFileName().toString().replaceAll("^\\d+-|\\.rec$", ""));
    }

    private int run(final String... arguments)
    {
        out = new StringWriter();
        err = new StringWriter();
        return Muster.run(new PrintWriter(out), new PrintWriter(err, true), arguments);
    }

    private void expect(final String code, final String words, final String... arguments)
    {
        assertEquals(3, run(arguments), () -> out.toString() + err);
        assertTrue(err.toString().contains("muster: " + code) && err.toString().contains(words), err::toString);
    }

    @Test
    void shouldNameAMissingFile() throws IOException
    {
        final Path gone = files().get(1);
        Files.delete(gone);

        expect("M0232", gone + " is missing", "log", "stat", dir.toString());
        // The position is rounded, since there may be padding after the last message.
        expect("M0232", "complete up to position " + base(gone) / 10_000, "log", "stat", dir.toString(), "--salvage");
        assertTrue(out.toString().contains("UserRequest"), out::toString);
        expect("M0232", "is missing", "replay", dir.toString(), "--command", "where");
        assertEquals(0, run("replay", dir.toString(), "--to", "500000", "--command", "where"), err::toString);
        assertEquals(0, run("replay", dir.toString(), "--salvage", "--command", "where"), err::toString);
        assertTrue(out.toString().contains("the log ends here: "), out::toString);
    }

    /** The archive was purged, but there is no snapshot from which a replay could start. */
    @Test
    void shouldRefuseToReplayALogWithoutItsBeginning() throws IOException
    {
        final long begin = base(files().get(1));
        GeneratedLog.purge(dir, begin);

        expect("M0234", "the log begins at " + begin, "replay", dir.toString(), "--command", "where");
        assertEquals(0, run("log", "stat", dir.toString()), err::toString);
        assertTrue(out.toString().contains(String.format(Locale.ROOT, "positions %,d to", begin)), out::toString);
        expect("M0233", "has positions " + begin, "log", "dump", dir.toString(), "--from", "0");
    }

    @Test
    void shouldNameATruncatedFile() throws IOException
    {
        final Path last = files().get(2);
        Files.write(last, Arrays.copyOf(Files.readAllBytes(last), 5_000));

        expect("M0232", last + " ends too early", "log", "stat", dir.toString());
    }

    @Test
    void shouldReportThePositionOfACorruptByte() throws IOException
    {
        final byte[] bytes = Files.readAllBytes(files().get(1));
        bytes[550_000] ^= 16;
        Files.write(files().get(1), bytes);

        expect("M0232", "at position " + (base(files().get(1)) + 550_000) / 100_000, "log", "stat", dir.toString());
    }

    /** This build might apply a message of a later build differently. */
    @Test
    void shouldRefuseToReplayTheLogOfALaterBuild() throws IOException
    {
        final long position = makeLater(files().get(1), 50);

        expect("M0238", "schema version " + (MessageHeaderDecoder.SCHEMA_VERSION + 1),
            "replay", dir.toString(), "--command", "where");
        assertEquals(0, run("replay", dir.toString(), "--to", Long.toString(position), "--command", "where"));
        assertEquals(0, run("log", "stat", dir.toString()), err::toString);
    }

    /** A message longer than a frame continues in the next ones, which have no message header. */
    private static boolean isFirstOfMessage(final UnsafeBuffer buffer, final int offset)
    {
        return (buffer.getByte(offset + DataHeaderFlyweight.FLAGS_FIELD_OFFSET) & DataHeaderFlyweight.BEGIN_FLAG) != 0;
    }

    /** Raises the version of a batch after a number of frames. @return the position before it. */
    private static long makeLater(final Path file, final int frames) throws IOException
    {
        final ByteBuffer bytes = BufferUtil.allocateDirectAligned((int)Files.size(file), FRAME_HEADER_BYTES);
        bytes.put(Files.readAllBytes(file)).flip();
        final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        int offset = 0;
        for (int i = 0; i < frames || buffer.getInt(offset) < 200 || !isFirstOfMessage(buffer, offset); i++)
        {
            assertTrue(buffer.getInt(offset) > 0, "the log ends after " + i + " frames, before one of 200 bytes");
            offset += BitUtil.align(buffer.getInt(offset), FRAME_HEADER_BYTES);
        }
        final int version = offset + FRAME_HEADER_BYTES + SESSION_HEADER_BYTES +
            MessageHeaderDecoder.versionEncodingOffset();
        buffer.putShort(version, (short)(MessageHeaderDecoder.SCHEMA_VERSION + 1));
        final int length = BitUtil.align(buffer.getInt(offset), FRAME_HEADER_BYTES);
        buffer.putInt(offset + 12, Checksums.crc32c().compute(
            buffer.addressOffset(), offset + FRAME_HEADER_BYTES, length - FRAME_HEADER_BYTES));
        final byte[] changed = new byte[buffer.capacity()];
        buffer.getBytes(0, changed);
        Files.write(file, changed);
        return base(file) + offset;
    }
}
