package io.muster.operations.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.version.VersionFile;
import io.muster.node.version.ZipFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BundleTest
{
    private static final String QUEUE =
        "{game: 'duel', ruleSet: {ruleLanguageVersion: '1.0', teams: [{name: 'all', minPlayers: 2, maxPlayers: 2}]}}"
        .replaceAll("(\\w+):", "'$1':").replace('\'', '"');

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = { "../a", "muster/page/../../../a", "/etc/a", "C:/a", "muster\\..\\a", "a/..", "a\nb" })
    void shouldRefuseAPathThatLeavesTheVersion(final String path)
    {
        assertTrue(refusalOf(path, "").matches("M1300 .*leaves the version"));
    }

    @ParameterizedTest
    @ValueSource(strings = { "queues/duel.json", "areas/town.json" })
    void shouldRefuseADefinitionInUtf16UnlessTheVersionIsStored(final String file) throws IOException
    {
        final Path jar = folder.resolve("version.jar");
        ZipFiles.write(jar, Set.of("muster/" + file), (path) -> (out) -> out.write(QUEUE.getBytes("UTF-16")));

        assertEquals("M1300 " + file + ":1: the text is not UTF-8; save the file as UTF-8",
            assertThrows(CodedException.class, () -> new Bundle(jar)).getMessage());
        assertTrue(Bundle.accepted(jar).warnings().get(0).endsWith("the stored version keeps the values that it had"));
    }

    @ParameterizedTest
    @CsvSource({ "config/a.json, UTF-16LE", "config/a.json, windows-1252", "engine-servers/a.json, windows-1252" })
    void shouldRefuseAnotherEncodingInAJarUnlessTheVersionIsStored(final String file, final String encoding)
        throws IOException
    {
        final Path jar = jarOf("muster/" + file, "{\"folder\": \"caf\u00e9\"}".getBytes(encoding));

        assertEquals("M1300 " + file + ":1: the text is not UTF-8; save the file as UTF-8",
            assertThrows(CodedException.class, () -> new Bundle(jar)).getMessage());
        assertEquals(1, Bundle.accepted(jar).warnings().size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        areas/town.json   | {"game": "duel", "capacity": 4, "seats": 1} | areas/town.json:1: seats: there is no such key
        areas/town.json   | {"game": "duel", "capacity": 201}           | areas/town.json: capacity must be 1 to 200
        areas/Town 2.json | {"game": "duel", "capacity": 4}             | areas/Town 2.json: an area has 1 to 12
        areas/town.json   | {"reserve": 0.25}     | areas/town.json:1: reserve: "0.25" is not a whole number
        areas/town.json   | {"idleMs": "60s"}     | areas/town.json:1: idleMs: "60s" is not a whole number
        areas/town.json   | {"idleMs": 60.000}    | areas/town.json:1: idleMs: "60.000" is ambiguous
        config/a.json     | {"a": [1,000, 2,500]} | config/a.json:1: 000 is no number of JSON
        config/a.json     | {"a": [0,05]}         | config/a.json:1: 05 is no number of JSON
        config/a.json     | {"a": [1,05, 2,5]}    | config/a.json:1: 05 is no number of JSON
        config/a.json     | [1,500, 2,500]        | config/a.json:1: 1,500 is ambiguous
        config/a.json     | [900, 1,250,500.5]    | config/a.json:1: 1,250,500.5 is ambiguous
        config/a.json     | [1, 1,5, 2]           | config/a.json:1: 1,5 is ambiguous
        config/a.json     | [-0,5, 1.200,5]       | config/a.json:1: -0,5 is ambiguous
        queues/duel.json  | {"game": "duel",                            | queues/duel.json:
        """)
    void shouldNameTheFileOfAnInvalidDefinition(final String file, final String text, final String cause)
    {
        final String message = refusalOf("muster/" + file, text);

        assertTrue(message.startsWith("M1300 " + cause), message);
        assertEquals(1, Bundle.accepted(folder.resolve("version.jar")).warnings().size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        [1,500, 2,5,7]        | M0932 config/a.json:1: 1,500 is read as two numbers
        [1,2,2, 2,1,2, 1,1]   | ''
        [1,500]               | ''
        [[9,05], [18,00]]     | M0932 config/a.json:1: 05 is no number of JSON
        [050,100,025]         | M0932 config/a.json:1: 050 is no number of JSON
        [08,09]               | M0932 config/a.json:1: 08 is no number of JSON
        [[1,500], [100, 200]] | ''
        """)
    void shouldWarnAboutANumberThatMayBeMisread(final String text, final String warning)
    {
        final Bundle bundle = new Bundle(jarOf("muster/config/a.json", text.getBytes(StandardCharsets.UTF_8)));

        assertEquals(warning, String.join("", bundle.warnings()).split(";")[0]);
    }

    @Test
    void shouldReadTheSameSpellingsInQueuesAndAreas()
    {
        Map.of("muster/queues/a.json", QUEUE, "muster/areas/a.json", "{\"game\": \"duel\", \"capacity\": 2}")
            .forEach((path, plain) -> assertArrayEquals(definitionsOf(path, plain), definitionsOf(path,
            "# a\n{\"$schema\":\u00A0\"a\", /* b */" + plain.substring(1).replace("}", ",}"))));
    }

    @Test
    void shouldRefuseARepeatedKeyOfAQueueUnlessTheVersionIsStored()
    {
        final byte[] queue = ("{\"game\": \"go\"," + QUEUE.substring(1)).getBytes(StandardCharsets.UTF_8);
        final Path jar = jarOf("muster/queues/a.json", queue);
        assertTrue(Bundle.accepted(jar).warnings().get(0).contains("game: duplicate key"));

        assertEquals(ErrorCode.VERSION_INVALID, assertThrows(CodedException.class, () -> new Bundle(jar)).error());
    }

    @Test
    void shouldRequireAGameWithTheSeatsOfEachQueue()
    {
        final Bundle bundle = new Bundle(jarOf("muster/queues/ranked.json", QUEUE.getBytes(StandardCharsets.UTF_8)));

        bundle.requireGames(List.of(game("duel", 2), game("duel", 1)));

        assertTrue(assertThrows(CodedException.class, () -> bundle.requireGames(List.of(game("duel", 1)))).getMessage()
            .contains("queues/ranked.json: duel has at most 1 seats"));
        assertTrue(assertThrows(CodedException.class, () -> bundle.requireGames(List.of(game("go", 2)))).getMessage()
            .endsWith("there is no game duel"));
    }

    @Test
    void shouldRefuseACutJarAndOneThatUnpacksBeyondTheLimit() throws IOException
    {
        final Path jar = jarOf("muster/page/zeros", new byte[VersionFile.BYTES_MAX + 1]);
        assertEquals(ErrorCode.VERSION_TOO_LARGE, assertThrows(CodedException.class, () -> new Bundle(jar)).error());

        Files.write(jar, Arrays.copyOf(Files.readAllBytes(jar), 1_000));

        assertEquals(ErrorCode.VERSION_INCOMPLETE, assertThrows(CodedException.class, () -> new Bundle(jar)).error());
    }

    private static ObjectNode game(final String name, final int seatsMax)
    {
        return Cluster.arguments().put("game", name).put("seatsMin", 1).put("seatsMax", seatsMax);
    }

    private byte[] definitionsOf(final String path, final String text)
    {
        return new Bundle(jarOf(path, text.getBytes(StandardCharsets.UTF_8))).definitions();
    }

    private String refusalOf(final String path, final String text)
    {
        final Path jar = jarOf(path, text.getBytes(StandardCharsets.UTF_8));
        return assertThrows(CodedException.class, () -> new Bundle(jar)).getMessage();
    }

    private Path jarOf(final String path, final byte[] bytes)
    {
        ZipFiles.write(folder.resolve("version.jar"), Map.of(path, bytes));
        return folder.resolve("version.jar");
    }
}
