package io.muster.deploy;

import io.muster.node.BuildVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** The scripts of the archive with bad options and odd files. Each case starts Java several times. */
@Tag("packages")
@Tag("clusterless")
class ArchiveScriptsIT
{
    @TempDir
    private Path folder;

    @Test
    void shouldRejectInvalidRequestsWithTheStatusThatPreventsARestart() throws IOException
    {
        final List<String> master = List.of("master");

        PackagedProcess.printSettings(Map.of(), List.of("mister")).requireFailure(2, "M0201");
        PackagedProcess.printSettings(Map.of("MUSTER_NUMBER", "first"), master).requireFailure(2, "M0105");
        PackagedProcess.printSettings(Map.of("MUSTER_CONF", "/nowhere"), master).requireFailure(2, "M0101");
        PackagedProcess.printSettings(Map.of("MUSTER_NUMBER", "0", "MUSTER_JVM", "-XX:MaxDirectMemorySize=64m"), master)
            .requireFailure(2, "M0107");
        PackagedProcess.printSettings(Map.of(), List.of("admin", "--set", "admin.prot=1")).requireFailure(2, "M0103");
    }

    @Test
    void shouldRejectInvalidOptionsOfABackup() throws IOException
    {
        for (final String options : List.of("--to b --keep 1", "--state . --to b --keep 0", "--state . --to b --keep",
            "--state . --to b --keep 1 --every 1h", "--state nowhere --to b --keep 1", "--kepe 1"))
        {
            Execution.of("sh", "-c", "exec \"$0\" " + options, Archive.path("muster-backup"))
                .requireFailure(2, "M0201");
        }
    }

    @Test
    void shouldReadFlagsAndSettingsAsWindowsSavesThem() throws IOException
    {
        Files.writeString(folder.resolve("admin.jvm"), "\uFEFF# heap\r\n-Xmx128m\r\n");
        Files.writeString(folder.resolve("admin.conf"), "\uFEFFadmin.port = 8123\r\n");

        final String printed = PackagedProcess.printSettings(Map.of("MUSTER_CONF", folder.toString()), List.of("admin"))
            .requireSuccess();

        assertTrue(printed.contains("admin.port = 8123 "), printed);
        Files.writeString(folder.resolve("admin.jvm"), "-Xmx128m\r\n", StandardCharsets.UTF_16);
        PackagedProcess.printSettings(Map.of("MUSTER_CONF", folder.toString()), List.of("admin"))
            .requireFailure(2, "M0102");
    }

    @Test
    void shouldNameAMissingLibrary() throws IOException
    {
        final String copy = folder.resolve("copy").toString();
        Execution.of("cp", "-R", Archive.path(""), copy).requireSuccess();
        Files.delete(Path.of(copy, "lib", "muster-game-" + BuildVersion.NAME + ".jar"));

        Execution.of("env", "MUSTER_NUMBER=0", copy + "/muster-service", "game").requireFailure(3, "M0450");
    }
}
