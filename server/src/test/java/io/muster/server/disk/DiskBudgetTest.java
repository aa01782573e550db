package io.muster.server.disk;

import io.muster.node.alert.AlertKind;
import io.muster.node.alert.NodeAlerts;
import io.muster.node.settings.Settings;
import io.muster.replay.backup.BackupFolder;
import io.muster.replay.backup.BackupManifest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The data and another directory are volumes of 1,000 MiB, of which 288 stay free. A backup needs 150 MiB. */
class DiskBudgetTest
{
    private static final long MIB = 1 << 20;
    private static final long HOUR_MS = 3_600_000;

    private final Map<String, String> given = new HashMap<>();
    private final List<String> log = new ArrayList<>();
    private final List<Path> databases = new ArrayList<>();

    @TempDir
    private Path data;
    @TempDir
    private Path other;
    private Path backups;
    private KeptBackups kept;
    private NodeAlerts alerts;
    private long foreignBytes;

    @BeforeEach
    void keepBackupsInTheData()
    {
        backups = data.resolve("backups");
    }

    @Test
    void shouldDropTheOldestCapturesOfAllNodesBeforeAnyBackup() throws Exception
    {
        addBackups(2);
        final List<Path> captures = List.of(capture("game-1", 1), capture("session-1", 2), capture("game-1", 3),
            capture("session-1", 4), capture("game-1", 5), capture("session-1", 6));

        assertNull(open().makeRoomForBackup());

        assertEquals(captures.subList(2, 6), captures.stream().filter(Files::exists).toList());
        assertEquals(List.of(1, 2), backupDays());
        assertTrue(alerts.text(AlertKind.BACKUPS_DROPPED).isEmpty());
    }

    @Test
    void shouldDropOnlyCapturesForAnUploadAndOnlyIfItThenFits() throws Exception
    {
        addBackups(2);
        final List<Path> captures = List.of(capture("game-1", 1), capture("game-1", 2), capture("game-1", 3),
            capture("game-1", 4), capture("game-1", 5), capture("game-1", 6));
        final DiskBudget budget = open();

        assertTrue(budget.makeRoomForUpload(400 * MIB) < 400 * MIB);
        assertEquals(captures, captures.stream().filter(Files::exists).toList());

        assertTrue(budget.makeRoomForUpload(200 * MIB) >= 200 * MIB);
        assertEquals(captures.subList(3, 6), captures.stream().filter(Files::exists).toList());
        assertEquals(List.of(1, 2), backupDays());
    }

    @Test
    void shouldKeepAnUploadWithinTheLimitButAllowASmallOne() throws Exception
    {
        given.put("server.diskMax", "100m");
        final DiskBudget budget = open();
        assertTrue(budget.makeRoomForUpload(60 * MIB) >= 60 * MIB);

        file(data.resolve("master-0/versions/page/film"), 110);

        assertEquals(8 * MIB, budget.makeRoomForUpload(60 * MIB));
    }

    @Test
    void shouldDropAsFewBackupsAsNeededAndAlertUntilThereIsRoomAgain() throws Exception
    {
        addBackups(3);
        final Path store = file(data.resolve("store/store.db"), 150);

        open().makeRoomForBackup();
        final DiskBudget restarted = open();

        assertEquals(List.of(2, 3), backupDays());
        assertTrue(alerts.text(AlertKind.BACKUPS_DROPPED).isPresent());
        Files.delete(store);
        restarted.onBackup();
        assertTrue(alerts.text(AlertKind.BACKUPS_DROPPED).isEmpty());
    }

    @Test
    void shouldDropBackupsIfTheNextFitsOnlyWithoutTheMargin() throws Exception
    {
        addBackups(3);
        file(data.resolve("store/store.db"), 420);

        assertNull(open().makeRoomForBackup());

        assertEquals(List.of(3), backupDays());
    }

    @Test
    void shouldDropNoBackupIfTheNextStillDoesNotFit() throws Exception
    {
        addBackups(3);
        file(data.resolve("store/store.db"), 450);
        final DiskBudget budget = open();

        budget.makeRoomForBackup();
        budget.poll(0);

        assertEquals(List.of(1, 2, 3), backupDays());
        assertTrue(alerts.text(AlertKind.DISK_RUNS_OUT).orElseThrow().contains("0 days"));
    }

    @Test
    void shouldNotExpectRoomFromFilesThatTheLastBackupShares() throws Exception
    {
        final Path shared = backup(1).resolve("payload");
        Files.delete(backup(2).resolve("payload"));
        Files.createLink(nameOf(2).resolve("payload"), shared);
        file(data.resolve("store/store.db"), 450);

        open().makeRoomForBackup();

        assertEquals(List.of(1, 2), backupDays());
    }

    @Test
    void shouldKeepTheLastGoodBackupAndNotAHalfWrittenOne() throws Exception
    {
        addBackups(3);
        Files.delete(nameOf(3).resolve("backup.json"));
        file(data.resolve("store/store.db"), 300);
        final Path partial = file(backups.resolve("2026-01-04T000000Z.partial/payload"), 50);

        open().makeRoomForBackup();

        assertEquals(List.of(2), backupDays());
        assertFalse(Files.exists(partial));
    }

    @Test
    void shouldKeepTheBackupFromBeforeAnUpgradeUntilTheNextOne() throws Exception
    {
        addBackups(1);
        new KeptBackups(backups, log::add).holdLastGood();
        backup(2);
        backup(3);
        foreignBytes = 200 * MIB;

        open().makeRoomForBackup();
        assertEquals(List.of(1, 3), backupDays());
        backup(4);
        kept.prune(1);
        assertEquals(List.of(1, 4), backupDays());

        kept.holdLastGood();
        kept.prune(1);
        assertEquals(List.of(4), backupDays());
    }

    @Test
    void shouldKeepBackupsAndEventsWithoutMakeRoom() throws Exception
    {
        given.put("server.makeRoom", "false");
        addBackups(3);
        addEvents();

        open().makeRoomForBackup();

        assertEquals(List.of(1, 2, 3), backupDays());
        assertEquals(40, data.resolve("events").toFile().list().length);
    }

    @Test
    void shouldDropEventsLastUnlessTheirAgeIsSet() throws Exception
    {
        addBackups(2);
        addEvents();
        file(data.resolve("store/store.db"), 55);
        given.put("events.file.keep", "9000h");
        open().makeRoomForBackup();
        assertEquals(List.of(1, 2), backupDays());

        given.remove("events.file.keep");
        open().makeRoomForBackup();

        assertEquals(List.of(2), backupDays());
        assertEquals(35, data.resolve("events").toFile().list().length);
    }

    @Test
    void shouldCountBackupsForTheirOwnVolume() throws Exception
    {
        backups = other;
        addBackups(4);
        final Path capture = capture("game-1", 1);
        capture("game-1", 2);

        open().makeRoomForBackup();

        assertEquals(List.of(2, 3, 4), backupDays());
        assertTrue(Files.exists(capture));
    }

    @Test
    void shouldKeepToAGivenLimit() throws Exception
    {
        given.put("server.diskMax", "400m");
        addBackups(2);
        assertNull(open().makeRoomForBackup());
        assertEquals(List.of(2), backupDays());

        file(data.resolve("store/store.db"), 150);

        assertTrue(open().makeRoomForBackup().startsWith("M0317"));
    }

    @Test
    void shouldMakeRoomForAStartWithTheNewestCapture() throws Exception
    {
        final Path capture = capture("game-1", 1);
        file(data.resolve("store/store.db"), 900);

        open();

        assertFalse(Files.exists(capture));
    }

    @Test
    void shouldKnowTheDaysAtOnceAfterARestart() throws Exception
    {
        final DiskBudget budget = open();
        for (int hour = 0; hour < 5; hour++)
        {
            file(data.resolve("store/store.db"), 2 * hour);
            budget.poll(hour * HOUR_MS);
        }
        assertTrue(alerts.text(AlertKind.DISK_RUNS_OUT).orElseThrow().contains("about 12 days"));

        open().poll(-500 * HOUR_MS);

        assertTrue(alerts.text(AlertKind.DISK_RUNS_OUT).orElseThrow().contains("about 12 days"));
    }

    @Test
    void shouldNotTakeTheFirstDeploymentOfANewServerForGrowth() throws Exception
    {
        final DiskBudget budget = open();
        for (int minute = 0; minute < 8; minute++)
        {
            file(data.resolve("master-0/versions/content/asset"), 30 * minute);
            budget.poll(minute * 60_000L);

            assertEquals("", alerts.text(AlertKind.DISK_RUNS_OUT).orElse(""));
        }
    }

    @Test
    void shouldCountTheGrowthOfOtherProgramsOnlyAfterADay()
    {
        final DiskBudget budget = open();
        for (int hour = 0; hour <= 24; hour += 4)
        {
            assertTrue(alerts.text(AlertKind.DISK_RUNS_OUT).isEmpty());
            foreignBytes = 4 * hour * MIB;
            budget.poll(hour * HOUR_MS);
        }

        assertTrue(alerts.text(AlertKind.DISK_RUNS_OUT).orElseThrow().contains("about 5 days"));
    }

    @Test
    void shouldPruneOnlyBehindAGoodBackupAndNeverDuringABackup() throws Exception
    {
        addBackups(3);
        open();
        new BackupFolder(backups).locked(() ->
        {
            kept.prune(1);
            return null;
        });
        assertEquals(List.of(1, 2, 3), backupDays());
        kept.prune(2);
        Files.writeString(nameOf(3).resolve("backup.json"), "{}");
        kept.prune(1);

        assertEquals(List.of(2, 3), backupDays());
        assertEquals(List.of("backup: Deleted " + nameOf(1)), log);
    }

    @Test
    void shouldAlertOfTheVolumeOfAShardThatWasAddedElsewhere() throws Exception
    {
        final DiskBudget budget = open();
        databases.add(file(other.resolve("shard-1.db"), 800));

        budget.poll(0);

        final String alert = alerts.text(AlertKind.DISK_RUNS_OUT).orElseThrow();
        assertTrue(alert.contains("shard-1.db has 200 MiB free; 800 MiB used"), alert);
    }

    @Test
    void shouldCountOnlyTheWrittenPartOfASparseFile() throws Exception
    {
        final byte[] written = new byte[(int)MIB];
        Arrays.fill(written, (byte)1);

        assertEquals(MIB, FileSizes.of(List.of(file(Files.write(data.resolve("0-0.rec"), written), 32))));
    }

    private DiskBudget open()
    {
        alerts = new NodeAlerts();
        kept = new KeptBackups(backups, log::add);
        final BudgetSettings settings = new BudgetSettings(Settings.of(null, given), data,
            List.of(data.resolve("session-1"), data.resolve("game-1")), () -> databases, 256 * MIB, 256 * MIB);
        final DiskBudget budget = new DiskBudget(settings, kept, () -> 150 * MIB, alerts, this::volumeOf, log::add);
        budget.open();
        return budget;
    }

    private Volume volumeOf(final Path path)
    {
        final Path root = path.startsWith(data) ? data : other;
        return new Volume(root, 1_000 * MIB, 1_000 * MIB - foreignBytes - FileSizes.of(List.of(root)));
    }

    private void addBackups(final int count) throws Exception
    {
        for (int day = 1; day <= count; day++)
        {
            backup(day);
        }
    }

    private Path backup(final int day) throws Exception
    {
        final Path backup = file(nameOf(day).resolve("payload"), 150).getParent();
        final byte[] text =
            JSON.writeValueAsBytes(new BackupManifest("", 0, "", "", 0, 0, "", "", 0, "", "", 0, List.of()));
        Files.write(backup.resolve("backup.json"), text);
        Files.writeString(backup.resolve("backup.json.sha256"),
            HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text)) + "  backup.json\n");
        return backup;
    }

    private Path nameOf(final int day)
    {
        return backups.resolve("2026-01-0" + day + "T000000Z");
    }

    private List<Integer> backupDays()
    {
        return Stream.of(1, 2, 3, 4).filter((day) -> Files.exists(nameOf(day))).toList();
    }

    private void addEvents() throws IOException
    {
        for (int i = 0; i < 40; i++)
        {
            file(data.resolve("events/20260101T0000" + (10 + i) + ".000Z-41.jsonl"), 10);
        }
    }

    private Path capture(final String node, final int minute) throws IOException
    {
        final Path file = file(data.resolve(node).resolve("20260101-000" + minute + ".cq4.zip"), 50);
        assertTrue(file.toFile().setLastModified(minute * 60_000L));
        return file;
    }

    private static Path file(final Path file, final long mebibytes) throws IOException
    {
        Files.createDirectories(file.getParent());
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw"))
        {
            open.setLength(mebibytes * MIB);
        }
        return file;
    }
}
