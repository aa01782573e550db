package io.muster.game;

import io.muster.game.purchase.AppStore;
import io.muster.game.purchase.Purchase;
import io.muster.game.purchase.Receipt;
import io.muster.game.service.AccountView;
import io.muster.game.service.Call;
import io.muster.game.service.CallRefusal;
import io.muster.game.service.Hook;
import io.muster.game.service.On;
import io.muster.game.service.SeasonRank;
import io.muster.game.service.Service;
import io.muster.game.shared.Listed;
import io.muster.game.shared.Question;
import io.muster.game.shared.Search;
import io.muster.game.shared.SearchPage;
import io.muster.game.shared.SharedOwner;
import io.muster.game.web.WebRequest;
import io.muster.game.web.WebResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Shared owners, other accounts, requests and purchases, as the test of a studio meets them. */
class SharedRehearsalTest
{
    private static final long ANN = 7;
    private static final long BOB = 8;
    private static final SharedOwner CHEST = SharedOwner.of("chest", 1);

    private final ServiceRehearsal rehearsal = new ServiceRehearsal(Chest.class);

    enum Socket
    {
        HEAD, HAND
    }

    @Saved(isPublic = true)
    record Gem(@Listed int size, @Listed Socket slot)
    {
    }

    @Saved
    record Diary(int pages)
    {
    }

    record Swap(int outcome) implements Question<Long>
    {
    }

    record Bonus(int gold)
    {
    }

    @Service
    static class Chest
    {
        /** Keeps half of the gold, and returns the gem. */
        @On(Hook.ASKED)
        long swap(final Call call, final Swap swap)
        {
            call.require(swap.outcome != 1, "CLOSED");
            call.transfer(call.callerId(), "gold", call.paid("gold") / swap.outcome);
            call.received(Gem.class).keySet().forEach((it) -> call.give(call.callerId(), Gem.class, it));
            return call.balance("gold");
        }

        @On(Hook.TIMER)
        void bonus(final Call call, final Bonus bonus)
        {
            call.grant("gold", bonus.gold > 0 ? bonus.gold : call.response(Bonus.class).orElseThrow().gold);
        }

        @On(Hook.TIMER)
        void keep(final Call call, final Gem gem)
        {
            call.save(gem);
        }

        @On(Hook.PURCHASED)
        void purchased(final Call call, final Purchase purchase)
        {
            call.grant(purchase.productId(), 5);
        }

        @On(Hook.REFUNDED)
        void refunded(final Call call, final Purchase purchase)
        {
            call.takeBack(purchase.productId(), 8);
        }
    }

    SharedRehearsalTest()
    {
        rehearsal.store().preset(ANN, Change.grant("gold", 10, "start"));
        rehearsal.run(ANN, (call) -> call.save(new Gem(3, Socket.HEAD)));
    }

    @Test
    void shouldAnswerOrRefund()
    {
        assertEquals("CLOSED", refusalOf(() -> swap(CHEST, 1)));
        assertThrows(ArithmeticException.class, () -> swap(CHEST, 0));
        assertEquals("RECEIVER_UNKNOWN", refusalOf(() -> swap(SharedOwner.guild(4), 2)));
        assertEquals("WRITE_MALFORMED", refusalOf(() -> swap(SharedOwner.of("Chest", 1), 2)));
        assertEquals(10, rehearsal.store().account(ANN).balance("gold"));

        assertEquals(5, swap(CHEST, 2));

        assertEquals(5, rehearsal.store().owner(CHEST).balance("gold"));
        assertEquals(new Gem(3, Socket.HEAD), rehearsal.store().account(ANN).load(Gem.class));
    }

    @Test
    void shouldAllowNoOtherEffectBesideAQuestion()
    {
        assertThrows(IllegalStateException.class, () -> rehearsal.ask(ANN, (call) ->
        {
            call.spend("gold", 1);
            return call.ask(CHEST, new Swap(2));
        }));
    }

    @Test
    void shouldGiveADocumentAFreeName()
    {
        rehearsal.run(BOB, (call) -> call.save(new Gem(4, Socket.HAND)));

        rehearsal.run(ANN, (call) -> call.give(BOB, Gem.class, Saved.MAIN));

        assertEquals(Set.of("main", "main~2"), rehearsal.call(BOB, (call) -> call.loadAll(Gem.class)).keySet());
    }

    @Test
    void shouldFindOwnersByTheirListedComponents()
    {
        rehearsal.run(ANN, (call) -> IntStream.rangeClosed(1, 9)
            .forEach((i) -> call.send(SharedOwner.of("gem", i), new Gem(10 - i, Socket.values()[i % 2]))));
        final Search<Gem> search = Search.of(Gem.class, "size").where("slot", Socket.HAND).where("size", 2, 9).size(3);

        final SearchPage<Gem> first = rehearsal.call(ANN, (call) -> call.list(search));
        final SearchPage<Gem> last = rehearsal.call(ANN, (call) -> call.list(search.after(first.next())));

        assertEquals("[gem/7, gem/5, gem/3] [gem/1] ", first.found().keySet() + " " + last.found().keySet() + " " +
            last.next());
        assertEquals("ARGUMENTS_INVALID", refusalOf(() -> rehearsal.run(ANN, (call) -> call.list(search.after("x")))));
    }

    @Test
    void shouldReadOnlyWhatIsPublicOfOthers()
    {
        rehearsal.people().name(ANN, "Ann").befriend(ANN, BOB).guild(ANN, new Guild(4, 1)).party(BOB, ANN)
            .rank(ANN, new SeasonRank("laps", 1, 2, 30));

        assertEquals("[Ann, [8], Guild[id=4, rank=1], [8, 7], 30, 3, {7=1}]", rehearsal.call(BOB, (call) ->
        {
            final AccountView ann = call.about(ANN);
            return List.of(ann.name(), ann.friends(), ann.guild(), ann.party(), ann.rank("laps").orElseThrow().value(),
                ann.load(Gem.class).orElseThrow().size, call.about(SharedOwner.guild(4)).members()).toString();
        }));
        assertThrows(IllegalArgumentException.class,
            () -> rehearsal.run(BOB, (call) -> call.about(ANN).load(Diary.class)));
    }

    @Test
    void shouldLetOnlyTheClusterVisitAllAccounts()
    {
        assertThrows(IllegalStateException.class, () -> rehearsal.run(BOB, (call) -> call.sendToAll(new Bonus(1))));

        rehearsal.run(0, (call) -> call.sendToAll(new Bonus(1)));

        assertEquals(List.of(11L, 1L),
            Stream.of(ANN, BOB).map((it) -> rehearsal.store().account(it).balance("gold")).toList());
    }

    @Test
    void shouldKeepAPlayersTextInItsPlaceOfARequest()
    {
        request(WebRequest.post("crm").path("a b", "@host/?").query("k", "&=#").json(new Bonus(1)));
        Stream.of("..", "a/../b", "", "..;x").forEach((segment) ->
            assertEquals("WRITE_MALFORMED", refusalOf(() -> request(WebRequest.get("crm").path(segment)))));
        assertEquals("WRITE_MALFORMED", refusalOf(() -> request(WebRequest.get("https://example.com"))));
        assertEquals(List.of("POST crm/a%20b/%40host%2F%3F?k=%26%3D%23 {\"gold\":1}"), rehearsal.requests());

        rehearsal.respond(WebResponse.of(200, "{\"gold\": 4}"));

        assertEquals(14, rehearsal.store().account(ANN).balance("gold"));
    }

    @Test
    void shouldRedeemAndRefundAPretendedPurchaseOnce()
    {
        redeem(BOB, "gems/1");
        assertEquals("KEY_CLAIMED", refusalOf(() -> redeem(ANN, "gems/1")));

        Stream.of(ANN, BOB)
            .forEach((it) -> assertEquals("RECEIPT_INVALID", refusalOf(() -> redeem(it, "gems/1/refund"))));

        assertEquals(Map.of("debt.gems", 3L), rehearsal.store().account(BOB).balances());
    }

    private long swap(final SharedOwner owner, final int outcome)
    {
        return rehearsal.ask(
            ANN, (call) -> call.ask(owner, new Swap(outcome)).paying("gold", 10).giving(Gem.class, Saved.MAIN));
    }

    private void request(final WebRequest request)
    {
        rehearsal.run(ANN, (call) -> call.request(request, new Bonus(0)));
    }

    private void redeem(final long accountId, final String proof)
    {
        rehearsal.run(accountId, (call) -> call.redeem(new Receipt(AppStore.PRETENDED, proof)));
    }

    private static String refusalOf(final Executable call)
    {
        return assertThrows(CallRefusal.class, call).code();
    }
}
