package io.muster.replay.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.CodedException;

import java.nio.file.Path;
import java.util.List;

import static io.muster.node.text.PlainJson.JSON;

/** The keys of a backup in JSON. */
public final class BackupText
{
    private BackupText()
    {
    }

    /** Returns the description of a backup without the hashes of its files. */
    public static ObjectNode json(final Path backup, final BackupManifest manifest)
    {
        return json(backup.toString(), manifest);
    }

    /** Does the same. @param place a directory or a URL. */
    public static ObjectNode json(final String place, final BackupManifest manifest)
    {
        final ObjectNode root = JSON.valueToTree(manifest);
        root.remove("files");
        manifest.databases().forEach(root.putArray("databases")::add);
        manifest.ratings().forEach(root.putArray("ratings")::add);
        return root.put("directory", place);
    }

    /** Describes each backup in a directory, oldest first. A damaged one has a {@code problem}. */
    public static List<ObjectNode> list(final Path dir)
    {
        return new BackupFolder(dir).backups().stream().map(BackupText::json).toList();
    }

    private static ObjectNode json(final Path backup)
    {
        try
        {
            return json(backup, BackupManifest.read(backup));
        }
        catch (final CodedException damaged)
        {
            return JSON.createObjectNode()
                .put("directory", backup.toString()).put("problem", damaged.getMessage());
        }
    }
}
