package games.dungeon;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

import static games.dungeon.TileMap.TILE;

/** Finds shortest paths. One search from a goal gives the next tile for all who go there, so its result is kept. */
final class Paths
{
    private static final int[][] STEPS = { {1, 0}, {-1, 0}, {0, 1}, {0, -1}, {1, 1}, {1, -1}, {-1, 1}, {-1, -1} };

    private final TileMap map;
    private final Map<Integer, int[]> nextTilesByGoal = new HashMap<>();

    Paths(final TileMap map)
    {
        this.map = map;
    }

    /** Returns the place to walk to next: the middle of a neighbouring tile, or the goal itself. */
    Point next(final Point from, final Point goal)
    {
        final int next = nextTilesByGoal.computeIfAbsent(tileOf(goal), this::search)[tileOf(from)];
        return next < 0 || next == tileOf(goal) ? goal : middleOf(next);
    }

    private int[] search(final int goal)
    {
        final int[] nextTiles = new int[map.columns * map.rows];
        Arrays.fill(nextTiles, -1);
        nextTiles[goal] = goal;
        final Queue<Integer> open = new ArrayDeque<>(List.of(goal));
        while (!open.isEmpty())
        {
            final int tile = open.remove();
            final Point here = middleOf(tile);
            for (final int[] step : STEPS)
            {
                // A diagonal step must not cut a corner.
                final Point there = Point.at(here.x + step[0] * TILE, here.y + step[1] * TILE);
                if (!map.isSolid(there.x, there.y) && !map.isSolid(there.x, here.y) && !map.isSolid(here.x, there.y) &&
                    nextTiles[tileOf(there)] < 0)
                {
                    nextTiles[tileOf(there)] = tile;
                    open.add(tileOf(there));
                }
            }
        }
        return nextTiles;
    }

    private int tileOf(final Point place)
    {
        return place.y / TILE * map.columns + place.x / TILE;
    }

    private Point middleOf(final int tile)
    {
        return Point.at(tile % map.columns * TILE + TILE / 2, tile / map.columns * TILE + TILE / 2);
    }
}
