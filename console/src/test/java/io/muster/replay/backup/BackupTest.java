package io.muster.replay.backup;

import io.muster.codecs.world.ChatChannels;
import io.muster.console.Muster;
import io.muster.master.engine.Engine;
import io.muster.master.recording.ReplicaFiles;
import io.muster.match.rating.Rating;
import io.muster.match.rating.RatingFile;
import io.muster.node.disk.ErasureFiles;
import io.muster.node.disk.FileTrees;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.replay.bench.GeneratedLog;
import io.muster.replay.log.LogReader;
import io.muster.replay.restore.AsideDirectories;
import io.muster.replay.state.ReplayedMaster;
import io.muster.world.moderation.RecordedMutes;
import io.muster.world.moderation.RecordedMutes.MuteChange;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Damaged backups are detected, and are refused before anything is written. */
@Tag("simulation")
class BackupTest
{
    private static final long COMMANDS = 4_000;
    private static final int FLIPS = Boolean.getBoolean("broad") ? 1_000 : 100;
    private static final String RATINGS = "ratings/match-1.txt";
    /** No master has these ports. */
    private static final String MEMBERS = "0=127.0.0.1:1100,1=127.0.0.1:1110,2=127.0.0.1:1120";

    @TempDir
    private static Path folder;

    @TempDir
    private Path dir;

    private static Path backup;
    private static Path withStore;
    private static Path compressed;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeAll
    static void make() throws IOException, SQLException
    {
        backup = make(folder.resolve("2026-12-24T120000Z"), COMMANDS, null, false);
        final StoreFiles store = StoreFiles.in(folder);
        setCoins(store.dir(), 5);
        try (RatingFile ratings = new RatingFile(folder.resolve(RATINGS), Assertions::fail, Assertions::fail))
        {
            ratings.load(new HashMap<>());
            ratings.save(1, Map.of(7L, Rating.NEW_PLAYER));
        }
        withStore = make(folder.resolve("2026-12-24T130000Z"), COMMANDS / 10, store, false);
        compressed = make(folder.resolve("compressed/2026-12-24T140000Z"), COMMANDS / 2, store, true);
    }

    private static void setCoins(final Path store, final int coins) throws IOException, SQLException
    {
        try (Connection connection = StoreSnapshotTest.open(store.resolve("store.db"), 7))
        {
            StoreSnapshotTest.execute(connection, "UPDATE balance SET coins = " + coins);
        }
    }

    private static Path make(final Path name, final long commands, final StoreFiles store, final boolean isCompressed)
        throws IOException
    {
        final Path partial = Files.createDirectories(Path.of(name + ".partial"));
        GeneratedLog.make(partial, commands);
        BackupFiles.strip(partial);
        final Path settings = Files.writeString(folder.resolve("master.conf"), "");
        final BackupFolder backups = new BackupFolder(name.getParent());
        try (ReplayedMaster replay = new ReplayedMaster(ReplicaFiles.open(partial), UnaryOperator.identity()))
        {
            replay.seek(replay.lastPosition());
            new BackupRun(settings, backups, store, store == null ? RatingFiles.NONE : RatingFiles.in(folder),
                "test", (line) -> {}).compressed(isCompressed)
                .describe("master-1", partial, replay.position(), replay.engine().digest());
        }
        return backups.complete(partial);
    }

    @Test
    void shouldFindEachFlippedBit() throws IOException
    {
        assertNull(BackupDamage.find(backup));
        final long seed = Long.getLong("seed", 1);
        final Random random = new Random(seed);
        final List<Path> files;
        try (Stream<Path> paths = Files.walk(backup))
        {
            files = paths.filter(Files::isRegularFile).sorted().toList();
        }
        for (int i = 0; i < FLIPS; i++)
        {
            final Path file = files.get(random.nextInt(files.size()));
            final long bit = random.nextLong(Files.size(file) * Byte.SIZE);
            flip(file, bit);
            assertTrue(isDamaged(), () -> "seed " + seed + ": bit " + bit + " of " + file);
            flip(file, bit);
        }
        assertNull(BackupDamage.find(backup));
    }

    private static boolean isDamaged()
    {
        try
        {
            return BackupDamage.find(backup) != null;
        }
        catch (final CodedException ex)
        {
            return ex.error() == ErrorCode.BACKUP_DAMAGED;
        }
    }

    private static void flip(final Path file, final long bit) throws IOException
    {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw"))
        {
            open.seek(bit / Byte.SIZE);
            final int value = open.read();
            open.seek(bit / Byte.SIZE);
            open.write(value ^ 1 << bit % Byte.SIZE);
        }
    }

    @Test
    void shouldRestoreOnlyUpToTheDamage() throws IOException
    {
        final Path log = backup.resolve("archive").resolve("0-0.rec");
        final long bit = Files.size(log) / 2 * Byte.SIZE;
        flip(log, bit);
        final BackupDamage damage = BackupDamage.find(backup);
        final int refused = restore();
        final boolean isUntouched = !Files.exists(dir.resolve("master-0"));
        final int restored = restore("--to-position", String.valueOf(damage.wholePosition()));
        flip(log, bit);

        assertEquals(4, refused);
        assertTrue(isUntouched);
        assertTrue(err.toString().contains("M0318") && err.toString().contains("whole until position " +
            damage.wholePosition()), err::toString);
        assertTrue(damage.wholePosition() > 0 && damage.wholePosition() <= bit / Byte.SIZE, damage::toString);
        assertEquals(0, restored, err::toString);
        assertTrue(Files.exists(dir.resolve("master-2")));
    }

    @Test
    void shouldReadACompressedBackupWithEachCommand() throws IOException, SQLException
    {
        final BackupManifest manifest = BackupManifest.read(compressed);
        assertTrue(manifest.bytes() < manifest.files().stream().mapToLong(BackupFile::bytes).sum() / 3);
        assertTrue(Files.size(compressed.resolve("archive/archive.catalog")) < 10_000);
        for (final String command : List.of("backup verify #", "backup prune --keep 1 --to #/..", "replay verify #",
            "log stat #", "log dump # --from " + manifest.toPosition() * 99 / 100))
        {
            assertEquals(0, muster(command.replace("#", compressed.toString()).split(" ")), () -> command + err);
        }

        assertEquals(0, restore(compressed), err::toString);
        assertEquals(5, StoreSnapshotTest.coinsIn(dir.resolve("store/store.db")));
        assertEquals(Files.readString(folder.resolve(RATINGS)), Files.readString(dir.resolve(RATINGS)));
    }

    @Test
    void shouldRestoreACompressedBackupUpToItsDamage() throws IOException
    {
        final Path log = compressed.resolve("archive/0-0.rec.gz");
        final long bit = Files.size(log) / 2 * Byte.SIZE;
        flip(log, bit);
        final BackupDamage damage = BackupDamage.find(compressed);
        final int refused = restore(compressed);
        final int restored = restore(compressed, "--to-position", String.valueOf(damage.wholePosition()));
        flip(log, bit);

        assertEquals(List.of(4, 0), List.of(refused, restored), err::toString);
        assertTrue(damage.wholePosition() > BackupManifest.read(compressed).toPosition() / 4, damage::toString);
    }

    @ParameterizedTest
    @ValueSource(ints = { 0, 5, 17, 30, -5, -1 })
    void shouldFindDamageInTheHeaderTheBodyAndTheTrailerOfACompressedFile(final int offset) throws IOException
    {
        final Path file = compressed.resolve("store/store.db.gz");
        final long bit = Math.floorMod(offset, Files.size(file)) * Byte.SIZE;
        flip(file, bit);
        final BackupDamage damage = BackupDamage.find(compressed);
        flip(file, bit);

        assertTrue(damage.place().startsWith("store/store.db"), damage::toString);
    }

    @Test
    void shouldRestoreAMissingStoreAndReplaceANewerOneOnlyOnRequest() throws IOException, SQLException
    {
        final Path database = dir.resolve("store/store.db");
        assertEquals(0, restore(withStore, "--dry-run"), err::toString);
        assertFalse(Files.exists(database));
        assertEquals(0, restore(withStore), err::toString);
        assertEquals(5, StoreSnapshotTest.coinsIn(database));
        assertEquals(Files.readString(folder.resolve(RATINGS)), Files.readString(dir.resolve(RATINGS)));
        setCoins(database.getParent(), 6);
        Files.writeString(dir.resolve(RATINGS), "newer");
        final Path spool = Files.createDirectories(dir.resolve("spool/game-1"));

        assertEquals(0, restore(withStore, "--set-aside"), err::toString);
        assertEquals(6, StoreSnapshotTest.coinsIn(database));
        assertEquals("newer", Files.readString(dir.resolve(RATINGS)));
        assertTrue(Files.exists(spool) && out.toString().contains("Keeps "), out::toString);

        assertEquals(0, restore(withStore, "--set-aside", "--replace-store"), err::toString);
        assertEquals(5, StoreSnapshotTest.coinsIn(database));
        assertFalse(Files.exists(spool));
        try (Stream<Path> entries = Files.list(dir))
        {
            assertEquals(6, StoreSnapshotTest.coinsIn(entries.filter((it) -> it.toString().contains("/store.before-"))
                .findFirst().orElseThrow().resolve("store.db")));
        }
    }

    @Test
    void shouldDeleteWhatARestoreHasSetAsideAfterThirtyDaysWithoutUse() throws IOException
    {
        assertEquals(0, restore(withStore), err::toString);
        Files.createDirectories(dir.resolve("spool/game-1"));
        assertEquals(0, restore(withStore, "--set-aside", "--replace-store"), err::toString);
        final Instant later = Instant.now().plus(Duration.ofDays(31));
        final Path inUse = Files.createDirectory(dir.resolve("store.before-1000000000000"));
        Files.setLastModifiedTime(Files.createFile(inUse.resolve("store.db")), FileTime.from(later));
        Files.createDirectory(dir.resolve("store.before-1000000000000.kept"));
        final List<String> lines = new ArrayList<>();

        AsideDirectories.deleteExpired(dir, later, Assertions::fail);
        AsideDirectories.deleteExpired(dir, later.minus(Duration.ofDays(2)), Assertions::fail);
        AsideDirectories.deleteExpired(dir, later, lines::add);

        assertEquals(5, lines.size(), lines::toString);
        assertEquals(List.of("master-0", "master-1", "master-2", "ratings", "store", "store.before-1000000000000",
            "store.before-1000000000000.kept"), Stream.of(dir.toFile().list()).sorted().toList());
    }

    @Test
    void shouldBringTheErasuresBackAndUndoThoseSinceTheBackupOnlyOnRequest() throws IOException
    {
        final Instant end = Instant.parse(BackupManifest.read(withStore).toTime());
        final Path beside = Files.createDirectory(withStore.resolveSibling(ErasureFiles.NAME));
        Files.writeString(beside.resolve("accounts-a.txt"), "1\n");
        final int status = restore(withStore);
        FileTrees.delete(beside);
        final ErasureFiles erasures = ErasureFiles.in(dir);

        assertEquals(0, status, err::toString);
        assertEquals("1\n", Files.readString(erasures.dir().resolve("accounts-a.txt")));
        assertEquals(List.of(), erasures.list("undone-"));

        assertEquals(0, restore(withStore, "--set-aside", "--replace-store", "--undo-erasures"), err::toString);
        // The generated log has times of its own, so the end of the period may precede its beginning.
        assertEquals(1, erasures.list("undone-" + BackupFolder.NAME.format(end) + "-to-").size());
    }

    @Test
    void shouldRepeatTheMutesSinceTheBackupUnlessTheyAreUndone()
    {
        final long endMs = Instant.parse(BackupManifest.read(withStore).toTime()).toEpochMilli();
        final long guild = ChatChannels.parse("guild:7");
        try (RecordedMutes first = new RecordedMutes(ErasureFiles.in(dir).dir(), Assertions::fail);
            RecordedMutes second = new RecordedMutes(ErasureFiles.in(dir).dir(), Assertions::fail))
        {
            first.add(new MuteChange(endMs - 1, 1, 0, 0, false));
            first.add(new MuteChange(endMs + 1, 2, guild, 0, false));
            first.add(new MuteChange(endMs + 2, 2, 0, endMs + 3, false));
            first.add(new MuteChange(endMs + 4, 3, 0, 0, false));
            second.add(new MuteChange(endMs + 5, 3, 0, 0, true));
            second.add(new MuteChange(endMs + 6, 4, 0, 0, true));
            first.add(new MuteChange(endMs + 7, 4, 0, Long.MAX_VALUE - 1, false));
        }

        assertEquals(0, restore(withStore), err::toString);
        assertEquals(List.of(2L, 4L), restoredMutesIn(guild));

        assertEquals(0, restore(withStore, "--set-aside", "--undo-erasures"), err::toString);
        assertEquals(List.of(), restoredMutesIn(guild));
    }

    @Test
    void shouldRestoreOverMastersWhoseAuditCannotBeRead() throws IOException
    {
        assertEquals(0, restore(withStore), err::toString);
        Files.writeString(dir.resolve("master-0/archive/archive.catalog"), "damaged");

        assertEquals(0, restore(withStore, "--set-aside"), err::toString);

        assertTrue(out.toString().contains("Lacks     the audit of " + dir.resolve("master-0")), out::toString);
        try (ReplayedMaster master =
            new ReplayedMaster(ReplicaFiles.open(dir.resolve("master-0")), UnaryOperator.identity()))
        {
            assertEquals(1, master.records().all("operations", "kind=restore").size(), out::toString);
        }
    }

    private List<Long> restoredMutesIn(final long channelId)
    {
        try (ReplayedMaster master =
            new ReplayedMaster(ReplicaFiles.open(dir.resolve("master-0")), UnaryOperator.identity()))
        {
            return Stream.of(1L, 2L, 3L, 4L).filter((id) -> master.engine().mutes().silences(id, channelId)).toList();
        }
    }

    @Test
    void shouldRestoreOnlyTheMastersOfABackupWithADamagedStore() throws IOException
    {
        flip(withStore.resolve("store/store.db"), 40_000);
        final int refused = restore(withStore);
        final int restored = restore(withStore, "--without-store");
        flip(withStore.resolve("store/store.db"), 40_000);

        assertEquals(List.of(4, 0), List.of(refused, restored), err::toString);
        assertTrue(err.toString().contains("M0318") && err.toString().contains("store/store.db"), err::toString);
        assertFalse(Files.exists(dir.resolve("store")));
    }

    @Test
    void shouldRefuseAMissingDatabaseAndThoseOfAnotherCluster() throws IOException
    {
        final List<String> lines = new ArrayList<>();
        final BackupRun run = new BackupRun(folder.resolve("master.conf"), new BackupFolder(dir), StoreFiles.in(folder),
            RatingFiles.NONE, "test", lines::add);

        run.copyStore(dir.resolve("whole"), List.of(7L));
        assertEquals(ErrorCode.STORE_NOT_COPIED,
            assertThrows(CodedException.class, () -> run.copyStore(dir.resolve("lack"), List.of(7L, 8L))).error());
        run.needingDatabases(false).copyStore(dir.resolve("part"), List.of(7L, 8L));
        assertTrue(lines.toString().contains("a backup of their own"), lines::toString);
        assertEquals(ErrorCode.STORE_NOT_COPIED,
            assertThrows(CodedException.class, () -> run.copyStore(dir.resolve("other"), List.of(8L, 9L))).error());
    }

    @Test
    void shouldRefuseToLackRatingsThatTheMastersCannotReplace() throws IOException
    {
        final List<String> lines = new ArrayList<>();
        final BackupRun run = new BackupRun(
            folder.resolve("master.conf"), new BackupFolder(dir), null, RatingFiles.NONE, "test", lines::add);

        run.copyRatings(dir, false);
        assertEquals(ErrorCode.RATINGS_NOT_COPIED,
            assertThrows(CodedException.class, () -> run.copyRatings(dir, true)).error());
        run.needingRatings(false).copyRatings(dir, true);
        assertEquals(List.of("the ratings of visitors need a backup of their own"), lines);
    }

    @Test
    void shouldRefuseToBackUpDamagedRatings() throws IOException
    {
        final String line = Files.readString(folder.resolve(RATINGS));
        final RatingFiles ratings = new RatingFiles(List.of(Files.writeString(dir.resolve("file"), "1" + line + line)));

        assertEquals(ErrorCode.RATINGS_UNUSABLE,
            assertThrows(CodedException.class, () -> ratings.copyInto(dir)).error());
    }

    @ParameterizedTest
    @ValueSource(strings = { "backup.json", "archive/0-0.rec", "store/store.db", RATINGS })
    void shouldReportADamagedNewestBackupAsAVeryOldOne(final String file) throws IOException
    {
        final String intact = metricsOf(folder);
        flip(withStore.resolve(file), 100);
        final String damaged = metricsOf(folder);
        flip(withStore.resolve(file), 100);

        assertTrue(intact.contains("\nmuster_backup_intact 1\n") && !intact.contains("_seconds 0\n"), intact);
        assertEquals(seriesWithoutABackup(2), damaged.lines().filter((line) -> !line.startsWith("#")).toList());
        assertTrue(err.toString().contains("M0318"), err::toString);
    }

    @Test
    void shouldReportAMissingBackupAsAVeryOldOne()
    {
        assertEquals(0, muster("backup", "status", "--metrics", "--to", dir.resolve("none").toString()));

        assertEquals(seriesWithoutABackup(0), out.toString().lines().filter((line) -> !line.startsWith("#")).toList());
        assertTrue(err.toString().contains(ErrorCode.NO_BACKUP.code()), err::toString);
    }

    private String metricsOf(final Path backups) throws IOException
    {
        final Path file = dir.resolve("backup.prom");
        assertEquals(0, muster("backup", "status", "--to", backups.toString(), "--metrics-file", file.toString()));
        return Files.readString(file);
    }

    private static List<String> seriesWithoutABackup(final int directories)
    {
        return Stream.of("directories " + directories, "intact 0", "last_success_timestamp_seconds 0",
            "position_bytes 0", "size_bytes 0", "verified_timestamp_seconds 0").map("muster_backup_"::concat).toList();
    }

    @Test
    void shouldNotReplaceAStoreByABackupWithoutOne()
    {
        assertEquals(2, restore("--replace-store"));
        assertFalse(Files.exists(dir.resolve("master-0")));
    }

    private int restore(final String... more)
    {
        return restore(backup, more);
    }

    private int restore(final Path from, final String... more)
    {
        final String[] arguments = Stream.concat(
            Stream.of("restore", from.toString(), "--into", dir.toString(), "--members", MEMBERS),
            Stream.of(more)).toArray(String[]::new);
        return muster(arguments);
    }

    private int muster(final String... arguments)
    {
        return Muster.run(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
    }

    @Test
    void shouldRestoreTheStateAtATime() throws IOException
    {
        final long position = positionInTheMiddle();
        assertEquals(0, restore("--to-time", Instant.ofEpochMilli(timeOf(position)).toString(), "--dry-run"));
        assertFalse(Files.exists(dir.resolve("master-0")));
        assertEquals(0, restore("--to-time", Instant.ofEpochMilli(timeOf(position)).toString()), err::toString);

        final ReplicaFiles first = ReplicaFiles.open(dir.resolve("master-0"));
        final ReplicaFiles last = ReplicaFiles.open(dir.resolve("master-2"));
        try (ReplayedMaster replay = new ReplayedMaster(first, UnaryOperator.identity());
            ReplayedMaster other = new ReplayedMaster(last, UnaryOperator.identity()))
        {
            final Engine engine = replay.engine();
            assertEquals(other.engine().digest(), engine.digest());
            assertEquals(0, engine.users());
            assertEquals(0, engine.instances());
            assertNotEquals(0, engine.settings().clusterId());
            assertTrue(replay.position() > ReplicaFiles.open(backup).log().stopPosition());
        }
        assertEquals(4, restore());
        assertTrue(err.toString().contains("M0319"), err::toString);
        assertEquals(0, restore("--set-aside"), err::toString);
        try (Stream<Path> entries = Files.list(dir))
        {
            assertEquals(6, entries.count());
        }
    }

    private static long positionInTheMiddle()
    {
        final LogReader reader = new LogReader(ReplicaFiles.open(backup));
        while (reader.next() && reader.entry().position() < ReplicaFiles.open(backup).log().stopPosition() / 2)
        {
            // Until the middle.
        }
        return reader.entry().position();
    }

    private static long timeOf(final long position)
    {
        final LogReader reader = new LogReader(ReplicaFiles.open(backup));
        while (reader.next() && reader.entry().position() < position)
        {
            // Until the position.
        }
        return reader.entry().timestampMs();
    }

    @Test
    void shouldDeleteWhatAnInterruptedRunHasLeft() throws IOException
    {
        final BackupFolder backups = new BackupFolder(dir);
        final Path interrupted = backups.begin();
        Files.createFile(interrupted.resolve("half"));
        assertEquals(List.of(), backups.backups());
        final Path next = backups.begin();
        final Path complete = backups.complete(next);
        assertEquals(List.of(complete), backups.backups());
        assertFalse(Files.exists(interrupted.resolve("half")));
        assertEquals(ErrorCode.BACKUP_RUNNING, backups.locked(() -> refusalOf(backups)));
        FileTrees.delete(complete);
    }

    private static ErrorCode refusalOf(final BackupFolder backups)
    {
        try
        {
            return backups.locked(() -> null);
        }
        catch (final CodedException ex)
        {
            return ex.error();
        }
    }
}
