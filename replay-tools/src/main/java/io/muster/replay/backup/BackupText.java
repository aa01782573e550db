package io.muster.replay.backup;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;

import java.nio.file.Path;

/** The keys of a backup in JSON. */
final class BackupText
{
    private BackupText()
    {
    }

    /** Returns the description of a backup without the hashes of its files. */
    static ObjectNode json(final Path backup, final BackupManifest manifest)
    {
        final ObjectNode root = new ObjectMapper().valueToTree(manifest);
        root.remove("files");
        return root.put("directory", backup.toString());
    }
}
