package games.tavern;

import io.muster.game.GameRandom;
import io.muster.game.typed.TypedRehearsal;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The author's unit test: returns all that it observes. */
public final class TavernRehearsal implements Supplier<String>
{
    @Override
    public String get()
    {
        final TypedRehearsal<Tavern.Hall> game = new TypedRehearsal<>(new TavernType(), 42);
        final StringBuilder seen = new StringBuilder();
        game.rehearsal().join(0, "ann", 7);
        game.rehearsal().join(1, "bob", 8);
        for (int round = 0; round < 4; round++)
        {
            game.input(round % 2, "draw", Map.of());
            game.input(0, "walk", Map.of("dx", 1));
            game.input(1, "work", Map.of());
            game.tick();
            seen.append(game.seenBy(0).get("guests") + "\n" + game.seenBy(1).get("guests") + "\n");
        }
        final GameRandom random = new GameRandom(42);
        final long first = random.nextLong();
        final long state = random.state();
        final int second = random.nextInt(1000);
        random.restore(state);
        return seen + "" + List.of(game.rehearsal().store().account(8).balances(), game.rehearsal().scores().size(),
            Arrays.hashCode(game.rehearsal().snapshot()), first, state, second, random.nextInt(1000)) + "\n";
    }
}
