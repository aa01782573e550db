package games.swarm;

import io.muster.game.typed.Entities;
import io.muster.game.typed.Input;
import io.muster.game.typed.Max;
import io.muster.game.typed.Rules;
import io.muster.game.typed.TypedEvent;
import io.muster.game.typed.TypedGame;

/** A game whose whole state, of about 250 KB, changes at each tick. That is more than one flush sends. */
@Rules(name = "swarm", seatsMax = 2, spectatorsMax = 1, ticksPerSecond = 4)
public final class Swarm extends TypedGame<Swarm.Sky>
{
    private static final int BEES = 10_000;

    enum Caste
    {
        WORKER, DRONE
    }

    record Egg(Caste caste)
    {
    }

    record Hatched(int id) implements TypedEvent
    {
    }

    static final class Bee
    {
        float x;
        float y;
        float z;
        int age;
        Egg egg = new Egg(Caste.WORKER);
    }

    static final class Sky
    {
        String farewell;
        @Max(BEES + 1)
        final Entities<Bee> bees = new Entities<>();
    }

    @Override
    protected void start()
    {
        for (int id = 0; id < BEES; id++)
        {
            state.bees.put(id, new Bee());
        }
    }

    @Override
    protected void update(final long tick)
    {
        for (final Bee bee : state.bees)
        {
            bee.x += 0.1f;
            bee.y += 0.2f;
            bee.z += 0.3f;
            bee.age++;
        }
    }

    @Input
    void hatch(final int seat, final Egg egg)
    {
        state.bees.put(BEES, new Bee()).egg = egg;
        broadcast(new Hatched(BEES));
    }

    @Input
    void quit(final int seat)
    {
        state.farewell = "\u0434".repeat(15) + " wins!";
        stage.releaseSeat(seat);
    }
}
