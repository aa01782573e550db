package games.market;

import io.muster.game.typed.Input;
import io.muster.game.typed.Rules;
import io.muster.game.typed.TypedGame;

/** A durable game that pays for each move. */
@Rules(name = "race", seatsMax = 2, ticksPerSecond = 5, usesStore = true, durable = true, format = 2)
public final class Race extends TypedGame<Race.Track>
{
    static final class Track
    {
        long miles;
        int dice;
        boolean isWet;
    }

    @Input
    void move(final int seat)
    {
        state.miles += stage.config(Tuning.class).step();
        state.dice = stage.random().nextInt(1_000_000);
        stage.grant(stage.player(seat), "laps", 1, "race");
    }

    @Input
    void win(final int seat)
    {
        stage.result(1 + seat, 2 - seat);
        stage.end();
    }
}
