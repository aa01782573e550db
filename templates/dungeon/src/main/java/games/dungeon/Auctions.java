package games.dungeon;

import games.dungeon.Camp.Rune;
import games.dungeon.Camp.Upgrade;
import io.muster.game.Saved;
import io.muster.game.service.Call;
import io.muster.game.service.Callable;
import io.muster.game.service.Hook;
import io.muster.game.service.Notice;
import io.muster.game.service.On;
import io.muster.game.service.Service;
import io.muster.game.shared.Answer;
import io.muster.game.shared.Listed;
import io.muster.game.shared.Question;
import io.muster.game.shared.Search;
import io.muster.game.shared.SearchPage;
import io.muster.game.shared.SharedOwner;

import java.util.List;
import java.util.Map;

/** The auction house. Each lot is a shared owner, which holds the rune and the highest bid until it closes. */
@Service
final class Auctions
{
    private static final long DAY_MS = 24 * 3_600_000;

    /** A bid of the price buys at once. A lot that has closed has the seller 0. */
    @Saved
    record Lot(@Listed long seller, Rune rune, @Listed int price, int bid, long bidder, long endsMs)
    {
        static Lot initial()
        {
            return new Lot(0, new Rune(Upgrade.WEAPON, 0), 0, 0, 0, 0);
        }
    }

    record Shown(String id, String sellerName, Lot lot)
    {
    }

    record Page(List<Shown> lots, String next)
    {
    }

    record Sell(int price) implements Question<String>
    {
    }

    record Bid() implements Question<Boolean>
    {
    }

    record Cancel() implements Question<Void>
    {
    }

    @Notice
    record Paid(long gold)
    {
    }

    record Expiry()
    {
    }

    record SellerDeleted()
    {
    }

    /** Returns the cheapest lots, or those that follow an earlier page. */
    @Callable
    Page browse(final Call call, final String after)
    {
        final SearchPage<Lot> page = call.list(Search.of(Lot.class, "price").after(after).size(6));
        final Map<Long, String> names = call.names(page.found().values().stream().map(Lot::seller).toList());
        return new Page(page.found().entrySet().stream().map((it) ->
            new Shown(it.getKey().id(), names.getOrDefault(it.getValue().seller, ""), it.getValue())).toList(),
            page.next());
    }

    /** Returns the id of the new lot. */
    @Callable
    Answer<String> sell(final Call call, final String rune, final int price)
    {
        call.require(price > 0, "BAD_BID");
        return call.ask(SharedOwner.of("lot", call.id()), new Sell(price)).giving(Rune.class, rune);
    }

    /** Returns true if the bid has bought the rune. */
    @Callable
    Answer<Boolean> bid(final Call call, final String lot, final int gold)
    {
        return call.ask(SharedOwner.of("lot", lot), new Bid()).paying(Camp.GOLD, gold);
    }

    @Callable
    Answer<Void> cancel(final Call call, final String lot)
    {
        return call.ask(SharedOwner.of("lot", lot), new Cancel());
    }

    @On(Hook.ASKED)
    String onSell(final Call call, final Sell sell)
    {
        final Rune rune = call.received(Rune.class).values().iterator().next();
        call.save(new Lot(call.callerId(), rune, sell.price, 0, 0, call.nowMs() + DAY_MS));
        call.schedule("end", call.nowMs() + DAY_MS, new Expiry());
        return call.owner().id();
    }

    @On(Hook.ASKED)
    boolean onBid(final Call call, final Bid bid)
    {
        final Lot lot = call.load(Lot.class);
        final long gold = call.paid(Camp.GOLD);
        call.require(lot.seller != 0, "GONE");
        call.require(gold > lot.bid && gold <= lot.price && call.callerId() != lot.seller, "BAD_BID");
        pay(call, lot.bidder, lot.bid);
        call.save(new Lot(lot.seller, lot.rune, lot.price, (int)gold, call.callerId(), lot.endsMs));
        if (gold == lot.price)
        {
            close(call, call.callerId(), lot.seller, gold);
        }
        return gold == lot.price;
    }

    @On(Hook.ASKED)
    void onCancel(final Call call, final Cancel cancel)
    {
        final Lot lot = call.load(Lot.class);
        call.require(lot.seller == call.callerId(), "GONE");
        close(call, lot.seller, lot.bidder, lot.bid);
    }

    @On(Hook.TIMER)
    void onExpiry(final Call call, final Expiry expiry)
    {
        final Lot lot = call.load(Lot.class);
        close(call, lot.bid > 0 ? lot.bidder : lot.seller, lot.seller, lot.bid);
    }

    @On(Hook.ACCOUNT_DELETED)
    void withdrawLots(final Call call)
    {
        call.list(Search.of(Lot.class, "price").where("seller", call.accountId()).size(Search.SIZE_MAX))
            .found().keySet().forEach((lot) -> call.send(lot, new SellerDeleted()));
    }

    /** The rune is erased with its seller's account. */
    @On(Hook.TIMER)
    void onSellerDeleted(final Call call, final SellerDeleted deleted)
    {
        final Lot lot = call.load(Lot.class);
        call.loadAll(Rune.class).keySet().forEach((name) -> call.delete(Rune.class, name));
        close(call, lot.seller, lot.bidder, lot.bid);
    }

    private static void close(final Call call, final long runeTo, final long goldTo, final long gold)
    {
        call.loadAll(Rune.class).keySet().forEach((name) -> call.give(runeTo, Rune.class, name));
        pay(call, goldTo, gold);
        call.delete(Lot.class, Saved.MAIN);
        call.cancel("end");
    }

    private static void pay(final Call call, final long accountId, final long gold)
    {
        if (gold > 0)
        {
            call.transfer(accountId, Camp.GOLD, gold);
            call.notify(accountId, new Paid(gold));
        }
    }
}
