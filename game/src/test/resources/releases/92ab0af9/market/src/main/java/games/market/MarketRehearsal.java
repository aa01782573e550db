package games.market;

import io.muster.game.ServiceRehearsal;
import io.muster.game.service.CallRefusal;
import io.muster.game.typed.TypedRehearsal;

import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The author's unit test: returns all that it observes. */
public final class MarketRehearsal implements Supplier<String>
{
    private static final long ANN = 7;
    private static final long BOB = 8;

    private final StringBuilder seen = new StringBuilder();

    @Override
    public String get()
    {
        sail();
        farm();
        return seen.toString();
    }

    private void sail()
    {
        final TypedRehearsal<Voyage.Sea> game = new TypedRehearsal<>(new VoyageType(), 42);
        game.rehearsal().join(0, "ann", ANN);
        game.rehearsal().join(1, "bob", BOB);
        for (int round = 0; round < 3; round++)
        {
            game.input(round % 2, "move", Map.of());
            game.tick();
            note(game.seenBy(0), game.seenBy(1), game.eventsOf(0));
        }
        note(game.rehearsal().store().account(ANN).load(Voyage.Logbook.class), new VoyageType().shape().text(),
            HexFormat.of().formatHex(game.rehearsal().snapshot()), new RaceType().isDurable());
    }

    private void farm()
    {
        final Farm farm = new Farm();
        final ServiceRehearsal services = new ServiceRehearsal(Farm.class);
        final Farm.Plot sown = services.call(ANN, (call) -> farm.sow(call, "north", "corn", 1));
        final int drawn = services.call(ANN, (call) -> farm.deliver(call, "r-1"));
        services.run(BOB, (call) -> farm.give(call, ANN));
        final long offer = services.call(ANN, (call) -> farm.offer(call, BOB, 5, 1));
        services.run(ANN, (call) -> farm.offer(call, BOB, 11, 1));
        services.run(BOB, (call) -> farm.accept(call, ANN, offer));
        note(sown, drawn, new TreeMap<>(services.store().account(ANN).balances()));
        try
        {
            services.run(BOB, (call) -> farm.sow(call, "north", "kale", 1));
        }
        catch (final CallRefusal refusal)
        {
            note(refusal.code());
        }
        services.advance(Duration.ofDays(2));
        note(services.store().account(ANN).document("plot", "north").text(),
            new TreeMap<>(services.store().account(ANN).balances()),
            new TreeMap<>(services.store().account(BOB).balances()),
            services.notices(ANN), services.scores(ANN), services.events(ANN));
    }

    private void note(final Object... values)
    {
        Arrays.stream(values).forEach((value) -> seen.append(value).append('\n'));
    }
}
