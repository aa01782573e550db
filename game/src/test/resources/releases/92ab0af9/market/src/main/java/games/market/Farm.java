package games.market;

import io.muster.game.GameEvent;
import io.muster.game.Saved;
import io.muster.game.service.Call;
import io.muster.game.service.Callable;
import io.muster.game.service.Hook;
import io.muster.game.service.Job;
import io.muster.game.service.MatchEnd;
import io.muster.game.service.Notice;
import io.muster.game.service.On;
import io.muster.game.service.Service;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A service with documents, timers, a job, hooks, offers, gifts and claims. */
@Service
final class Farm
{
    @Saved(version = 2)
    record Plot(String crop, int harvests, List<String> earlier, Optional<String> note)
    {
        static void upgrade(final int from, final Map<String, Object> fields)
        {
            fields.put("crop", fields.get("plant"));
        }
    }

    @Notice
    record Gift(String asset)
    {
    }

    record Ripe(String plot)
    {
    }

    @On(Hook.ACCOUNT_CREATED)
    void welcome(final Call call)
    {
        call.grant("gold", 100);
    }

    @On(Hook.MATCH_ENDED)
    void reward(final Call call, final MatchEnd end)
    {
        call.grant("medals", end.rank());
    }

    @On(Hook.CHAT)
    String check(final Call call, final String text)
    {
        call.require(!text.contains("spam"), "SPAM");
        return text;
    }

    @Job("0 4 15 1 *")
    void openFair(final Call call)
    {
        call.save("fair", new Plot("tents", 0, List.of(), Optional.empty()));
    }

    @Callable
    int step(final Call call)
    {
        return call.config(Tuning.class).step();
    }

    @Callable
    Plot look(final Call call, final String plot)
    {
        return call.load(Plot.class, plot);
    }

    @Callable
    Plot sow(final Call call, final String plot, final String crop, final int days)
    {
        final Integer price = call.config(Tuning.class).prices().get(crop);
        call.require(price != null, "NOT_FOR_SALE");
        final Plot sown = new Plot(crop, 0, List.of(), Optional.of("by the mill"));
        call.spend("gold", price);
        call.save(plot, sown);
        call.schedule(plot, after(call, days), new Ripe(plot));
        return sown;
    }

    @On(Hook.TIMER)
    void harvest(final Call call, final Ripe ripe)
    {
        final Plot plot = look(call, ripe.plot());
        call.grant(plot.crop(), 3);
        call.save(ripe.plot(), new Plot("", plot.harvests() + 1, List.of(plot.crop()), plot.note()));
        call.score("harvests", 3);
        call.record(new GameEvent("harvested").with("count", 3));
    }

    @Callable
    long offer(final Call call, final long to, final int gems, final int days)
    {
        return call.offer(to, Map.of("gems", (long)gems), Map.of("gold", 20L), after(call, days));
    }

    @Callable
    void accept(final Call call, final long from, final long offer)
    {
        call.accept(from, offer);
    }

    @Callable
    void give(final Call call, final long to)
    {
        call.transfer(to, "gold", 1);
        call.notify(to, new Gift("gold"));
    }

    @Callable(Callable.Callers.BACKEND)
    int deliver(final Call call, final String receipt)
    {
        call.claim(receipt);
        call.grant("gems", 50);
        return call.random().nextInt(1_000_000);
    }

    private static long after(final Call call, final int days)
    {
        return call.nowMs() + Duration.ofDays(days).toMillis();
    }
}
