package games.tavern;

import io.muster.game.Saved;
import io.muster.game.service.Call;
import io.muster.game.service.Callable;
import io.muster.game.service.Hook;
import io.muster.game.service.Notice;
import io.muster.game.service.On;
import io.muster.game.service.Service;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The service of the SDKs' scenarios. It has no hook that the other tests of the shared cluster would notice. */
@Service
final class Bar
{
    enum Size
    {
        SMALL, LARGE
    }

    record Order(String drink, Size size, List<Long> table, Map<Size, Double> tips, Optional<Integer> ice, boolean paid)
    {
    }

    @Saved
    record Tab(int rounds)
    {
    }

    @Notice
    record Toast(String words)
    {
    }

    record Refill(int mugs)
    {
    }

    @Callable
    List<Order> repeat(final Call call, final Order order, final int times)
    {
        return Collections.nCopies(times, order);
    }

    @Callable
    int round(final Call call)
    {
        final int rounds = call.load(Tab.class).rounds() + 1;
        call.require(rounds <= 2, "CLOSING_TIME");
        call.require(call.config(Tavern.Menu.class).cost() > 0, "NO_MENU");
        call.save(new Tab(rounds));
        call.schedule("refill", call.nowMs(), new Refill(rounds));
        return rounds;
    }

    @On(Hook.TIMER)
    void refill(final Call call, final Refill refill)
    {
        call.grant("mugs", refill.mugs());
    }

    @Callable
    void treat(final Call call, final long guest, final String words)
    {
        call.transfer(guest, "mugs", 1);
        call.notify(guest, new Toast(words));
    }

    @Callable(Callable.Callers.BACKEND)
    void deliver(final Call call, final String receipt)
    {
        call.claim(receipt);
        call.grant("mugs", 10);
    }

    @Callable
    Map<String, Long> stock(final Call call, final int shelf)
    {
        IntStream.range(0, 1_000).forEach((i) -> call.grant("é".repeat(20) + (1_000 * shelf + i), 1));
        return call.balances();
    }

    @Callable
    void spill(final Call call)
    {
        call.grant("mugs", 1);
        throw new IllegalStateException("spilt");
    }
}
