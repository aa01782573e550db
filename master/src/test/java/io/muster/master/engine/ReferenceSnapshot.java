package io.muster.master.engine;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A snapshot in a file for each version of the schema, all of the same state. Each record follows its length. The files
 * never change.
 */
final class ReferenceSnapshot
{
    private static final Path FOLDER = Path.of("src/test/resources/snapshots");

    private ReferenceSnapshot()
    {
    }

    /** Returns the file for a version. */
    static Path fileOf(final int version)
    {
        return FOLDER.resolve("version-" + version + ".snapshot");
    }

    /**
     * Creates the state: two session nodes, a game node, and users that play, wait, left their seat, or were refused.
     * From version 5 on it also has a world node, a collection, a revocation, and an account with a fence.
     */
    static TestLog scene()
    {
        final TestLog log = new TestLog();
        final TestNode session = TestNode.session(log, 1).up();
        final TestNode game = TestNode.game(log, 2, 3, "chess2", "arena").up();
        session.send((it) -> it.enter(11, 901, "ann").enter(12, 902, "bob"));
        session.send((it) -> it.enter(13, 903, "cid").enter(14, 904, "dan"));
        session.send((it) -> it.create(1, 1, "arena", 0).create(2, 1, "chess2", 0).create(4, 1, "go", 0));
        game.send((it) -> it.started(1).accepted(1, 1));
        session.send((it) -> it.join(3, 1, 1));
        game.send((it) -> it.accepted(1, 3).released(1, 3));
        session.send((it) -> it.detach(4, 14));

        log.raiseFeatureLevel(FeatureLevel.NEWEST);
        TestNode.world(log, 3).up().send((it) -> it.offerStore(10, 20, 30, 0).revoke(1, 66, 1));
        game.send((it) -> it.collection("saves", 100));
        session.send((it) -> it.leave(2, 12).enterAccount(12, 77, 3, "bob").create(5, 1, "chess2", 0));
        return log;
    }

    /** Writes the snapshot for the current version. Run it once after the schema's version has changed. */
    public static void main(final String[] args) throws IOException
    {
        final Path file = fileOf(MessageHeaderDecoder.SCHEMA_VERSION);
        if (Files.exists(file))
        {
            throw new IllegalStateException(file + " exists already and must not change");
        }
        Files.write(file, bytesOf(TestLog.snapshotOf(scene().engine())));
    }

    private static byte[] bytesOf(final List<DirectBuffer> records)
    {
        final int bytes = records.stream().mapToInt((record) -> Integer.BYTES + record.capacity()).sum();
        final ByteBuffer file = ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
        records.forEach((record) ->
        {
            file.putInt(record.capacity());
            record.getBytes(0, file, record.capacity());
        });
        return file.array();
    }

    /** Reads the records of a version's snapshot. */
    static List<DirectBuffer> read(final int version)
    {
        try
        {
            final ByteBuffer file = ByteBuffer.wrap(Files.readAllBytes(fileOf(version))).order(ByteOrder.LITTLE_ENDIAN);
            final List<DirectBuffer> records = new ArrayList<>();
            while (file.hasRemaining())
            {
                final byte[] record = new byte[file.getInt()];
                file.get(record);
                records.add(new UnsafeBuffer(record));
            }
            return records;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
