package games.dungeon;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A map of the editor Tiled. All instances share a map, and none changes it. */
final class TileMap
{
    static final int TILE = 32;
    static final List<String> CHAMBERS = List.of("hall", "pools", "cross", "bridges");

    private static final Map<String, TileMap> ALL = Stream.concat(CHAMBERS.stream(), Stream.of("town", "throne"))
        .collect(Collectors.toMap((name) -> name, TileMap::new));

    final int columns;
    final int rows;
    private final int[] solid;
    private final int[] opaque;
    private final String file;
    private final List<TiledFile.Spot> spots;

    /** The maps are in the jar of the version, so a standby and a replay read the same files. */
    private TileMap(final String name)
    {
        final TiledFile.Contents map = TiledFile.read(name, (it) -> TileMap.class.getResourceAsStream("/maps/" + it));
        file = "maps/" + name + ".json";
        columns = map.columns();
        rows = map.rows();
        solid = map.tiles().stream().mapToInt((tile) -> tile.isSolid() ? 1 : 0).toArray();
        opaque = map.tiles().stream().mapToInt((tile) -> tile.isOpaque() ? 1 : 0).toArray();
        spots = map.spots();
    }

    static TileMap named(final String name)
    {
        return ALL.get(name);
    }

    Point spot(final String name)
    {
        return spots(name).stream().findFirst()
            .orElseThrow(() -> new IllegalArgumentException(file + ": it needs a spot with the name " + name));
    }

    List<Point> spots(final String name)
    {
        return spots.stream().filter((spot) -> spot.name().equalsIgnoreCase(name))
            .map((spot) -> Point.at(spot.x(), spot.y())).toList();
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
}
