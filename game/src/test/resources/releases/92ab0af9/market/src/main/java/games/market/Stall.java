package games.market;

import io.muster.game.Saved;
import io.muster.game.service.Call;
import io.muster.game.service.Callable;
import io.muster.game.service.Hook;
import io.muster.game.service.On;
import io.muster.game.service.Service;
import io.muster.game.shared.Answer;
import io.muster.game.shared.Listed;
import io.muster.game.shared.Question;
import io.muster.game.shared.Search;
import io.muster.game.shared.SharedOwner;

import java.util.List;

/** A service with shared owners, a list, given documents, and work that fails. */
@Service
final class Stall
{
    @Saved
    record Sales(@Listed int count)
    {
    }

    @Saved
    record Sword(int number)
    {
    }

    record Buy() implements Question<Integer>
    {
    }

    record Pledge() implements Question<Integer>
    {
    }

    record Grind(int edge)
    {
    }

    @Callable
    Answer<Integer> buy(final Call call, final int stall)
    {
        return call.ask(SharedOwner.of("stall", stall), new Buy()).paying("gold", 10);
    }

    @On(Hook.ASKED)
    int sell(final Call call, final Buy buy)
    {
        final int number = call.load(Sales.class).count() + 1;
        final String name = "sword-" + call.owner().id() + "-" + number;
        call.save(new Sales(number));
        call.save(name, new Sword(number));
        call.give(call.callerId(), Sword.class, name);
        return number;
    }

    @Callable
    List<String> cheapest(final Call call)
    {
        return call.list(Search.of(Sales.class, "count")).found().keySet().stream().map(SharedOwner::id).toList();
    }

    @Callable(Callable.Callers.BACKEND)
    Answer<Integer> pledge(final Call call)
    {
        return call.ask(SharedOwner.of("pawn", 1), new Pledge()).paying("gold", 25);
    }

    @On(Hook.ASKED)
    int lend(final Call call, final Pledge pledge)
    {
        throw new IllegalStateException("the shop is closed");
    }

    @Callable
    void sharpen(final Call call)
    {
        call.schedule("grind", call.nowMs(), new Grind(2));
    }

    @On(Hook.TIMER)
    void grind(final Call call, final Grind grind)
    {
        throw new IllegalStateException("the stone is broken");
    }
}
