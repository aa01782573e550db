package io.muster.operations.host;

import io.muster.node.error.CodedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class HostSettingsTest
{
    private static final String VALID = """
        {"host": "127.0.0.1", "port": 8079,
         "tokenFile": "t", "directory": "d", "logs": "l", "logBytesMax": "2 MiB",
         "processes": {"game-1": ["muster", "node"],}}
        """;

    @TempDir
    private Path directory;

    @Test
    void shouldReadAFileAsWindowsSavesIt() throws IOException
    {
        final Path file = directory.resolve("host.json");
        Files.writeString(file, "\uFEFF" + VALID.replace("\n", "\r\n"));

        assertEquals(new HostSettings("127.0.0.1", 8079, "t", "d", "l", 2L << 20, null,
            Map.of("game-1", List.of("muster", "node")), null), HostSettings.read(file));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "8079 | 8.079 | M0102 host.json:1: port: \"8.079\" is ambiguous",
        "8079 | 80790 | M0104 host.json:1: port: 80790 is not from 1 to 65535",
        "\"2 MiB\" | 100.000 | M0102 host.json:2: logBytesMax: \"100.000\" is ambiguous",
        "\"l\" | null | host.json:2: logs: this setting must be given",
        "[\"muster\", \"node\"] | \"muster node\" | M0102 host.json:3: processes.game-1: expected a list",
        "],} | ]}}, \"game-2\": [] | M0102 host.json:3: text follows the end" })
    void shouldNameTheLineAndTheCause(final String text, final String replacement, final String message)
        throws IOException
    {
        final Path file = Files.writeString(directory.resolve("host.json"), VALID.replace(text, replacement));

        final String refusal = assertThrows(CodedException.class, () -> HostSettings.read(file)).getMessage();

        assertTrue(refusal.replace(directory + "/", "").contains(message), refusal);
    }
}
