package io.muster.benchmarks.play;

import io.muster.game.Player;
import io.muster.game.typed.Entities;
import io.muster.game.typed.Input;
import io.muster.game.typed.Max;
import io.muster.game.typed.Near;
import io.muster.game.typed.Range;
import io.muster.game.typed.Rules;
import io.muster.game.typed.TypedGame;

/**
 * The game of the server {@code game}. Each seat steers the figure with its number, and sees the figures near it. The
 * other figures take a random step in each tick. {@code colyseus-meadow.mjs} makes the same moves.
 */
@Rules(name = Meadow.NAME, seatsMax = ArenaLoad.SEATS)
public final class Meadow extends TypedGame<Meadow.Field>
{
    static final String NAME = "meadow";

    private static final int FIGURES = 200;
    private static final int WIDTH = 7 * Herd.CELL_WIDTH;
    private static final int SPEED = 4;

    static final class Figure
    {
        int x;
        int y;
        int moves;
    }

    static final class Field
    {
        @Near(Herd.CELL_WIDTH)
        @Max(FIGURES)
        final Entities<Figure> figures = new Entities<>();

        Field()
        {
            for (int id = 0; id < FIGURES; id++)
            {
                final Figure figure = figures.put(id, new Figure());
                figure.x = Herd.random(0, 2 * id) % WIDTH;
                figure.y = Herd.random(0, 2 * id + 1) % WIDTH;
            }
        }
    }

    @Override
    public void join(final int seat, final Player player)
    {
        final Figure figure = state.figures.get(seat);
        lookAt(seat, figure.x, figure.y);
    }

    @Input
    void move(final int seat, @Range(min = -1, max = 1) final int dx, @Range(min = -1, max = 1) final int dy)
    {
        final Figure figure = state.figures.get(seat);
        figure.moves++;
        figure.x = Math.clamp(figure.x + SPEED * dx, 0, WIDTH - 1);
        figure.y = Math.clamp(figure.y + SPEED * dy, 0, WIDTH - 1);
        lookAt(seat, figure.x, figure.y);
    }

    @Override
    protected void update(final long tick)
    {
        for (int id = ArenaLoad.SEATS; id < FIGURES; id++)
        {
            final Figure figure = state.figures.get(id);
            figure.x = Herd.step(figure.x, Herd.random((int)tick, 2 * id), WIDTH);
            figure.y = Herd.step(figure.y, Herd.random((int)tick, 2 * id + 1), WIDTH);
        }
    }
}
