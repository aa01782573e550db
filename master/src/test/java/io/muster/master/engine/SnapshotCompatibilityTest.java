package io.muster.master.engine;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.snapshot.SnapshotException;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.nio.ByteOrder;
import java.nio.file.Files;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SnapshotCompatibilityTest
{
    private static final int VERSION = MessageHeaderDecoder.SCHEMA_VERSION;

    /** The messages that a player missed who got a seat and lost it again. */
    private static final List<String> RESUMED = List.of(
        "UserEntered 15 user 3 request 1 event 2 in 0 on 0 attachment 2  seat 0/0 resumed TRUE",
        "SeatGranted 3 request 1 event 1 in 1 arena seat 1/4",
        "SeatClosed 3 request 0 event 2 in 1 REMOVED_BY_GAME");

    @Test
    void shouldHaveASnapshotOfEveryVersion()
    {
        for (int version = 0; version <= VERSION; version++)
        {
            assertTrue(Files.exists(ReferenceSnapshot.fileOf(version)),
                "run ReferenceSnapshot once, and commit " + ReferenceSnapshot.fileOf(version));
        }
    }

    @Test
    void shouldRestoreEveryVersion()
    {
        for (int version = 0; version <= VERSION; version++)
        {
            final Engine restored = TestLog.restore(TestLog.SETTINGS, ReferenceSnapshot.read(version));
            assertEquals(4, restored.users(), "version " + version);
            assertEquals(1, restored.usersDetached(), "version " + version);
            assertEquals(2, restored.instances(), "version " + version);

            final Engine again = TestLog.restore(TestLog.SETTINGS, TestLog.snapshotOf(restored));
            assertNull(restored.differenceFrom(again), "version " + version);
        }
    }

    @Test
    void shouldContinueFromEveryVersion()
    {
        for (int version = 0; version <= VERSION; version++)
        {
            final TestLog log = new TestLog(TestLog.restore(TestLog.SETTINGS, ReferenceSnapshot.read(version)));
            final TestNode session = TestNode.session(log, 1);
            assertEquals(ApplyResult.DUPLICATE, session.register(), "the node is still registered");
            session.up();

            assertEquals(RESUMED, session.exchange((it) -> it.resume(15, 3, 0)), "version " + version);
            log.addRestoredReplica();
            log.advance(TestLog.SETTINGS.leaseMs());
            // From level 6 on, a grace time runs only while a session node is up.
            session.register();
            for (long ms = 0; ms < TestLog.SETTINGS.graceMs(); ms += 1_000)
            {
                log.advance(1_000);
                session.heartbeat();
            }
            assertEquals(0, log.engine().users(), "version " + version);
        }
    }

    @Test
    void shouldRestoreTheTablesOfAccountsAndTheStore()
    {
        for (int version = FeatureLevel.WORLD; version <= VERSION; version++)
        {
            final Engine restored = TestLog.restore(TestLog.SETTINGS, ReferenceSnapshot.read(version));

            assertEquals(List.of("1 store=10 accounts=20 epoch=1 nodes=1 fence=1740800000000000"),
                QueryResult.of(restored, new FindRecordsBuilder("store"), 0).rows);
            assertEquals(List.of("saves"), column(restored, new FindRecordsBuilder("collections"), "name"));
            assertEquals(List.of("66"), column(restored, new FindRecordsBuilder("revocations"), "account"));
            assertEquals(List.of("bob"),
                column(restored, new FindRecordsBuilder("users").equal("account", 77), "name"));
        }
    }

    private static List<String> column(final Engine engine, final FindRecordsBuilder query, final String name)
    {
        return QueryResult.of(engine, query.columns(name), 0).rows;
    }

    @Test
    void shouldDistinguishALaterVersionFromACorruptSnapshot()
    {
        final List<DirectBuffer> records = ReferenceSnapshot.read(VERSION);
        final UnsafeBuffer begin = new UnsafeBuffer(records.get(0), 0, records.get(0).capacity());
        begin.putShort(
            MessageHeaderDecoder.versionEncodingOffset(), (short)(VERSION + 1), ByteOrder.LITTLE_ENDIAN);

        assertThrows(SnapshotException.LaterVersion.class, () -> TestLog.restore(TestLog.SETTINGS, records));
    }
}
