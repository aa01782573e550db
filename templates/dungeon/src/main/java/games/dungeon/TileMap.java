package games.dungeon;

import com.google.gson.Gson;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A map of the editor Tiled, with the layers "tiles" and "spots". All instances share a map, and none changes it. */
final class TileMap
{
    static final int TILE = 32;
    static final List<String> CHAMBERS = List.of("hall", "pools", "cross", "bridges");

    private static final Tileset TILESET = read("tiles", Tileset.class);
    private static final Map<String, TileMap> ALL = Stream.concat(CHAMBERS.stream(), Stream.of("town", "throne"))
        .collect(Collectors.toMap((name) -> name, (name) -> new TileMap(read(name, Tiled.class))));

    final int columns;
    final int rows;
    private final int[] solid;
    private final int[] opaque;
    private final List<Spot> spots;

    private record Tiled(int width, int height, List<Layer> layers)
    {
        Layer layer(final String name)
        {
            return layers.stream().filter((layer) -> layer.name.equals(name)).findFirst().orElseThrow();
        }
    }

    private record Layer(String name, int[] data, List<Spot> objects)
    {
    }

    private record Spot(String name, double x, double y)
    {
    }

    private record Tileset(List<Tile> tiles)
    {
        boolean has(final int gid, final String property)
        {
            return tiles.stream().filter((tile) -> tile.id == gid - 1 && tile.properties != null)
                .anyMatch((tile) -> tile.properties.contains(new Property(property, true)));
        }
    }

    private record Tile(int id, List<Property> properties)
    {
    }

    private record Property(String name, Object value)
    {
    }

    private TileMap(final Tiled file)
    {
        columns = file.width;
        rows = file.height;
        solid = Arrays.stream(file.layer("tiles").data).map((gid) -> TILESET.has(gid, "solid") ? 1 : 0).toArray();
        opaque = Arrays.stream(file.layer("tiles").data).map((gid) -> TILESET.has(gid, "opaque") ? 1 : 0).toArray();
        spots = file.layer("spots").objects;
    }

    static TileMap named(final String name)
    {
        return ALL.get(name);
    }

    Point spot(final String name)
    {
        return spots(name).get(0);
    }

    List<Point> spots(final String name)
    {
        return spots.stream().filter((spot) -> spot.name.equals(name)).map((spot) -> Point.at(spot.x, spot.y)).toList();
    }

    /** True if nobody can walk on the tile at a pixel. */
    boolean isSolid(final int x, final int y)
    {
        return isOutside(x, y) || solid[y / TILE * columns + x / TILE] != 0;
    }

    /** True if the tile at a pixel stops shots. A pit is solid, but not opaque. */
    boolean isOpaque(final int x, final int y)
    {
        return isOutside(x, y) || opaque[y / TILE * columns + x / TILE] != 0;
    }

    boolean fits(final int x, final int y, final int radius)
    {
        return !isSolid(x - radius, y - radius) && !isSolid(x + radius, y - radius) &&
            !isSolid(x - radius, y + radius) && !isSolid(x + radius, y + radius);
    }

    boolean hasSight(final Point from, final Point to)
    {
        final int steps = 1 + (int)from.distanceTo(to) / 8;
        for (int i = 1; i < steps; i++)
        {
            if (isOpaque(from.x + (to.x - from.x) * i / steps, from.y + (to.y - from.y) * i / steps))
            {
                return false;
            }
        }
        return true;
    }

    private boolean isOutside(final int x, final int y)
    {
        return x < 0 || y < 0 || x >= columns * TILE || y >= rows * TILE;
    }

    /** The maps are in the jar of the version, so a standby and a replay read the same files. */
    private static <T> T read(final String name, final Class<T> type)
    {
        try (Reader file = new InputStreamReader(
            TileMap.class.getResourceAsStream("/maps/" + name + ".json"), StandardCharsets.UTF_8))
        {
            return new Gson().fromJson(file, type);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
