package io.muster.benchmarks.play;

import io.muster.game.typed.Entities;
import io.muster.game.typed.Max;
import io.muster.game.typed.Near;
import io.muster.game.typed.Rules;
import io.muster.game.typed.TypedGame;

/**
 * The game of {@code bench play --entities}. Mobs walk on a square whose area grows with their number, and each seat
 * looks at the mob with its number. {@code colyseus-herd.mjs} makes the same moves.
 */
@Rules(name = "herd", seatsMax = Herd.SEATS)
public final class Herd extends TypedGame<Herd.Pasture>
{
    static final int SEATS = 100;
    static final int MOBS_MAX = 10_000;
    static final int CELL_WIDTH = 100;

    private static final int AREA_PER_MOB = CELL_WIDTH * CELL_WIDTH / 10;
    private static final int TICKS_PER_MOVE = 10;
    private static final int STEP_MAX = 8;

    static final class Mob
    {
        int x;
        int y;
        int health = 100;
    }

    static final class Pasture
    {
        @Near(CELL_WIDTH)
        @Max(MOBS_MAX)
        final Entities<Mob> mobs = new Entities<>();
    }

    /** Adds the mobs, before the first tick. */
    void populate(final int count)
    {
        final int width = widthFor(count);
        for (int id = 0; id < count; id++)
        {
            final Mob mob = state.mobs.put(id, new Mob());
            mob.x = random(0, 2 * id) % width;
            mob.y = random(0, 2 * id + 1) % width;
            follow(id, mob);
        }
    }

    @Override
    protected void update(final long tick)
    {
        final int count = state.mobs.size();
        final int width = widthFor(count);
        for (int id = (int)(tick % TICKS_PER_MOVE); id < count; id += TICKS_PER_MOVE)
        {
            final Mob mob = state.mobs.get(id);
            mob.x = step(mob.x, random((int)tick, 2 * id), width);
            mob.y = step(mob.y, random((int)tick, 2 * id + 1), width);
            follow(id, mob);
        }
    }

    private void follow(final int id, final Mob mob)
    {
        if (id < SEATS)
        {
            lookAt(id, mob.x, mob.y);
        }
    }

    private static int widthFor(final int count)
    {
        return (int)Math.sqrt(count * AREA_PER_MOB);
    }

    /** Returns a coordinate after a step that is never zero, and that turns back at the border. */
    static int step(final int from, final int random, final int width)
    {
        final int step = ((random & 2) - 1) * (1 + (random >> 2) % STEP_MAX);
        return from + step < 0 || from + step >= width ? from - step : from + step;
    }

    /** Returns a hash that is not negative. Unlike the generator of the stage, it is easy to repeat in JavaScript. */
    static int random(final int tick, final int index)
    {
        final int first = tick * 0x9E3779B1 + index;
        final int second = (first ^ first >>> 16) * 0x85EBCA6B;
        final int third = (second ^ second >>> 13) * 0xC2B2AE35;
        return (third ^ third >>> 16) >>> 1;
    }
}
