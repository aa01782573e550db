package io.muster.replay.backup;

import io.aeron.archive.CatalogView;
import io.aeron.cluster.RecordingLog;
import io.muster.master.recording.RecordingLayout;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Removes from a copied replica what a restore does not need. */
final class BackupFiles
{
    private BackupFiles()
    {
    }

    /** Keeps the recordings up to their ends, and the two files that list them. */
    static void strip(final Path backup) throws IOException
    {
        final File archiveDir = backup.resolve("archive").toFile();
        final List<RecordingLayout> recordings = new ArrayList<>();
        CatalogView.listRecordings(archiveDir, RecordingLayout.listener(recordings::add));
        for (final RecordingLayout recording : recordings)
        {
            truncate(recording.fileOf(archiveDir, recording.stopPosition()),
                recording.fileOffset(recording.stopPosition()));
        }
        try (Stream<Path> paths = Files.walk(backup))
        {
            for (final Path file : paths.filter(Files::isRegularFile).toList())
            {
                final String name = file.getFileName().toString();
                if (!name.endsWith(".rec") && !name.equals(RecordingLayout.CATALOG) &&
                    !name.equals(RecordingLog.RECORDING_LOG_FILE_NAME))
                {
                    Files.delete(file);
                }
            }
        }
    }

    /** The archive allocates whole files, and the rest of the last one is empty. */
    private static void truncate(final File file, final long length) throws IOException
    {
        if (length > 0 && file.length() > length)
        {
            try (RandomAccessFile open = new RandomAccessFile(file, "rw"))
            {
                open.setLength(length);
            }
        }
    }
}
