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
    /** Zeros that stay behind the last entry of a catalog. They end that entry, and the list. */
    private static final int CATALOG_END_BYTES = 4096;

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

    /** Cuts off the empty end of the catalog, which is never compressed and is larger than the rest of a small log. */
    static void shortenCatalog(final Path backup) throws IOException
    {
        final Path catalog = backup.resolve("archive").resolve(RecordingLayout.CATALOG);
        final byte[] bytes = Files.readAllBytes(catalog);
        int used = bytes.length;
        while (used > 0 && bytes[used - 1] == 0)
        {
            used--;
        }
        truncate(catalog.toFile(), used + CATALOG_END_BYTES);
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
