package games.dungeon;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** One small map, in the forms in which Tiled saves it: a wall and a floor above a pit and an empty cell. */
class TiledFileTest
{
    private static final String TILES = """
        'tilecount': 3, 'tiles': [{'id': 2, 'type': 'pit', 'properties': [{'name': 'solid', 'value': true}]},
        {'id': 1, 'type': 'wall',
        'properties': [{'name': 'solid', 'value': true}, {'name': 'opaque', 'value': true}]}]""";
    private static final String SET = "{'firstgid': 1, 'source': 'tiles.json'}";
    private static final String DATA = "'data': [2, 1, 3, 0]";
    private static final String PLAIN = """
        {'orientation': 'orthogonal', 'width': 2, 'height': 2, 'tilewidth': 32, 'tileheight': 32, 'tilesets': [%s],
        'layers': [{'name': 'tiles', 'type': 'tilelayer', %s},
        {'name': 'spots', 'type': 'objectgroup',
        'objects': [{'id': 7, 'name': 'start', 'point': true, 'x': 48, 'y': 16}]}]}""".formatted(SET, DATA);

    private static final Map<String, String> FORMS = Map.of(
        "plain", PLAIN,
        "spaced", PLAIN.replace("'start'", "'start '"),
        "flipped", PLAIN.replace(DATA, "'data': [2147483650, 1073741825, 3758096387, 0]"),
        "base64", PLAIN.replace(DATA, "'compression': '', 'data': 'AgAAgAEAAAADAAAAAAAAAA=='"),
        "zlib", PLAIN.replace(DATA, "'compression': 'zlib', 'data': 'eJxjYmBoYGRgYGBmgAAABtQAhw=='"),
        "gzip", PLAIN.replace(DATA, "'compression': 'gzip', 'data': 'H4sIAAAAAAACA2NiYGhgZGBgYGaAAACtAFveEAAAAA=='"),
        "tilesets", PLAIN.replace(DATA, "'data': [12, 3, 13, 0]")
        .replace(SET, "{'firstgid': 1, 'tilecount': 10}, {'firstgid': 11, 'source': 'tiles.json'}"),
        "embedded", PLAIN.replace(SET, "{'firstgid': 1, " + TILES.replace("'type'", "'class'") + "}"),
        "grouped", PLAIN.replace("{'name': 'spots'", "{'offsetx': 30, 'layers': [{'offsetx': 10, 'name': 'spots'")
        .replace("'x': 48, 'y': 16}]}", "'x': 8, 'y': 16}]}]}"),
        "infinite", PLAIN.replace("'width': 2,", "'infinite': true, 'width': 30,").replace("48", "16")
        .replace(DATA, "'chunks': [{'x': -2, 'y': 0, 'width': 2, 'height': 2, 'data': [0, 2, 0, 3]}," +
        "{'x': 0, 'y': 0, 'width': 2, 'height': 2, 'data': [1, 0, 0, 0]}]"));

    @Test
    void shouldReadEachFormAsTheSameMap()
    {
        final TiledFile.Ground floor = new TiledFile.Ground(false, false);
        final TiledFile.Contents expected = new TiledFile.Contents(2, 2,
            List.of(new TiledFile.Ground(true, true), floor, new TiledFile.Ground(true, false), floor),
            List.of(new TiledFile.Spot("start", 48, 16)));

        FORMS.forEach((form, map) -> assertEquals(expected, read(map, TILES), form));
    }

    @Test
    void shouldReadEachFormOnThePageToo() throws IOException, InterruptedException
    {
        assumeTrue(Files.exists(Path.of("web/node_modules")), "run npm install in web/");
        final Process page = new ProcessBuilder("node", "web/test/tiled.js").redirectErrorStream(true).start();

        try (OutputStream input = page.getOutputStream())
        {
            input.write(jsonOf(FORMS.entrySet().stream().map((it) -> "'" + it.getKey() + "': " + it.getValue())
                .collect(Collectors.joining(",", "{'tiles': {" + TILES + "},", "}"))));
        }

        final String output = new String(page.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, page.waitFor(), output);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'tiles', 'type'   | 'Tile Layer 1', 'type'              | one tilelayer with the name tiles
        orthogonal        | isometric                           | orthogonal
        'tilewidth': 32   | 'tilewidth': 16                     | 32 by 32 pixels
        tiles.json        | tiles.tsx                           | embed the tileset tiles.tsx
        tiles.json        | other.json                          | there is no file other.json
        {'orientation'    | <?xml                               | in Tiled's JSON format
        [2, 1, 3, 0]      | 'AAAA', 'compression': 'zstd'       | choose CSV, zlib or gzip
        [2, 1, 3, 0]      | [2, 1, 3]                           | has 3 tiles instead of 4
        [2, 1, 3, 0]      | [2, 1, 4, 0]                        | column 0 of row 1 is in no tileset
        [2, 1, 3, 0]      | [2, 1, 3, 0], 'offsetx': 16         | must have no offset
        [2, 1, 3, 0]      | [1, 1, 1, 1]}, {'name': 'walls', 'data': [2, 0, 0, 0] | would ignore the layer walls
        'point': true     | 'width': 32                         | the object 7 must be a point
        'x': 48           | 'x': 64                             | the object 7 lies outside
        'value': true}]}, | 'value': 'true'}]},                 | the type bool for its property solid
        'pit', 'properties' | 'pit', 'objectgroup': {}, 'other' | has a collision shape
        """)
    void shouldNameTheMapAndTheCauseOfARefusal(final String text, final String replacement, final String cause)
    {
        final String message = assertThrows(IllegalArgumentException.class,
            () -> read(PLAIN.replace(text, replacement), TILES.replace(text, replacement))).getMessage();

        assertTrue(message.startsWith("maps/room.json: ") && message.contains(cause), message);
    }

    private static TiledFile.Contents read(final String map, final String tiles)
    {
        final Map<String, String> files = Map.of("room.json", map, "tiles.json", "{" + tiles + "}");
        return TiledFile.read(
            "room", (name) -> files.containsKey(name) ? new ByteArrayInputStream(jsonOf(files.get(name))) : null);
    }

    private static byte[] jsonOf(final String text)
    {
        return text.replace('\'', '"').getBytes(UTF_8);
    }
}
