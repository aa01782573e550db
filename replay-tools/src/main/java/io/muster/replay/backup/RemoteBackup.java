package io.muster.replay.backup;

import io.muster.node.disk.BlockGzip;
import io.muster.replay.backup.ObjectStore.StoredObject;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A backup in a bucket, whole or not.
 *
 * @param manifest  null if the description is damaged, or is that of another program.
 * @param recipient the public key for which the files are encrypted; empty if they are plain.
 * @param objects   the listing in which the backup was found.
 */
record RemoteBackup(String name, BackupManifest manifest, String recipient, Map<String, StoredObject> objects)
{
    /** The form of the names of backups. */
    static final String NAME = "\\d{4}-\\d\\d-\\d\\dT\\d{6}Z(-\\d+)?";

    /** The folder of the files that backups share. Each is named by its SHA-256. */
    static final String SHARED = "shared/";

    /** Oldest first. Both backups must have their description in the bucket. */
    static final Comparator<RemoteBackup> BY_AGE =
        Comparator.comparing(RemoteBackup::plausibleName).thenComparing(RemoteBackup::name);

    /**
     * Returns the name, or the time of the upload if the name is more than a day later. A clock that was far ahead has
     * left such names, and they must not count as newer than the backups of a later machine or directory.
     */
    private String plausibleName()
    {
        final Instant uploaded = objects.get(manifestKey()).time();
        final boolean isAhead = name.compareTo(BackupFolder.NAME.format(uploaded.plus(Duration.ofDays(1)))) > 0;
        return isAhead ? BackupFolder.NAME.format(uploaded) : name;
    }

    String manifestKey()
    {
        return name + "/" + BackupManifest.NAME;
    }

    String hashKey()
    {
        return name + "/" + BackupManifest.HASH_NAME;
    }

    String recipientKey()
    {
        return name + "/recipient.txt";
    }

    /** True if the upload has ended, and no deletion has begun. */
    boolean isFinished()
    {
        return objects.containsKey(hashKey());
    }

    /** True if the backup is finished and the bucket has all its files. Only such a backup counts. */
    boolean isWhole()
    {
        return manifest != null && isFinished() && manifest.files().stream().allMatch((it) -> keyOf(it).isPresent());
    }

    boolean hasHistory(final String historyId)
    {
        return manifest != null && manifest.historyId().equals(historyId);
    }

    /** Returns the key under which the bucket has a file, unless the object is missing or has a wrong size. */
    Optional<String> keyOf(final BackupFile file)
    {
        return possibleKeysOf(file).stream().filter(objects::containsKey)
            .filter((key) -> isCompressed(file, key) || (recipient.isEmpty() ?
            objects.get(key).bytes() == file.bytes() : objects.get(key).bytes() > file.bytes())).findFirst();
    }

    /** Returns the keys of a file: plain, compressed and shared. */
    List<String> possibleKeysOf(final BackupFile file)
    {
        final String own = name + "/" + file.name();
        // Only backups with one key can share a file.
        final String shared = SHARED + file.sha256() + (recipient.isEmpty() ? "" : "." + recipient);
        return (file.isCompressible() ? Stream.of(own, own + BlockGzip.SUFFIX) :
            file.isShared() ? Stream.of(shared, own) : Stream.of(own)).map((key) -> key + suffix()).toList();
    }

    private String suffix()
    {
        return recipient.isEmpty() ? "" : ".age";
    }

    boolean isCompressed(final BackupFile file, final String key)
    {
        return key.equals(name + "/" + file.name() + BlockGzip.SUFFIX + suffix());
    }
}
