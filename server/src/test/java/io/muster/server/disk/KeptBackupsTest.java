package io.muster.server.disk;

import io.muster.node.settings.Settings;
import io.muster.replay.backup.BackupFolder;
import io.muster.replay.backup.BackupManifest;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import static io.muster.node.text.PlainJson.JSON;
import static org.junit.jupiter.api.Assertions.assertEquals;

class KeptBackupsTest
{
    @TempDir
    private Path dir;

    @ParameterizedTest
    @CsvSource({ "true, 02 04 05", "false, 04 05" })
    void shouldKeepTheLastBackupOfLostDataOnANewServer(final String makesRoom, final String days) throws Exception
    {
        for (int day = 1; day <= 5; day++)
        {
            addBackup(day, day <= 2 ? "lost" : "empty");
        }

        new KeptBackups(dir, (line) -> {}).prune(2,
            new BudgetSettings(
                Settings.of(null, Map.of("server.makeRoom", makesRoom)), dir, List.of(), List::of, 0, 0));

        assertEquals(days, new BackupFolder(dir).backups().stream()
            .map((backup) -> backup.getFileName().toString().substring(8, 10)).collect(Collectors.joining(" ")));
    }

    private void addBackup(final int day, final String historyId) throws Exception
    {
        final Path backup = Files.createDirectory(dir.resolve("2026-01-0" + day + "T000000Z"));
        final byte[] text =
            JSON.writeValueAsBytes(new BackupManifest("", 0, historyId, "", 0, 0, "", "", 0, "", "", 0, List.of()));
        Files.write(backup.resolve("backup.json"), text);
        Files.writeString(backup.resolve("backup.json.sha256"),
            HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text)) + "  backup.json\n");
    }
}
