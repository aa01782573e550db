package io.muster.replay.backup;

import com.exceptionfactory.jagged.PayloadException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.disk.BlockGzip;
import io.muster.node.disk.DurableFiles;
import io.muster.node.disk.ErasureFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.platform.FileModes;
import io.muster.replay.backup.ObjectStore.StoredObject;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipException;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The backups below one prefix of a bucket.
 * <p>
 * A bucket cannot rename a directory, so the order of the objects marks a backup as complete. An upload writes
 * {@code backup.json} first and its hash last, and a deletion removes them in the opposite order. So a backup without
 * the hash is incomplete, and its description still names each object and each part that may be left. Nothing is ever
 * deleted that no description names.
 * <p>
 * Backups are counted for each history. Otherwise a new, empty server with the settings of a lost one would push the
 * backups of the lost server out of the bucket.
 */
public final class RemoteBackups implements AutoCloseable
{
    /** After this time, nobody is expected to continue an upload. */
    static final Duration ABANDONED = Duration.ofDays(7);

    private static final int MANIFEST_BYTES_MAX = 64 << 20;
    private static final Predicate<String> IS_OURS =
        Pattern.compile(RemoteBackup.NAME + "/.+|" + RemoteBackup.SHARED + "\\p{XDigit}{64}(\\.\\w+\\.age)?")
        .asMatchPredicate();

    private final Set<String> deleted = new HashSet<>();
    private final String url;
    private final ObjectStore store;
    private final BackupKeys keys;
    private final Consumer<String> out;

    RemoteBackups(final String url, final ObjectStore store, final BackupKeys keys, final Consumer<String> out)
    {
        this.keys = keys;
        this.url = url;
        this.store = store;
        this.out = out;
    }

    /**
     * Prepares the requests to a bucket. Each method throws S3_FAILED if the store fails.
     *
     * @param out      receives a line for each result.
     * @param progress receives a line every few seconds of a transfer.
     */
    public static RemoteBackups at(
        final S3Location location, final BackupKeys keys, final Consumer<String> out, final Consumer<String> progress)
    {
        return new RemoteBackups(location.url(), new S3Bucket(location, progress), keys, out);
    }

    /**
     * Sends the files of a backup and of the erasures beside it that the bucket lacks, and deletes what earlier uploads
     * have left. No other upload of the same history may run.
     *
     * @param keep number of backups of this history to retain.
     * @throws CodedException BACKUP_DAMAGED if the local backup is damaged.
     */
    public void upload(final Path backup, final int keep) throws IOException
    {
        final BackupManifest manifest = BackupManifest.read(backup);
        final String name = backup.getFileName().toString();
        if (!name.matches(RemoteBackup.NAME))
        {
            throw ErrorCode.OPTION_INVALID.exception(backup + " needs the name that backup run gave it");
        }
        if (keys.recipient().isEmpty() && !store.list(IS_OURS.and((key) -> key.endsWith(".age"))).isEmpty())
        {
            throw ErrorCode.CONFIG_MISSING.exception(
                url + " has encrypted backups; name their recipient, or give plain copies another prefix");
        }
        new RemoteErasures(store, keys).upload(ErasureFiles.in(backup.toAbsolutePath().getParent()));
        final RemoteBackup before = withRecipient(name, manifest, store.list(IS_OURS));
        if (before.objects().containsKey(before.manifestKey()) && !Arrays.equals(
            bytesOf(before.manifestKey(), before.objects()), Files.readAllBytes(backup.resolve(BackupManifest.NAME))))
        {
            throw ErrorCode.S3_FAILED.exception(url + name + " is another backup; give each server its own prefix");
        }
        final boolean wasThere = before.isWhole() && before.objects().containsKey(before.manifestKey());
        if (!wasThere)
        {
            // An upload that began with another key cannot be continued.
            if (before.objects().containsKey(before.manifestKey()) && !before.recipient().equals(keys.recipient()))
            {
                deleteAll(readAll(), (it) -> it.name().equals(name));
            }
            send(backup, new RemoteBackup(name, manifest, keys.recipient(), store.list(IS_OURS)));
        }
        final List<RemoteBackup> all = readAll();
        if (all.stream().noneMatch((it) -> it.name().equals(name) && it.isWhole()))
        {
            throw ErrorCode.S3_FAILED.exception(url + name + " lacks files after its upload");
        }
        out.accept(wasThere ? url + name + " is there already" : "Uploaded " + url + name);
        deleteAll(all, surplus(all, manifest.historyId(), keep).and((it) -> !it.name().equals(name))
            .or(isLeftBy(before)).or(RemoteBackups::isAbandoned));
        purge();
    }

    /** Leaves what somebody else has deleted from the time of the retained backups, since that may be a mistake. */
    private void purge() throws IOException
    {
        if (!deleted.isEmpty())
        {
            final List<RemoteBackup> all = readAll();
            final Set<String> needed = sharedKeysOf(all);
            final String oldest = all.stream().map(RemoteBackup::name).min(String::compareTo).orElse("");
            store.purge(IS_OURS.and((key) -> key.startsWith(RemoteBackup.SHARED) ? !needed.contains(key) :
                key.compareTo(oldest) < 0 || deleted.contains(key.substring(0, key.indexOf('/')))));
        }
    }

    private static Set<String> sharedKeysOf(final List<RemoteBackup> backups)
    {
        return backups.stream().filter((it) -> it.manifest() != null).flatMap((it) -> it.manifest().files().stream()
            .filter(BackupFile::isShared).map((file) -> it.possibleKeysOf(file).getFirst()))
            .collect(Collectors.toSet());
    }

    private void put(final String key, final Path file, final BackupKeys by) throws IOException
    {
        store.put(key, Files.size(file), (target) ->
        {
            try (InputStream in = Files.newInputStream(file); OutputStream encrypted = by.encrypting(target))
            {
                in.transferTo(encrypted);
            }
        });
    }

    private void send(final Path backup, final RemoteBackup remote) throws IOException
    {
        final BackupDamage damage = BackupDamage.find(backup);
        if (damage != null)
        {
            throw damage.exception(backup);
        }
        put(remote.manifestKey(), backup.resolve(BackupManifest.NAME), BackupKeys.NONE);
        if (!remote.recipient().isEmpty())
        {
            store.put(remote.recipientKey(), 0, (it) -> it.write(remote.recipient().getBytes(StandardCharsets.UTF_8)));
        }
        // Uploads that fail for days must not fill the bucket. The new description protects the shared files.
        deleteAll(readAll(), isLeftBy(remote));
        final List<BackupFile> lacking =
            remote.manifest().files().stream().filter((file) -> remote.keyOf(file).isEmpty()).toList();
        store.expect(lacking.stream()
            .mapToLong((file) -> BlockGzip.stored(backup.resolve(file.name())).toFile().length()).sum());
        for (final BackupFile file : lacking)
        {
            final Path path = backup.resolve(file.name());
            put(remote.possibleKeysOf(file).get(BlockGzip.isCompressed(path) ? 1 : 0), BlockGzip.stored(path), keys);
        }
        put(remote.hashKey(), backup.resolve(BackupManifest.HASH_NAME), BackupKeys.NONE);
    }

    /** Selects the cut uploads and deletions that came before a backup. */
    private static Predicate<RemoteBackup> isLeftBy(final RemoteBackup later)
    {
        return (it) ->
            !it.isFinished() && it.hasHistory(later.manifest().historyId()) && it.name().compareTo(later.name()) < 0;
    }

    /** Compares only times of the store, so the clock of this machine may be wrong. */
    private static boolean isAbandoned(final RemoteBackup backup)
    {
        final Instant limit = backup.objects().get(backup.manifestKey()).time().plus(ABANDONED);
        return backup.manifest() != null && !backup.isFinished() &&
            backup.objects().values().stream().anyMatch((object) -> object.time().isAfter(limit));
    }

    /** Selects the finished backups of a history that are older than its newest whole ones. */
    private static Predicate<RemoteBackup> surplus(final List<RemoteBackup> all, final String historyId, final int keep)
    {
        final List<RemoteBackup> whole = all.stream().filter((it) -> it.hasHistory(historyId) && it.isWhole()).toList();
        return (it) -> whole.size() >= keep && it.hasHistory(historyId) && it.isFinished() &&
            RemoteBackup.BY_AGE.compare(it, whole.get(whole.size() - keep)) < 0;
    }

    /**
     * Retains some backups of each history. Reads the newest backup of a history before it deletes an older one,
     * unless its private key is missing.
     *
     * @throws CodedException NO_BACKUP; BACKUP_DAMAGED, and then nothing was deleted.
     */
    public void prune(final int keep) throws IOException
    {
        final List<RemoteBackup> all = readAll();
        newest(all, (any) -> true);
        Predicate<RemoteBackup> isDeleted = RemoteBackups::isAbandoned;
        for (final String historyId : historiesOf(all))
        {
            final Predicate<RemoteBackup> isSurplus = surplus(all, historyId, keep);
            if (all.stream().anyMatch(isSurplus))
            {
                requireIntact(newest(all, (it) -> it.hasHistory(historyId)));
                isDeleted = isDeleted.or(isSurplus);
            }
        }
        deleteAll(all, isDeleted);
        purge();
    }

    private static List<String> historiesOf(final List<RemoteBackup> all)
    {
        return all.stream().filter(RemoteBackup::isWhole).map((it) -> it.manifest().historyId()).distinct().toList();
    }

    private void requireIntact(final RemoteBackup backup) throws IOException
    {
        if (!backup.recipient().isEmpty() && keys.identityFile() == null)
        {
            return;
        }
        for (final BackupFile file : backup.manifest().files())
        {
            if (!hashOf(backup, file).equals(file.sha256()))
            {
                throw ErrorCode.BACKUP_DAMAGED.exception(
                    url + backup.name() + ": " + file.name() + " differs from its hash");
            }
        }
    }

    private String hashOf(final RemoteBackup backup, final BackupFile file) throws IOException
    {
        final String key = backup.keyOf(file).orElseThrow();
        try (InputStream in = open(backup, key))
        {
            return BackupFile.of(file.name(), backup.isCompressed(file, key) ? BlockGzip.inflate(in) : in).sha256();
        }
        catch (final ZipException | EOFException | PayloadException damaged)
        {
            return "";
        }
    }

    private void deleteAll(final List<RemoteBackup> all, final Predicate<RemoteBackup> isDeleted)
    {
        final List<RemoteBackup> left = new ArrayList<>(all);
        for (final RemoteBackup backup : all.stream().filter(isDeleted).toList())
        {
            left.removeIf((it) -> it == backup);
            delete(backup, left);
            out.accept("Deleted " + url + backup.name() + (backup.isFinished() ? "" : ", which was incomplete"));
        }
    }

    private void delete(final RemoteBackup backup, final List<RemoteBackup> others)
    {
        // A description that cannot be read may name any shared file.
        final boolean areAllKnown = others.stream().allMatch((it) -> it.manifest() != null);
        final Set<String> needed = sharedKeysOf(others);
        deleted.add(backup.name());
        store.delete(backup.hashKey());
        for (final BackupFile file : backup.manifest().files())
        {
            for (final String key : backup.possibleKeysOf(file))
            {
                if (key.startsWith(RemoteBackup.SHARED) && (!areAllKnown || needed.contains(key)))
                {
                    continue;
                }
                // The compressed form may be a little larger than the content.
                if (file.bytes() > ObjectStore.PART_BYTES / 2)
                {
                    store.deleteParts(key);
                }
                if (backup.objects().containsKey(key))
                {
                    store.delete(key);
                }
            }
        }
        if (!backup.recipient().isEmpty())
        {
            store.delete(backup.recipientKey());
        }
        store.delete(backup.manifestKey());
    }

    /** Describes each finished backup, oldest first, as {@link BackupText#list} does. */
    public List<ObjectNode> list() throws IOException
    {
        return readAll().stream().filter(RemoteBackup::isFinished).map((it) -> it.isWhole() ?
            BackupText.json(url + it.name(), it.manifest()) :
            JSON.createObjectNode().put("directory", url + it.name()).put("problem", problemOf(it))).toList();
    }

    private static String problemOf(final RemoteBackup backup)
    {
        return ErrorCode.BACKUP_DAMAGED.code() +
            (backup.manifest() == null ? " the description is damaged" : " files are missing in the bucket");
    }

    /**
     * Copies a backup into a new directory below another one, and returns the new directory. A file that the bucket
     * lacks is left out, so check the copy as any other backup.
     *
     * @param name empty for the newest whole backup.
     * @throws CodedException NO_BACKUP.
     */
    public Path download(final String name, final Path parent) throws IOException
    {
        final List<RemoteBackup> all = readAll();
        final RemoteBackup backup = name.isEmpty() ? newestWithNotes(all) :
            all.stream().filter((it) -> it.name().equals(name) && it.isFinished()).findFirst()
                .orElseThrow(() -> ErrorCode.NO_BACKUP.exception("there is no complete backup " + url + name));
        if (backup.manifest() == null)
        {
            throw ErrorCode.BACKUP_DAMAGED.exception("the description of " + url + name + " is damaged");
        }
        out.accept("Reads     " + url + backup.name());
        final Path dir = parent.resolve(backup.name());
        fetch(backup, backup.manifestKey(), dir.resolve(BackupManifest.NAME));
        fetch(backup, backup.hashKey(), dir.resolve(BackupManifest.HASH_NAME));
        store.expect(backup.manifest().files().stream().flatMap((file) -> backup.keyOf(file).stream())
            .mapToLong((key) -> backup.objects().get(key).bytes()).sum());
        for (final BackupFile file : backup.manifest().files())
        {
            final Optional<String> key = backup.keyOf(file);
            if (key.isPresent())
            {
                fetch(backup, key.get(),
                    dir.resolve(file.name() + (backup.isCompressed(file, key.get()) ? BlockGzip.SUFFIX : "")));
            }
        }
        new RemoteErasures(store, keys).download(ErasureFiles.in(parent), out);
        return dir;
    }

    /** Returns the newest whole backup, and names the others that the operator may have meant. */
    private RemoteBackup newestWithNotes(final List<RemoteBackup> all)
    {
        final RemoteBackup newest = newest(all, (any) -> true);
        all.stream().filter((it) -> it.isFinished() && RemoteBackup.BY_AGE.compare(it, newest) > 0)
            .forEach((it) -> out.accept("Skips     " + url + it.name() + ": " + problemOf(it)));
        historiesOf(all).stream().filter((id) -> !newest.hasHistory(id)).forEach((id) -> out.accept("Skips     " +
            url + newest(all, (it) -> it.hasHistory(id)).name() + ", the last of another server or before a restore"));
        return newest;
    }

    private RemoteBackup newest(final List<RemoteBackup> all, final Predicate<RemoteBackup> isWanted)
    {
        return all.stream().filter(isWanted.and(RemoteBackup::isWhole)).max(RemoteBackup.BY_AGE)
            .orElseThrow(() -> ErrorCode.NO_BACKUP.exception("there is no complete backup in " + url));
    }

    private void fetch(final RemoteBackup backup, final String key, final Path file) throws IOException
    {
        Files.createDirectories(file.getParent());
        // A restore keeps the mode of the databases, which contain the hashes of passwords.
        FileModes.createFile(file, FileModes.PRIVATE_FILE);
        try (InputStream in = open(backup, key))
        {
            DurableFiles.write(file, in::transferTo);
        }
        catch (final PayloadException ex)
        {
            throw ErrorCode.BACKUP_DAMAGED.exception(url + key + " was changed after its encryption", ex);
        }
    }

    private InputStream open(final RemoteBackup backup, final String key) throws IOException
    {
        final InputStream in = store.read(key, backup.objects().get(key).bytes());

        return backup.recipient().isEmpty() || key.equals(backup.manifestKey()) || key.equals(backup.hashKey()) ? in :
            keys.decrypting(in, backup.recipient());
    }

    private RemoteBackup withRecipient(
        final String name, final BackupManifest manifest, final Map<String, StoredObject> objects) throws IOException
    {
        final String key = new RemoteBackup(name, manifest, "", objects).recipientKey();

        return new RemoteBackup(name, manifest, !objects.containsKey(key) ? "" :
            new String(bytesOf(key, objects), StandardCharsets.UTF_8).replaceAll("\\W", ""), objects);
    }

    /** Returns all backups that have a description, oldest first. */
    private List<RemoteBackup> readAll() throws IOException
    {
        final Map<String, StoredObject> objects = store.list(IS_OURS);
        final Map<BackupFile, BackupFile> known = new HashMap<>();
        final List<RemoteBackup> all = new ArrayList<>();
        for (final String name : objects.keySet().stream().map((key) -> key.substring(0, key.indexOf('/'))).distinct()
            .filter((folder) -> objects.containsKey(folder + "/" + BackupManifest.NAME)).toList())
        {
            final RemoteBackup unread = new RemoteBackup(name, null, "", objects);
            all.add(withRecipient(name, BackupManifest.outlineOf(bytesOf(unread.manifestKey(), objects),
                unread.isFinished() ? bytesOf(unread.hashKey(), objects) : null, known), objects));
        }
        all.sort(RemoteBackup.BY_AGE);
        return all;
    }

    private byte[] bytesOf(final String key, final Map<String, StoredObject> objects) throws IOException
    {
        final long bytes = objects.get(key).bytes();
        try (InputStream in = store.read(key, bytes > MANIFEST_BYTES_MAX ? 0 : bytes))
        {
            return in.readAllBytes();
        }
    }

    @Override
    public void close()
    {
        store.close();
    }
}
