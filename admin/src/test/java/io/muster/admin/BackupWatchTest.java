package io.muster.admin;

import io.muster.node.metrics.MetricsText;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BackupWatchTest
{
    private static final String NO_BACKUP = "\nmuster_backup_verified_timestamp_seconds 0\n";

    private final CachedNanoClock clock = new CachedNanoClock();
    private final Queue<Runnable> checks = new ArrayDeque<>();

    @Test
    void shouldReportAMissingAndADamagedBackupWithoutDelayingAScrape(@TempDir final Path folder) throws IOException
    {
        final BackupWatch watch = new BackupWatch(folder.resolve("backups"), clock, checks::add);
        assertEquals("", scrape(watch) + scrape(watch));
        checks.remove().run();
        assertTrue(scrape(watch).contains(NO_BACKUP));
        assertEquals(0, checks.size(), "one check at a time, and then a pause");

        Files.createDirectories(folder.resolve("backups/2026-12-24T222007Z"));
        clock.advance(TimeUnit.MINUTES.toNanos(1));
        assertTrue(scrape(watch).contains("\nmuster_backup_directories 0\n"));
        checks.remove().run();

        assertTrue(scrape(watch).contains("\nmuster_backup_directories 1\n") && scrape(watch).contains(NO_BACKUP));
    }

    private static String scrape(final BackupWatch watch)
    {
        final MetricsText text = new MetricsText();
        watch.writeTo(text);
        return text.toString();
    }
}
