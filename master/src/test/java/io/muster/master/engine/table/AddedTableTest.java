package io.muster.master.engine.table;

import io.muster.codecs.ClusterSetting;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.Engine;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.FindRecordsHandler;
import io.muster.master.engine.findrecords.QueryResult;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.snapshot.SnapshotReader;
import io.muster.master.engine.snapshot.SnapshotWriter;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests a table that exists only here. A definition is all that it needs. */
class AddedTableTest
{
    private static final int LATER = FeatureLevel.NEWEST + 1;

    private final Directories directories = newDirectories();
    private final ExampleDirectory parties = new ExampleDirectory(directories.tables());

    @Test
    void shouldNotChangeTheDigestUntilItIsUsed()
    {
        final long without = newDirectories().digest();
        assertEquals(without, directories.digest());

        final int party = parties.open(7, 1500);
        assertNotEquals(without, directories.digest());
        parties.close(party);
        assertNotEquals(without, directories.digest(), "the next id is state too");
    }

    @Test
    void shouldBeRestoredFromASnapshot()
    {
        parties.close(parties.open(7, 1500));
        parties.open(8, 1400);
        parties.open(9, 1600);

        final Directories restored = new Directories(TestLog.SETTINGS);
        final ExampleDirectory restoredParties = new ExampleDirectory(restored.tables());
        restore(restored);

        assertEquals(directories.digest(), restored.digest());
        assertEquals(List.of(), directories.tables().differencesFrom(restored.tables(), 9));
        assertEquals(restoredParties.ledBy(8), parties.ledBy(8));
        assertEquals(parties.open(10, 1), restoredParties.open(10, 1));
        assertEquals(directories.digest(), restored.digest(), "the next id came back");
    }

    /** Uses the query of {@code muster find} and the replay tools, which do not know the table. */
    @Test
    void shouldBeFoundByConditionsInOrderAndPageByPage()
    {
        parties.open(7, 1500);
        parties.open(8, 1700);
        parties.open(9, 1600);
        parties.open(8, 1650);

        assertEquals(List.of("2 leader=8 rating=1700", "4 leader=8 rating=1650"),
            found(new FindRecordsBuilder("parties").equal("leader", 8)).rows);

        final FindRecordsBuilder query = new FindRecordsBuilder("parties").range("rating", 1600,
            1800).orderBy("rating").limit(2);
        final QueryResult first = found(query);
        assertEquals(List.of("3 leader=9 rating=1600", "4 leader=8 rating=1650"), first.rows);
        assertTrue(first.hasMore);
        assertEquals(List.of("2 leader=8 rating=1700"), found(first.next(query)).rows);
    }

    private QueryResult found(final FindRecordsBuilder query)
    {
        final UnsafeBuffer result = new UnsafeBuffer(new byte[Engine.RESULT_BYTES_MAX]);
        final FindRecordsHandler handler = new FindRecordsHandler(directories, new LogClock(1_000));
        assertEquals(RefusalCode.NONE, handler.run(query.decoded(), 1, result));
        return new QueryResult(new UnsafeBuffer(result, 0, handler.length()), 1);
    }

    @Test
    void shouldNameItsDifferences()
    {
        final Directories other = newDirectories();
        new ExampleDirectory(other.tables()).open(7, 1500);
        parties.open(7, 1501);

        assertEquals(List.of("parties: slot 0: rating: 1501 here, 1500 there"),
            directories.tables().differencesFrom(other.tables(), 9));
    }

    @Test
    void shouldFollowTheSettingThatLimitsIt()
    {
        assertEquals(4, parties.table().slab().recordsMax());

        directories.settings().override((inForce) -> inForce.with(ClusterSetting.USERS_MAX, 9));
        directories.applyLimits();

        assertEquals(9, parties.table().slab().recordsMax());
    }

    @Test
    void shouldBeRefusedWithoutItsLimitItsBytesOrItsLevel()
    {
        final Tables tables = directories.tables();

        assertThrows(IllegalStateException.class, () -> tables.add(guilds().recordBytes(16).firstLevel(LATER)));
        assertThrows(IllegalStateException.class, () -> tables.add(guilds().limit(9).firstLevel(LATER)));
        assertThrows(IllegalStateException.class, () -> tables.add(guilds().limit(9).recordBytes(16)));
    }

    @Test
    void shouldNotExistBelowItsFirstLevel()
    {
        final Engine without = new Engine(TestLog.SETTINGS);
        final TestLog log = new TestLog(new Engine(TestLog.SETTINGS, 1, LATER));
        final Table guilds = log.engine().tables().add(guilds().limit(9).recordBytes(16).firstLevel(LATER));
        log.engine().tables().restoreLevel(FeatureLevel.FIRST);

        assertEquals(TestLog.snapshotOf(without), TestLog.snapshotOf(log.engine()), "an older build reads it");
        assertThrows(IllegalStateException.class, guilds::allocate);

        log.raiseFeatureLevel(LATER);
        assertEquals(0, guilds.allocate());
    }

    private static TableDefinition guilds()
    {
        final TableDefinition guilds = new TableDefinition("guilds", 9_998, Long.BYTES);
        guilds.id("id", 0, Long.BYTES);
        return guilds;
    }

    private void restore(final Directories restored)
    {
        final List<byte[]> records = new ArrayList<>();
        final SnapshotWriter writer = new SnapshotWriter(
            directories, new LogClock(1_000), directories.digest(), (buffer, offset, length) ->
            {
                final byte[] record = new byte[length];
                buffer.getBytes(offset, record);
                records.add(record);
            });
        while (writer.writeNext())
        {
            // Each step writes one record.
        }
        final SnapshotReader reader = new SnapshotReader(restored, new LogClock(1_000));
        records.forEach((record) -> reader.read(new UnsafeBuffer(record), 0, record.length));
        reader.finish();
    }

    private static Directories newDirectories()
    {
        final Directories created = new Directories(EngineSettings.DEFAULT
            .with(ClusterSetting.NODES_MAX, 4)
            .with(ClusterSetting.USERS_MAX, 4)
            .with(ClusterSetting.INSTANCES_MAX, 4)
            .with(ClusterSetting.OUTBOX_BYTES_MAX, 64 * 1024));
        // The schema lacks the record of this table, so it cannot convert the record to an earlier level.
        created.settings().raise(FeatureLevel.NEWEST);
        return created;
    }
}
