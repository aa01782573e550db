package io.muster.failover.simulation.store;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.game.Saved;
import io.muster.game.runner.JsonValues;
import io.muster.game.service.Call;
import io.muster.game.service.Callable;
import io.muster.game.service.Hook;
import io.muster.game.service.On;
import io.muster.game.service.Service;
import io.muster.game.shared.Answer;
import io.muster.game.shared.Listed;
import io.muster.game.shared.Question;
import io.muster.game.shared.Search;
import io.muster.game.shared.SearchPage;
import io.muster.game.shared.SharedOwner;
import io.muster.world.service.OwnerSample;
import io.muster.world.service.Reply;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Questions, documents in escrow and the index, through real nodes' logic and under faults of the store. */
@Tag("simulation")
class SharedOwnersTest
{
    private static final long BOB = 7;
    private static final long MISSING = 4_711_000;

    private final ServedWorld served = new ServedWorld(Stall.class);
    private final long ada = served.ada;

    @Saved
    record Sword(int edge)
    {
    }

    @Saved
    record Stock(@Listed long price, @Listed boolean isEven, int left)
    {
    }

    record Open(long price, int count) implements Question<Void>
    {
    }

    record Buy(long outcome) implements Question<Integer>
    {
    }

    record Draw(long voucher) implements Question<Long>
    {
    }

    record Sweep()
    {
    }

    @Service
    static class Stall
    {
        @On(Hook.ACCOUNT_CREATED)
        void welcome(final Call call)
        {
            call.grant("gold", 100);
        }

        @Callable
        Answer<Void> open(final Call call, final long stall, final long price, final int count)
        {
            return call.ask(SharedOwner.of("stall", stall), new Open(price, count));
        }

        @On(Hook.ASKED)
        void onOpen(final Call call, final Open open)
        {
            call.save(new Stock(open.price, open.price % 2 == 0, open.count));
        }

        @Callable
        Answer<Integer> buy(final Call call, final long stall, final long outcome)
        {
            return call.ask(SharedOwner.of("stall", stall), new Buy(outcome)).paying("gold", 10);
        }

        @On(Hook.ASKED)
        int onBuy(final Call call, final Buy buy)
        {
            final Stock stock = call.load(Stock.class);
            call.require(stock.left > 0, "SOLD_OUT");
            call.save(new Stock(stock.price, stock.isEven, stock.left - 1));
            call.save("sword", new Sword(stock.left));
            call.give(call.callerId(), Sword.class, "sword");
            call.transfer(call.callerId(), "gold", call.paid("gold") - stock.price);
            return (int)(stock.left / buy.outcome);
        }

        @Callable
        Answer<Long> draw(final Call call, final long voucher)
        {
            return call.ask(SharedOwner.of("stall", 1), new Draw(voucher));
        }

        /** Numbers the questions that it applies. A negative voucher costs what the stall lacks. */
        @On(Hook.ASKED)
        long onDraw(final Call call, final Draw draw)
        {
            call.grant("numbers", 1);
            call.schedule("sweep", call.nowMs() + 30_000, new Sweep());
            call.spend("gold", draw.voucher < 0 ? 1 : 0);
            if (draw.voucher > 0)
            {
                call.claim("voucher-" + draw.voucher);
            }
            return call.balance("numbers");
        }

        @Callable
        void fill(final Call call, final int from, final int count)
        {
            IntStream.range(from, from + count).forEach((i) -> call.save("s" + i, new Sword(0)));
        }

        @Callable
        Answer<Long> askGuild(final Call call, final long guildId)
        {
            return call.ask(SharedOwner.guild(guildId), new Draw(0));
        }

        @Callable
        void drop(final Call call)
        {
            call.delete(Sword.class, "s0");
        }

        @Callable
        void give(final Call call, final long to)
        {
            call.give(to, Sword.class, "sword");
        }

        @Callable
        void sweep(final Call call, final long stall)
        {
            call.send(SharedOwner.of("stall", stall), new Sweep());
        }

        @On(Hook.TIMER)
        void onSweep(final Call call, final Sweep sweep)
        {
            call.delete(Stock.class, Saved.MAIN);
            call.grant(call.owner().toString(), 1);
        }

        /** Returns the prices of all pages of the even stalls. */
        @Callable
        List<Long> prices(final Call call)
        {
            final List<Long> prices = new ArrayList<>();
            String next = "";
            do
            {
                final SearchPage<Stock> page =
                    call.list(Search.of(Stock.class, "price").where("isEven", true).descending().size(2).after(next));
                page.found().values().forEach((it) -> prices.add(it.price));
                next = page.next();
            }
            while (!next.isEmpty());
            return prices;
        }
    }

    @Service("stall")
    static class Corrected
    {
        @On(Hook.ASKED)
        int onBuy(final Call call, final Buy buy)
        {
            return 5;
        }
    }

    @Saved("stock")
    record OlderStock(@Listed long price, boolean isEven, int left)
    {
    }

    @Service("older")
    static class OlderStall
    {
        @Callable
        Answer<Void> open(final Call call, final long stall)
        {
            return call.ask(SharedOwner.of("stall", stall), new Open(stall, 1));
        }

        @On(Hook.ASKED)
        void onOpen(final Call call, final Open open)
        {
            call.save(new OlderStock(open.price, true, 1));
        }
    }

    @Test
    void shouldIndexTheOwnersThatARollbackHasSaved()
    {
        served.call("stall.open", 2, 2, 1);
        served.await(() -> served.call("stall.prices").contains("2"));
        served.release(OlderStall.class);
        served.call("older.open", 4);

        served.release(Stall.class);

        served.await(() -> served.call("stall.prices").replace("\"", "").equals("[4,2]"));
    }

    enum Grade
    {
        PLAIN, FINE
    }

    @Saved("stock")
    record NewerStock(@Listed long price, @Listed int count, @Listed Grade grade, @Listed String label)
    {
        static NewerStock initial()
        {
            return new NewerStock(0, 2, Grade.PLAIN, "none");
        }
    }

    @Service("newer")
    static final class NewerStall
    {
        @Callable
        Answer<Void> open(final Call call, final long stall, final int count)
        {
            return call.ask(SharedOwner.of("stall", stall), new Open(stall, count));
        }

        @On(Hook.ASKED)
        void onOpen(final Call call, final Open open)
        {
            call.save(new NewerStock(open.price, open.count, Grade.FINE, ""));
        }

        /** Returns the stalls that each of several searches finds. */
        @Callable
        String find(final Call call)
        {
            return Stream.of(byCount(), byCount().where("count", 2, 99), byCount().where("count", 0),
                byCount().where("grade", Grade.PLAIN), byCount().where("label", "none"), byCount().where("label", ""))
                .map((it) -> call.list(it).found().keySet().stream().map(SharedOwner::id).collect(Collectors.joining()))
                .collect(Collectors.joining("|"));
        }

        private static Search<NewerStock> byCount()
        {
            return Search.of(NewerStock.class, "count");
        }
    }

    @Test
    void shouldSearchOldOwnersByTheDefaultsOfNewFieldsAlsoAfterARollback()
    {
        served.release(OlderStall.class);
        served.call("older.open", 1);
        served.release(NewerStall.class);
        served.call("newer.open", 2, 1);
        served.call("newer.open", 3, 3);
        served.world.run(100);
        assertEquals("\"213|13||1|1|23\"", served.call("newer.find"));

        served.release(OlderStall.class);
        LongStream.of(3, 4).forEach((it) -> served.call("older.open", it));
        served.release(NewerStall.class);

        assertEquals("\"2143|143||14|14|23\"", served.call("newer.find"));
    }

    record Payout(long to)
    {
    }

    @Service("lot")
    static final class Lot
    {
        @Callable
        void close(final Call call, final long to)
        {
            call.send(SharedOwner.of("lot", 1), new Payout(to));
        }

        @On(Hook.TIMER)
        void onPayout(final Call call, final Payout payout)
        {
            call.grant("gold", 90);
            call.save("sword", new Sword(3));
            call.transfer(payout.to, "gold", 90);
            call.give(payout.to, Sword.class, "sword");
        }
    }

    @Test
    void shouldListWhatALotOwesToAMissingAccountUntilAnOperatorDecides()
    {
        final long lot = Owners.ofShared("lot/1");
        served.release(Lot.class);
        served.store.bans().remove(MISSING);

        served.call("lot.close", MISSING);

        served.await(() -> failed().size() == 2);
        assertEquals(List.of("returned", "returned"), failed().findValuesAsText("kind"));
        assertEquals(List.of(0L, 0L), List.of(served.balance(lot, "gold"), swordsOf(lot).count()));
        failed().findValuesAsText("id").forEach((id) -> served.resultOf(served.services().work().retry(0, id)));
        served.await(() -> served.balance(lot, "gold") == 90 && swordsOf(lot).count() == 1 && failed().isEmpty());
    }

    @Service("farewell")
    static final class Farewell
    {
        @On(Hook.ACCOUNT_DELETED)
        void withdraw(final Call call)
        {
            call.list(Search.of(Stock.class, "price").where("price", call.accountId())).found().keySet()
                .forEach((it) -> call.send(it, new Sweep()));
        }
    }

    @Test
    void shouldLetTheHookOfADeletedAccountWithdrawItsLots()
    {
        served.release(Stall.class, Farewell.class);
        served.call("stall.open", 1, BOB, 1);
        served.world.run(100);

        served.resultOf(served.services().hooks().settle(BOB));

        served.await(() -> served.balance(Owners.ofShared("stall/1"), "stall/1") == 1);
    }

    @Test
    void shouldGiveTheLastLeaderAllThatServicesHaveSavedForAGuild()
    {
        final long guild = Owners.ofGuild(5);
        served.resultOf(served.store.rows().commit(Commit.of(guild, Stream.of("sword/rune", "sword/main", "guild/motto")
            .map((it) -> Change.put(Keyword.of(it.split("/")[0]), it.split("/")[1], StoreLimits.ABSENT,
            "{\"edge\":3}".getBytes(UTF_8))).toArray(Change[]::new))));

        served.resultOf(served.services().hooks().onDisbanded(5, ada));
        served.resultOf(served.services().hooks().onDisbanded(5, ada));

        served.await(() -> swordsOf(ada).count() == 2);
        assertEquals(List.of("guild-5", "rune"), served.store.rows().peek(ada).documents().stream()
            .filter((it) -> !StoreLimits.isInternal(it.collection())).map(Document::name).sorted().toList());
    }

    @Test
    void shouldSellTheLastItemsOnceWhileRepliesAreLostAndWorldNodesRestart()
    {
        served.call("stall.open", 1, 4, 3);
        served.store.store.faultsPerMille = 100;

        LongStream.rangeClosed(1, 50).forEach((id) -> served.order(id, "stall.buy", 1, 1));
        served.world.run(40);
        served.restart(served.store.worldNodes);
        served.world.run(20_000);
        served.store.store.faultsPerMille = 0;
        LongStream.rangeClosed(1, 50).forEach((id) -> served.resultOf(served.order(id, "stall.buy", 1, 1)));

        served.await(() -> LongStream.rangeClosed(1, 50).map((id) -> served.balance(id, "gold")).sum() == 5_000 - 12);
        assertEquals(List.of(1, 2, 3), LongStream.rangeClosed(1, 50).boxed().flatMap(this::swordsOf)
            .map((it) -> JsonValues.read(new String(it.contents(), UTF_8), Sword.class).edge).sorted().toList());
        assertEquals(12, served.balance(Owners.ofShared("stall/1"), "gold"));
    }

    @Test
    void shouldAnswerABatchAsIfEachQuestionRanAlone()
    {
        final List<Reply> replies = LongStream.rangeClosed(1, 60)
            .mapToObj((id) -> served.order(id, "stall.draw", id % 10 == 0 ? 1 : id % 10 == 1 ? -1 : 0)).toList()
            .stream().map(served::resultOf).toList();

        assertEquals(Map.of(RefusalCode.NONE, 49L, RefusalCode.BALANCE_TOO_LOW, 6L, RefusalCode.KEY_CLAIMED, 5L),
            replies.stream().collect(Collectors.groupingBy(Reply::code, Collectors.counting())));
        assertEquals(49,
            replies.stream().filter((it) -> it.code() == RefusalCode.NONE).map(Reply::text).distinct().count());
        served.world.run(40_000);
        assertEquals(Map.of("numbers", 49L, "stall/1", 1L),
            served.store.rows().peek(Owners.ofShared("stall/1")).balances());
        assertEquals(List.of("stall/1"), served.resultOf(OwnerSample.keys(served.store.rows())));
    }

    @Test
    void shouldGiveThePlayerItsGoodsOrItsRefundBeforeTheReply()
    {
        served.call("stall.open", 1, 4, 2);

        assertEquals("CALL_FAILED", served.call("stall.buy", 1, 0));
        assertEquals(100, served.balance(ada, "gold"));
        assertEquals(List.of("2", "1", "CALL_DECLINED"),
            Stream.generate(() -> served.call("stall.buy", 1, 1)).limit(3).toList());

        assertEquals(92, served.balance(ada, "gold"));
        assertEquals(List.of("sword", "sword~2"), swordsOf(ada).map(Document::name).toList());
    }

    @Test
    void shouldKeepTheQuestionOfABackendUntilItsMethodWorks()
    {
        served.call("stall.open", 1, 4, 2);
        assertEquals(RefusalCode.CALL_FAILED, served.resultOf(served.order(BOB, "stall.buy", 1, 0)).code());
        served.await(() -> !failed().isEmpty());
        assertEquals(List.of("question"), failed().findValuesAsText("kind"));

        served.release(Corrected.class);

        served.await(() -> served.balance(Owners.ofShared("stall/1"), "gold") == 10 && failed().isEmpty());
    }

    @Test
    void shouldRefundAQuestionThatAnOperatorCancels()
    {
        served.call("stall.open", 1, 4, 2);
        served.resultOf(served.order(BOB, "stall.buy", 1, 0));
        served.await(() -> !failed().isEmpty());

        served.resultOf(served.services().work().cancel(BOB, failed().at("/0/id").asText()));

        assertEquals(100, served.balance(BOB, "gold"));
    }

    @Test
    void shouldLetADocumentWaitUntilItsReceiverHasRoom()
    {
        served.call("stall.open", 1, 4, 2);
        served.call("stall.fill", 0, 512);
        served.call("stall.fill", 512, 512);

        assertEquals("2", served.call("stall.buy", 1, 1));
        served.await(() -> failed().findValuesAsText("code").contains("OWNER_FULL"));
        assertEquals(96, served.balance(ada, "gold"));
        served.world.run(40_000);
        served.call("stall.drop");
        served.world.run(200);

        assertTrue(swordsOf(ada).anyMatch((it) -> it.name().equals("sword")));
    }

    @Test
    void shouldKnowNoGuildOfThoseWithoutAGuild()
    {
        assertEquals(List.of("RECEIVER_UNKNOWN", "RECEIVER_UNKNOWN"),
            List.of(served.call("stall.askGuild", 0), served.call("stall.askGuild", 5)));
    }

    @Test
    void shouldReturnAWaitingGiftWhenItsReceiverIsDeleted()
    {
        served.call("stall.open", 1, 4, 2);
        served.call("stall.buy", 1, 1);
        Stream.of(0, 512).forEach((from) -> served.resultOf(served.order(BOB, "stall.fill", from, 512)));
        served.call("stall.give", BOB);
        served.await(() -> !failed().isEmpty());

        served.resultOf(served.services().hooks().settle(BOB));

        served.await(() -> swordsOf(ada).count() == 1);
    }

    @Test
    void shouldMoveADocumentToAnotherAccountOnce()
    {
        served.call("stall.open", 1, 4, 2);
        served.call("stall.buy", 1, 1);

        assertEquals(List.of("null", "DOCUMENT_UNKNOWN"),
            List.of(served.call("stall.give", BOB), served.call("stall.give", BOB)));

        served.await(() -> swordsOf(BOB).count() == 1);
        assertEquals(0, swordsOf(ada).count());
    }

    @Test
    void shouldListOwnersInPagesAlsoAfterARestart()
    {
        LongStream.rangeClosed(1, 11).forEach((it) -> served.call("stall.open", it, it, 1));
        served.world.run(100);
        assertEquals("[10,8,6,4,2]", served.call("stall.prices").replace("\"", ""));

        served.call("stall.sweep", 8);
        served.call("stall.open", 2, 20, 1);
        served.world.run(100);
        assertEquals("[20,10,6,4]", served.call("stall.prices").replace("\"", ""));
        served.restart(served.store.worldNodes);

        assertEquals("[20,10,6,4]", served.call("stall.prices").replace("\"", ""));
        assertEquals(1, served.balance(Owners.ofShared("stall/8"), "stall/8"));
    }

    private JsonNode failed()
    {
        return served.resultOf(served.services().work().failed(0, 10)).path("items");
    }

    private Stream<Document> swordsOf(final long accountId)
    {
        return served.store.rows().peek(accountId).documents().stream()
            .filter((it) -> it.collection() == Keyword.of("sword"));
    }
}
