package games.dungeon;

import games.dungeon.Camp.Rune;
import io.muster.game.ServiceRehearsal;
import io.muster.game.service.CallRefusal;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class AuctionsTest
{
    private static final long ANN = 7;
    private static final long BOB = 8;
    private static final long CLEO = 9;

    private final Auctions house = new Auctions();
    private final ServiceRehearsal services = new ServiceRehearsal(Camp.class, Auctions.class);
    private final String lot;

    /** Each player has 60 gold, whatever its welcome was, and Ann has listed a rune for 50. */
    AuctionsTest()
    {
        List.of(ANN, BOB, CLEO).forEach((it) -> services.run(it, (call) ->
        {
            call.spend("gold", call.balance("gold"));
            call.grant("gold", 60);
        }));
        services.run(ANN, (call) -> call.save("old", new Rune(Camp.Upgrade.ARMOR, 2)));
        lot = services.ask(ANN, (call) -> house.sell(call, "old", 50));
    }

    @Test
    void shouldRefundABidderWhenAnotherBuys()
    {
        assertFalse(bid(BOB, 20));
        assertEquals(List.of("60 gold, 0 runes", "40 gold, 0 runes"), List.of(holdingsOf(ANN), holdingsOf(BOB)));

        assertTrue(bid(CLEO, 50));

        assertEquals("GONE", assertThrows(CallRefusal.class, () -> bid(BOB, 50)).code());
        assertEquals(List.of("110 gold, 0 runes", "60 gold, 0 runes", "10 gold, 1 runes"),
            List.of(holdingsOf(ANN), holdingsOf(BOB), holdingsOf(CLEO)));
    }

    @Test
    void shouldSellToTheHighestBidderAfterADay()
    {
        bid(BOB, 20);
        assertEquals("player7", services.call(BOB, (call) -> house.browse(call, "")).lots().get(0).sellerName());

        services.advance(Duration.ofDays(1));

        assertEquals(List.of("80 gold, 0 runes", "40 gold, 1 runes"), List.of(holdingsOf(ANN), holdingsOf(BOB)));
        assertEquals(List.of(), services.call(BOB, (call) -> house.browse(call, "")).lots());
    }

    @Test
    void shouldLetOnlyTheSellerCancel()
    {
        bid(BOB, 20);

        assertThrows(CallRefusal.class, () -> services.ask(BOB, (call) -> house.cancel(call, lot)));
        services.ask(ANN, (call) -> house.cancel(call, lot));

        assertEquals(List.of("60 gold, 1 runes", "60 gold, 0 runes"), List.of(holdingsOf(ANN), holdingsOf(BOB)));
    }

    @Test
    void shouldWithdrawTheLotOfADeletedSellerAndRefundItsBidder()
    {
        bid(BOB, 20);

        services.run(ANN, house::withdrawLots);

        assertEquals("GONE", assertThrows(CallRefusal.class, () -> bid(CLEO, 50)).code());
        assertEquals(List.of("60 gold, 0 runes", "60 gold, 0 runes"), List.of(holdingsOf(BOB), holdingsOf(CLEO)));
    }

    private boolean bid(final long accountId, final int gold)
    {
        return services.ask(accountId, (call) -> house.bid(call, lot, gold));
    }

    private String holdingsOf(final long accountId)
    {
        return services.call(accountId, (call) ->
            call.balance("gold") + " gold, " + call.loadAll(Rune.class).size() + " runes");
    }
}
