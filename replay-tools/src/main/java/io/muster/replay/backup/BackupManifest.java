package io.muster.replay.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The description of a backup, {@code backup.json} in its directory. A second file has its hash.
 *
 * @param build        that made the backup.
 * @param schema       version of the messages in it.
 * @param historyId    of the cluster, in hexadecimal.
 * @param source       master that was read.
 * @param fromPosition of the snapshot, the first position that can be restored.
 * @param toPosition   end of the log.
 * @param fromTime     time of the log at fromPosition, in ISO 8601.
 * @param toTime       time of the log at toPosition.
 * @param digestPosition position at which the digest was compared with those of the replicas.
 * @param digest       of the state at that position, in hexadecimal.
 * @param digestTime   time of the log at that position.
 * @param bytes        size of all files, as they are stored.
 */
public record BackupManifest(
    String build,
    int schema,
    String historyId,
    String source,
    long fromPosition,
    long toPosition,
    String fromTime,
    String toTime,
    long digestPosition,
    String digest,
    String digestTime,
    long bytes,
    List<BackupFile> files)
{
    static final String NAME = "backup.json";
    static final String HASH_NAME = "backup.json.sha256";

    /** Returns the names of the SQLite databases in the backup. */
    public List<String> databases()
    {
        return files.stream().filter(BackupFile::isDatabase).map(BackupFile::name).toList();
    }

    /** Returns the names of the files of ratings in the backup. */
    public List<String> ratings()
    {
        return files.stream().filter(BackupFile::isRatings).map(BackupFile::name).toList();
    }

    /** Writes the description. Call this last. */
    void write(final Path backup) throws IOException
    {
        final byte[] text = JSON.valueToTree(this).toPrettyString().getBytes(StandardCharsets.UTF_8);
        DurableFiles.write(backup.resolve(NAME), text);
        DurableFiles.write(backup.resolve(HASH_NAME), hashLine(text));
    }

    /** Returns a line in the format of sha256sum, so that its -c option can check it. */
    private static String hashLine(final byte[] text)
    {
        return HexFormat.of().formatHex(BackupFile.newHash().digest(text)) + "  " + NAME + "\n";
    }

    /**
     * Parses a description from a bucket, without the CRCs of its files, which would fill the memory.
     *
     * @param hashLine null if the upload has not ended.
     * @param known    the files of other descriptions, which share their records with this one.
     * @return null if the text is damaged, or is no description of this build.
     */
    static BackupManifest outlineOf(final byte[] text, final byte[] hashLine, final Map<BackupFile, BackupFile> known)
    {
        try
        {
            final BackupManifest all = JSON.readValue(text, BackupManifest.class);
            if (all == null || all.historyId == null || all.files == null ||
                !all.files.stream().allMatch((file) -> file != null && file.isWellFormed()) ||
                hashLine != null && !Arrays.equals(hashLine, hashLine(text).getBytes(StandardCharsets.UTF_8)))
            {
                return null;
            }
            all.files.replaceAll((file) ->
                known.computeIfAbsent(new BackupFile(file.name(), file.bytes(), file.sha256(), ""), (same) -> same));
            return all;
        }
        catch (final IOException malformed)
        {
            return null;
        }
    }

    /**
     * Reads the description of a backup.
     *
     * @throws io.muster.node.error.CodedException NO_BACKUP if there is none, BACKUP_DAMAGED if it was changed.
     */
    public static BackupManifest read(final Path backup)
    {
        if (!Files.exists(backup.resolve(NAME)) && !Files.exists(backup.resolve(HASH_NAME)))
        {
            throw ErrorCode.NO_BACKUP.exception(backup + " is no backup: it has no " + NAME);
        }
        try
        {
            final byte[] text = Files.readAllBytes(backup.resolve(NAME));
            final byte[] line = Files.readAllBytes(backup.resolve(HASH_NAME));
            if (!Arrays.equals(line, hashLine(text).getBytes(StandardCharsets.UTF_8)))
            {
                throw ErrorCode.BACKUP_DAMAGED.exception(
                    NAME + " in " + backup + " and its hash do not match; no position can be trusted");
            }
            return JSON.readValue(text, BackupManifest.class);
        }
        catch (final JsonProcessingException ex)
        {
            throw ErrorCode.BACKUP_DAMAGED.exception(NAME + " in " + backup + " is of another build", ex);
        }
        catch (final IOException ex)
        {
            throw ErrorCode.BACKUP_DAMAGED.exception(backup + " cannot be read: " + ex, ex);
        }
    }
}
