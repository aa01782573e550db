package io.muster.server;

import io.muster.master.engine.Engine;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.settings.EngineSettingsParser;
import io.muster.node.settings.Settings;
import io.muster.operations.local.ProcessKind;
import io.muster.server.project.Project;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertTrue;

class ServerMemoryTest
{
    /** The heap, the JVM itself and the master's reserve, as the check of a container counts them. */
    private static final int BESIDE_TABLES_MIB = 1_024 + 64 + 11;

    /** With a lower number, a container that is a little larger than a small one would get M0113. */
    @Test
    void shouldNeedTheMemoryThatTheLaunchScriptExpects(@TempDir final Path data) throws IOException
    {
        final ServerSettings settings = new ServerSettings(Settings.of(null, Map.of()),
            new ServerOptions(data, 20_000, Project.SAMPLES, Map.of(), System.out, (flags) -> flags));
        final EngineSettings limits =
            EngineSettingsParser.parse(settings.of(ProcessKind.MASTER), EngineSettings.DEFAULT);

        final long tableBytes =
            new Engine(EngineSettings.DEFAULT).tables().bytesMax(limits.values(), FeatureLevel.NEWEST);

        final String line = "\nserver_mib_full=" + (BESIDE_TABLES_MIB + (tableBytes >> 20) + 1) + "\n";
        assertTrue(Files.readString(Path.of("../muster")).contains(line), "./muster lacks the line" + line);
    }

    @Test
    void shouldSizeTheHeapByTheMemory() throws IOException
    {
        assertTrue(flagsOf(1_024).endsWith("-Xmx256m"));
        assertTrue(flagsOf(1_380).endsWith("-Xmx612m"));
        assertTrue(flagsOf(699).contains("M0113"));
    }

    /** Returns the flags that the launch script adds. Only its functions run, since it may start a build. */
    private static String flagsOf(final int memoryMib) throws IOException
    {
        final String script = "eval \"$(sed -n '/^[a-z_0-9]*()$/,/^}$/p; /^server_mib_/p' ../muster)\"\n" +
            "MUSTER_JVM= memory_mib=$0; size_server serve; echo -n \"${options[*]}\"";
        final List<String> command = List.of("bash", "-c", script, String.valueOf(memoryMib));
        return new String(new ProcessBuilder(command).redirectErrorStream(true).start().getInputStream().readAllBytes(),
            StandardCharsets.UTF_8);
    }
}
