package io.muster.node.alert;

import io.muster.node.metrics.MetricsText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class NodeAlertsTest
{
    private final NodeAlerts alerts = new NodeAlerts();

    @Test
    void shouldShowTheSameAlertsInTheStatusAndTheMetrics()
    {
        final Map<String, Object> status = new HashMap<>();
        final MetricsText metrics = new MetricsText();
        alerts.set(AlertKind.BACKUP_FAILED, "No space.");
        alerts.set(AlertKind.UPLOAD_FAILED, "No reply.");
        alerts.set(AlertKind.UPLOAD_FAILED, null);
        alerts.fact("disk", "1 GiB free");

        alerts.addTo(status);
        alerts.writeTo(metrics);

        assertEquals(Map.of("alert_MusterBackupFailed", "No space.", "fact_disk", "1 GiB free"), status);
        assertEquals(
            List.of("muster_alert{alert=\"MusterBackupFailed\"} 1", "muster_alert{alert=\"MusterUploadFailed\"} 0"),
            metrics.toString().lines().filter((line) -> !line.startsWith("#")).toList());
    }

    @ParameterizedTest
    @CsvSource({ "6, 7, false", "6, 9, true", "24, 25, false", "1, 4, true", "0, 100, false" })
    void shouldCompareTheAgeOfABackupWithItsInterval(final int intervalH, final int ageH, final boolean isOld)
    {
        alerts.backups(
            TimeUnit.HOURS.toMillis(intervalH), () -> System.currentTimeMillis() - TimeUnit.HOURS.toMillis(ageH));

        assertEquals(isOld, alerts.text(AlertKind.BACKUP_OLD).isPresent());
    }

    @Test
    void shouldGiveANewServerTimeForItsFirstBackup()
    {
        alerts.backups(TimeUnit.HOURS.toMillis(6), () -> 0);

        assertFalse(alerts.text(AlertKind.BACKUP_OLD).isPresent());
    }

    @Test
    void shouldWarnOfTheDiskOfADirectoryThatExists(@TempDir final Path folder)
    {
        alerts.watchDisk(folder.resolve("missing"), Long.MAX_VALUE);
        assertFalse(alerts.text(AlertKind.DISK_LOW).isPresent());

        alerts.watchDisks(() -> List.of(folder.resolve("missing"), folder), Long.MAX_VALUE);
        assertTrue(alerts.text(AlertKind.DISK_LOW).orElseThrow().matches("The disk of .* has [\\d.]+ .iB free\\."));
    }
}
