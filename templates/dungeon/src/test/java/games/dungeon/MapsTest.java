package games.dungeon;

import org.junit.jupiter.api.Test;

import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Run this test after you have edited a map. */
class MapsTest
{
    @Test
    void shouldHaveAWayFromEachLairToTheStart()
    {
        Stream.concat(TileMap.CHAMBERS.stream(), Stream.of("throne")).forEach((name) -> TileMap.named(name)
            .spots("monster").forEach((lair) -> walk(name, lair, TileMap.named(name).spot("start"))));
    }

    @Test
    void shouldHaveAWayToEachExit()
    {
        TileMap.CHAMBERS.forEach(
            (name) -> walk(name, TileMap.named(name).spot("start"), TileMap.named(name).spot("exit")));
    }

    private static void walk(final String name, final Point from, final Point goal)
    {
        final TileMap map = TileMap.named(name);
        final Paths paths = new Paths(map);
        final Walker walker = new Walker();
        walker.moveTo(from);
        for (int step = 0; walker.distanceTo(goal) > Walker.RADIUS; step++)
        {
            assertTrue(step < 300, name + ": stuck at " + walker.x + ", " + walker.y);
            final Point next = paths.next(walker, goal);
            walker.earnStep();
            walker.walk(map, Companion.direction(next.x - walker.x), Companion.direction(next.y - walker.y), false);
        }
    }
}
