package io.muster.failover.simulation.travel;

import io.muster.game.NewInstance;
import io.muster.game.Saved;
import io.muster.game.service.Call;
import io.muster.game.service.Callable;
import io.muster.game.service.Hook;
import io.muster.game.service.On;
import io.muster.game.service.Service;

import java.util.List;
import java.util.stream.Stream;

/** The service that sells dungeons. The book of an account lists the orders that were paid, and their refunds. */
@Service
final class Portal
{
    @Saved
    record Receipts(List<String> paid, List<String> refunded)
    {
    }

    record Refund(String order)
    {
    }

    @Callable
    void open(final Call call, final String order, final boolean isParty, final boolean isBroken)
    {
        final Receipts orders = call.load(Receipts.class);
        call.save(new Receipts(with(orders.paid, order), orders.refunded));
        final NewInstance dungeon = new Plan(List.of(call.accountId()), isParty, isBroken, order).dungeon();
        if (isParty)
        {
            call.createPartyInstance(dungeon, new Refund(order));
        }
        else
        {
            call.createInstance(dungeon, new Refund(order));
        }
    }

    @On(Hook.TIMER)
    void refund(final Call call, final Refund refund)
    {
        final Receipts orders = call.load(Receipts.class);
        call.save(new Receipts(orders.paid, with(orders.refunded, refund.order)));
    }

    private static List<String> with(final List<String> list, final String last)
    {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
}
