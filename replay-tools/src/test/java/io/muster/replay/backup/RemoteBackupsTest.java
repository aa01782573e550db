package io.muster.replay.backup;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import io.muster.node.disk.BlockGzip;
import io.muster.node.disk.DurableFiles;
import io.muster.node.disk.DurableFiles.FileContent;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RemoteBackupsTest
{
    private static final String URL = "s3://bucket/play/";

    private final MemoryBucket bucket = new MemoryBucket();
    private final List<String> lines = new ArrayList<>();
    private final RemoteBackups remote = new RemoteBackups(URL, bucket, BackupKeys.NONE, lines::add);

    @TempDir
    private Path dir;

    @Test
    void shouldAlwaysHaveAWholeBackupAndLeaveNothingWhereverAnUploadIsCut() throws IOException
    {
        final List<Path> backups = List.of(make(1, "a", "old"), make(2, "a", "cut"), make(3, "a", "new"));
        remote.upload(backups.get(2), 1);
        final Set<String> expected = Set.copyOf(bucket.contents.keySet());
        // The upload has six changes, and so has the deletion of the backup before it.
        for (int changes = 0; changes < 12; changes++)
        {
            bucket.contents.clear();
            remote.upload(backups.get(0), 1);
            bucket.changesLeft = changes;
            assertError(ErrorCode.S3_FAILED, () -> remote.upload(backups.get(1), 1));
            assertEquals(name(changes < 6 ? 1 : 2), names().get(names().size() - 1));

            bucket.changesLeft = Integer.MAX_VALUE;
            remote.upload(backups.get(2), 1);
            assertEquals(expected, bucket.contents.keySet());
        }
    }

    @Test
    void shouldSendOnlyWhatTheBucketLacks() throws IOException
    {
        remote.upload(make(1, "a", "same"), 2);
        final Path second = make(2, "a", "same");
        bucket.changesLeft = 3;
        assertError(ErrorCode.S3_FAILED, () -> remote.upload(second, 2));
        assertError(ErrorCode.NO_BACKUP, () -> remote.download(name(2), dir.resolve("cut")));

        // The description again, one file, and the hash.
        bucket.changesLeft = 3;
        remote.upload(second, 2);
        remote.upload(second, 2);

        final Path copy = remote.download("", dir.resolve("copy"));
        assertEquals(name(2), copy.getFileName().toString());
        assertNull(BackupDamage.find(copy));
    }

    @Test
    void shouldKeepTheLongestCopyOfEachFileOfErasures() throws IOException
    {
        final Path backup = make(1, "a", "v");
        final Path erasures = Files.createDirectory(backup.resolveSibling("erasures"));
        Files.writeString(erasures.resolve("undone-a.txt"), "");
        for (final String content : List.of("1\n", "1\n2\n", "1\n"))
        {
            Files.writeString(erasures.resolve("accounts-a.txt"), content);
            remote.upload(backup, 1);
        }

        final Path copy = remote.download("", dir.resolve("copy")).resolveSibling("erasures");

        assertEquals("1\n2\n", Files.readString(copy.resolve("accounts-a.txt")));
        assertTrue(Files.exists(copy.resolve("undone-a.txt")));
    }

    @Test
    void shouldKeepForeignObjectsAndTheBackupsOfOtherHistories() throws IOException
    {
        remote.upload(make(1, "lost", "same"), 1);
        final List<String> foreign = List.of("notes.txt", name(2) + "/notes.txt", "shared/" + "0".repeat(64));
        foreign.forEach((key) -> bucket.store(key, new byte[1]));

        remote.upload(make(2, "empty", "same"), 1);
        remote.upload(make(3, "empty", "other"), 1);
        remote.prune(1);

        assertEquals(List.of(name(1), name(3)), names());
        assertTrue(bucket.contents.keySet().containsAll(foreign));
        assertNull(BackupDamage.find(remote.download(name(1), dir.resolve("copy"))));
        remote.download("", dir.resolve("copy"));
        assertTrue(lines.toString().contains("Skips     " + URL + name(1)), lines::toString);
    }

    @Test
    void shouldDeleteTheCutUploadOfAnotherHistoryOnlyAfterAWeek() throws IOException
    {
        final Path cut = make(1, "lost", "cut");
        bucket.changesLeft = 2;
        assertError(ErrorCode.S3_FAILED, () -> remote.upload(cut, 1));
        bucket.changesLeft = Integer.MAX_VALUE;

        remote.upload(make(2, "a", "v"), 1);
        assertTrue(bucket.contents.firstKey().startsWith(name(1)));
        bucket.now = bucket.now.plus(RemoteBackups.ABANDONED).plusSeconds(1);
        remote.upload(make(3, "a", "v"), 1);

        assertTrue(bucket.contents.firstKey().startsWith(name(3)));
    }

    @Test
    void shouldNeverPruneTheLastGoodBackup() throws IOException
    {
        remote.upload(make(1, "a", "v"), 9);
        remote.upload(make(2, "a", "v"), 9);
        remote.upload(make(3, "a", "v"), 9);
        bucket.contents.remove(name(3) + "/store/store.db.gz");
        bucket.contents.get(name(2) + "/archive/0-0.rec")[0] ^= 1;

        assertError(ErrorCode.BACKUP_DAMAGED, () -> remote.prune(1));
        final Path damaged = make(4, "a", "v");
        Files.writeString(damaged.resolve("store/store.db.gz"), "damaged");
        assertError(ErrorCode.BACKUP_DAMAGED, () -> remote.upload(damaged, 1));

        assertEquals(List.of(name(1), name(2)), names());
    }

    @Test
    void shouldNotTakeABackupOfAClockThatWasAheadForTheNewest() throws IOException
    {
        bucket.now = Instant.parse("2026-12-01T12:01:00Z");
        remote.upload(make(8, "a", "v"), 2);
        remote.upload(make(9, "a", "v"), 2);
        bucket.now = Instant.parse("2026-12-02T12:01:00Z");
        remote.upload(make(2, "a", "v"), 2);

        assertEquals(List.of(name(9), name(2)), names());
        assertEquals(name(2), remote.download("", dir.resolve("copy")).getFileName().toString());
    }

    @Test
    void shouldNotReplaceAnotherBackupOfTheSameName() throws IOException
    {
        remote.upload(make(1, "a", "v"), 1);
        final Path other = make(1, "b", "v");

        assertError(ErrorCode.S3_FAILED, () -> remote.upload(other, 1));
        assertEquals("a", remote.list().get(0).get("historyId").asText());
    }

    @Test
    void shouldNotFollowADescriptionOutOfItsDirectory() throws IOException
    {
        final String text = Files.readString(make(1, "a", "v").resolve(BackupManifest.NAME));
        for (final String path : List.of("../x", "/x", "a/../../x"))
        {
            assertNull(BackupManifest.outlineOf(
                text.replace("archive/0-0.rec", path).getBytes(StandardCharsets.UTF_8), null, new HashMap<>()));
        }
        assertNotNull(BackupManifest.outlineOf(text.getBytes(StandardCharsets.UTF_8), null, new HashMap<>()));
    }

    private List<String> names() throws IOException
    {
        return remote.list().stream().filter((it) -> !it.has("problem"))
            .map((it) -> it.get("directory").asText().substring(URL.length())).toList();
    }

    private static void assertError(final ErrorCode expected, final Executable work)
    {
        assertEquals(expected, assertThrows(CodedException.class, work).error());
    }

    private static String name(final int day)
    {
        return "2026-12-0" + day + "T120000Z";
    }

    @Test
    void shouldEncryptForEachKeyInTurnAndStillRestoreThePlainBackup() throws Exception
    {
        final RemoteBackups first = withNewKey("first");
        final RemoteBackups second = withNewKey("second");
        remote.upload(make(1, "a", "same version"), 3);
        final Set<String> plain = Set.copyOf(bucket.contents.keySet());
        first.upload(make(2, "a", "same version"), 3);
        second.upload(make(3, "a", "same version"), 3);

        assertEquals(List.of(), bucket.contents.keySet().stream().filter((key) -> !plain.contains(key) &&
            !key.matches(".*/(backup.json.*|recipient.txt)") &&
            !new String(bucket.contents.get(key), StandardCharsets.ISO_8859_1).startsWith("age-encryption.org/v1"))
            .toList());
        assertNull(BackupDamage.find(second.download(name(1), dir.resolve("plain"))));
        assertNull(BackupDamage.find(first.download(name(2), dir.resolve("one"))));
        assertError(ErrorCode.CONFIG_MISSING, () -> remote.download("", dir.resolve("none")));
        assertError(ErrorCode.CONFIG_MISSING, () -> remote.upload(make(4, "a", "same version"), 3));
        assertError(ErrorCode.CONFIG_MALFORMED, () -> first.download("", dir.resolve("wrong")));

        second.prune(1);
        assertNull(BackupDamage.find(second.download("", dir.resolve("two"))));
        assertEquals(7, bucket.contents.size(), bucket.contents.keySet()::toString);

        final byte[] log = bucket.contents.get(name(3) + "/cluster/log.age");
        log[log.length - 1] ^= 1;
        assertError(ErrorCode.BACKUP_DAMAGED, () -> second.download("", dir.resolve("changed")));
    }

    private RemoteBackups withNewKey(final String name) throws Exception
    {
        final KeyPair pair = new X25519KeyPairGenerator().generateKeyPair();
        DurableFiles.writeSecret(dir.resolve(name), "# created: today\r\n" + pair.getPrivate() + "\r\n");

        return new RemoteBackups(
            URL, bucket, new BackupKeys(pair.getPublic().toString(), dir.resolve(name)), lines::add);
    }

    private Path make(final int day, final String historyId, final String version) throws IOException
    {
        final Path backup = dir.resolve(historyId).resolve(name(day));
        final List<BackupFile> files = new ArrayList<>();
        for (final String name : List.of("archive/0-0.rec", "cluster/log", "store/store.db", "versions/v.jar"))
        {
            Files.createDirectories(backup.resolve(name).getParent());
            files.add(BackupFile.of(backup,
                Files.writeString(backup.resolve(name), name.endsWith(".jar") ? version : name + day)));
        }
        BlockGzip.compress(backup.resolve("store/store.db"));
        final String time = Instant.EPOCH.toString();
        new BackupManifest("test", 1, historyId, "master-0", 0, 0, time, time, 0, "0", time, 0, files).write(backup);
        return backup;
    }

    /** A bucket that fails after some changes. */
    private static final class MemoryBucket implements ObjectStore
    {
        private final TreeMap<String, byte[]> contents = new TreeMap<>();
        private final Map<String, Instant> times = new HashMap<>();

        private Instant now = Instant.EPOCH;
        private int changesLeft = Integer.MAX_VALUE;

        @Override
        public Map<String, StoredObject> list(final Predicate<String> isWanted)
        {
            return contents.keySet().stream().filter(isWanted).collect(
                Collectors.toMap((key) -> key, (key) -> new StoredObject(contents.get(key).length, times.get(key))));
        }

        @Override
        public InputStream read(final String key, final long bytes)
        {
            return new ByteArrayInputStream(contents.get(key));
        }

        @Override
        public void put(final String key, final long bytes, final FileContent content) throws IOException
        {
            change();
            final ByteArrayOutputStream out = new ByteArrayOutputStream();
            content.writeTo(out);
            store(key, out.toByteArray());
        }

        void store(final String key, final byte[] content)
        {
            contents.put(key, content);
            times.put(key, now);
        }

        @Override
        public void deleteParts(final String key)
        {
            change();
        }

        @Override
        public void delete(final String key)
        {
            change();
            contents.remove(key);
        }

        private void change()
        {
            if (changesLeft-- <= 0)
            {
                throw ErrorCode.S3_FAILED.exception("the connection is cut");
            }
        }

        @Override
        public void close()
        {
        }
    }
}
