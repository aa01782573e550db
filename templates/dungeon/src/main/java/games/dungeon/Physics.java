package games.dungeon;

import games.dungeon.Run.Monster;
import org.dyn4j.dynamics.Body;
import org.dyn4j.dynamics.ContinuousDetectionMode;
import org.dyn4j.geometry.Geometry;
import org.dyn4j.geometry.MassType;
import org.dyn4j.geometry.Vector2;
import org.dyn4j.world.World;

import static games.dungeon.TileMap.TILE;

/**
 * The bodies of one room, in dyn4j: monsters crowd, slide along walls and fly back from a blow. A metre is a tile.
 * Heroes have no bodies, so that the page can predict them. The whole world is part of the state.
 */
final class Physics
{
    private static final double TICK_S = 1.0 / Dungeon.SECOND;

    private final World<Body> world = new World<>();

    Physics(final TileMap map)
    {
        world.setGravity(0, 0);
        world.getSettings().setStepFrequency(TICK_S);
        world.getSettings().setAtRestDetectionEnabled(false);
        world.getSettings().setContinuousDetectionMode(ContinuousDetectionMode.NONE);
        world.getSettings().setMaximumTranslation(0.5); // Less than a wall is thick.
        final Body walls = new Body();
        for (int row = 0; row < map.rows; row++)
        {
            int length = 0;
            for (int column = 0; column <= map.columns; column++)
            {
                if (column < map.columns && map.isSolid(column * TILE, row * TILE))
                {
                    length++;
                }
                else if (length > 0)
                {
                    walls.addFixture(Geometry.createRectangle(length, 1)).getShape()
                        .translate(column - length / 2.0, row + 0.5);
                    length = 0;
                }
            }
        }
        world.addBody(walls);
    }

    void add(final Monster monster, final int radius)
    {
        monster.body = new Body();
        final double density = monster.kind == Balance.Kind.LICH ? 20 : 1;
        monster.body.addFixture(Geometry.createCircle((double)radius / TILE), density, 0, 0);
        monster.body.setMass(MassType.FIXED_ANGULAR_VELOCITY);
        monster.body.translate((double)monster.x / TILE, (double)monster.y / TILE);
        world.addBody(monster.body);
    }

    void remove(final Monster monster)
    {
        world.removeBody(monster.body);
    }

    /** Moves the velocity a part of the way to the wanted one, so that a push fades over a few ticks. */
    static void steer(final Monster monster, final int angle, final int pixelsPerTick)
    {
        final Vector2 wanted = Vector2.create(pixelsPerTick / TICK_S / TILE, Math.toRadians(angle));
        monster.body.setLinearVelocity(monster.body.getLinearVelocity().product(0.7).add(wanted.multiply(0.3)));
    }

    /** A larger monster is heavier, and moves less. */
    static void push(final Monster monster, final int angle, final double impulse)
    {
        monster.body.applyImpulse(Vector2.create(impulse, Math.toRadians(angle)));
    }

    void step(final Iterable<Monster> monsters)
    {
        world.step(1);
        for (final Monster monster : monsters)
        {
            final Vector2 place = monster.body.getWorldCenter();
            monster.moveTo(Point.at(place.x * TILE, place.y * TILE));
        }
    }
}
