package games.dungeon;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;

/**
 * Reads a map in the JSON format of the editor Tiled, as maps.ts does for the page. A map has a layer "tiles" and a
 * layer "spots". What the game would play otherwise than Tiled shows it is refused.
 */
final class TiledFile
{
    /** The four highest bits of a tile's id flip and rotate its picture. */
    private static final int ID_BITS = 0x0FFF_FFFF;
    private static final int SIDE_MAX = 1_000;
    private static final Gson GSON = new Gson();

    private final Function<String, InputStream> folder;
    private final MapFile map;
    private final List<Tileset> tilesets = new ArrayList<>();

    /** The tiles are listed row by row. */
    record Contents(int columns, int rows, List<Ground> tiles, List<Spot> spots)
    {
    }

    record Ground(boolean isSolid, boolean isOpaque)
    {
    }

    record Spot(String name, double x, double y)
    {
    }

    private record MapFile(
        String orientation, boolean infinite, int width, int height, int tilewidth, int tileheight, List<Layer> layers,
        List<Tileset> tilesets)
    {
    }

    private record Layer(
        String name, String type, double offsetx, double offsety, String compression, JsonElement data,
        List<Chunk> chunks, List<Shape> objects, List<Layer> layers)
    {
    }

    private record Chunk(int x, int y, int width, int height, JsonElement data)
    {
    }

    private record Shape(int id, String name, boolean point, String template, double x, double y)
    {
    }

    private record Tileset(int firstgid, String source, int tilecount, List<Tile> tiles, JsonElement tileproperties)
    {
    }

    private record Tile(int id, List<Property> properties, JsonElement objectgroup)
    {
    }

    private record Property(String name, Object value)
    {
    }

    /** A layer, with the offsets of its groups and its own. */
    private record Placed(Layer layer, double x, double y)
    {
    }

    private record Cell(int column, int row, int gid)
    {
    }

    private TiledFile(final String file, final Function<String, InputStream> folder) throws IOException
    {
        this.folder = folder;
        map = parse(file, MapFile.class);
        require("orthogonal".equals(map.orientation), "it must be an orthogonal map");
        require(map.tilewidth == TileMap.TILE && map.tileheight == TileMap.TILE,
            "its tiles must have " + TileMap.TILE + " by " + TileMap.TILE + " pixels");
        for (final Tileset listed : listOf(map.tilesets))
        {
            require(listed.source == null || listed.source.matches("[^/]+\\.json"),
                "embed the tileset " + listed.source + ", or save it beside the map as NAME.json");
            final Tileset set = listed.source == null ? listed : parse(listed.source, Tileset.class);
            require(set.tileproperties == null, "a tileset has the format before Tiled 1.2; save it again");
            tilesets.add(new Tileset(listed.firstgid, listed.source, set.tilecount, listOf(set.tiles), null));
        }
    }

    /**
     * @param folder opens a file by its name, or returns null.
     * @throws IllegalArgumentException with the name of the map and the cause.
     */
    static Contents read(final String name, final Function<String, InputStream> folder)
    {
        try
        {
            return new TiledFile(name + ".json", folder).contents();
        }
        catch (final IOException | IllegalArgumentException | JsonParseException ex)
        {
            throw new IllegalArgumentException("maps/" + name + ".json: " + ex.getMessage(), ex);
        }
    }

    private <T> T parse(final String file, final Class<T> type) throws IOException
    {
        try (InputStream stream = folder.apply(file))
        {
            require(stream != null, "there is no file " + file);
            final String text = new String(stream.readAllBytes(), StandardCharsets.UTF_8);
            require(text.matches("(?s)\uFEFF?\\s*\\{.*"), "save " + file + " in Tiled's JSON format, as UTF-8");
            return GSON.fromJson(text, type);
        }
    }

    private Contents contents() throws IOException
    {
        final List<Placed> layers = flat(map.layers, 0, 0).toList();
        final Placed tiles = only(layers, "tiles", "tilelayer");
        final Placed spots = only(layers, "spots", "objectgroup");
        require(tiles.x == 0 && tiles.y == 0, "the layer tiles must have no offset");
        for (final Placed other : layers)
        {
            require(other == tiles || other == spots ||
                listOf(other.layer.objects).isEmpty() && cellsOf(other.layer).isEmpty(),
                "the game would ignore the layer " + other.layer.name + "; merge it into tiles or spots");
        }

        // An infinite map reaches as far as its tiles.
        final List<Cell> cells = cellsOf(tiles.layer);
        require(!cells.isEmpty(), "the layer tiles is empty");
        final IntSummaryStatistics across =
            (map.infinite ? cells.stream().mapToInt(Cell::column) : IntStream.of(0, map.width - 1)).summaryStatistics();
        final IntSummaryStatistics down =
            (map.infinite ? cells.stream().mapToInt(Cell::row) : IntStream.of(0, map.height - 1)).summaryStatistics();
        final int columns = across.getMax() - across.getMin() + 1;
        final int rows = down.getMax() - down.getMin() + 1;
        require(columns <= SIDE_MAX && rows <= SIDE_MAX, "a side has at most " + SIDE_MAX + " tiles");

        final Ground[] grounds = new Ground[columns * rows];
        Arrays.fill(grounds, new Ground(false, false));
        cells.forEach((it) -> grounds[(it.row - down.getMin()) * columns + it.column - across.getMin()] = groundOf(it));
        return new Contents(columns, rows, List.of(grounds), listOf(spots.layer.objects).stream().map((shape) ->
        {
            require(shape.point && shape.template == null && shape.name != null && !shape.name.isBlank(),
                "the object " + shape.id + " must be a point with a name, and without a template");
            final double x = shape.x + spots.x - across.getMin() * TileMap.TILE;
            final double y = shape.y + spots.y - down.getMin() * TileMap.TILE;
            require(x >= 0 && y >= 0 && x < columns * TileMap.TILE && y < rows * TileMap.TILE,
                "the object " + shape.id + " lies outside the map");
            return new Spot(shape.name.strip(), x, y);
        }).toList());
    }

    private static Stream<Placed> flat(final List<Layer> layers, final double x, final double y)
    {
        return listOf(layers).stream().flatMap((it) -> it.layers == null ?
            Stream.of(new Placed(it, x + it.offsetx, y + it.offsety)) :
            flat(it.layers, x + it.offsetx, y + it.offsety));
    }

    private static Placed only(final List<Placed> layers, final String name, final String type)
    {
        final List<Placed> found =
            layers.stream().filter((it) -> name.equals(it.layer.name) && type.equals(it.layer.type)).toList();
        require(found.size() == 1, "it needs one " + type + " with the name " + name + ", and has the layers " +
            layers.stream().map((it) -> it.layer.name).toList());
        return found.getFirst();
    }

    /** Returns the cells that have a tile. */
    private List<Cell> cellsOf(final Layer layer) throws IOException
    {
        final List<Cell> cells = new ArrayList<>();
        for (final Chunk chunk : map.infinite || layer.data == null ?
            listOf(layer.chunks) : List.of(new Chunk(0, 0, map.width, map.height, layer.data)))
        {
            final int[] gids = gidsOf(chunk.data, Objects.requireNonNullElse(layer.compression, ""));
            require(map.infinite || layer.chunks == null, "only an infinite map has chunks");
            require(gids.length == chunk.width * chunk.height,
                "the layer " + layer.name + " has " + gids.length + " tiles instead of " + chunk.width * chunk.height);
            IntStream.range(0, gids.length).filter((i) -> (gids[i] & ID_BITS) != 0).forEach((i) ->
                cells.add(new Cell(chunk.x + i % chunk.width, chunk.y + i / chunk.width, gids[i] & ID_BITS)));
        }
        return cells;
    }

    private static int[] gidsOf(final JsonElement data, final String compression) throws IOException
    {
        if (data == null || !data.isJsonPrimitive())
        {
            return Arrays.stream(Objects.requireNonNullElse(GSON.fromJson(data, long[].class), new long[0]))
                .mapToInt((gid) -> (int)gid).toArray();
        }
        final InputStream packed = new ByteArrayInputStream(Base64.getDecoder().decode(data.getAsString()));
        final InputStream plain = switch (compression)
        {
            case "" -> packed;
            case "zlib" -> new InflaterInputStream(packed);
            case "gzip" -> new GZIPInputStream(packed);
            default -> throw new IllegalArgumentException(
                "choose CSV, zlib or gzip as its Tile Layer Format, instead of " + compression);
        };
        try (plain)
        {
            final ByteBuffer bytes = ByteBuffer.wrap(plain.readAllBytes()).order(ByteOrder.LITTLE_ENDIAN);
            final int[] gids = new int[bytes.remaining() / Integer.BYTES];
            bytes.asIntBuffer().get(gids);
            return gids;
        }
    }

    private Ground groundOf(final Cell cell)
    {
        final String place = "the tile in column " + cell.column + " of row " + cell.row;
        final Tileset set = tilesets.stream().filter((it) -> it.firstgid <= cell.gid)
            .max(Comparator.comparingInt(Tileset::firstgid)).orElse(new Tileset(0, null, 0, List.of(), null));
        final int id = cell.gid - set.firstgid;
        final Tile tile = set.tiles.stream().filter((it) -> it.id == id).findFirst().orElse(null);
        require(tile != null || id < set.tilecount, place + " is in no tileset");
        final Ground ground = new Ground(has(tile, "solid", place), has(tile, "opaque", place));
        require(tile == null || tile.objectgroup == null || ground.isSolid,
            place + " has a collision shape, but the game reads only the property solid");
        return ground;
    }

    private static boolean has(final Tile tile, final String name, final String place)
    {
        final Object value = listOf(tile == null ? null : tile.properties).stream()
            .filter((it) -> name.equalsIgnoreCase(it.name)).findFirst().map(Property::value).orElse(false);
        require(value instanceof Boolean, place + " needs the type bool for its property " + name);
        return (Boolean)value;
    }

    private static <T> List<T> listOf(final List<T> listOrNull)
    {
        return listOrNull == null ? List.of() : listOrNull;
    }

    private static void require(final boolean holds, final String otherwise)
    {
        if (!holds)
        {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
