package io.muster.failover.purchase;

import io.muster.benchmarks.calls.CallingPlayers;
import io.muster.benchmarks.calls.ServiceJar;
import io.muster.benchmarks.idle.TemporaryServer;
import io.muster.client.call.CallRefusedException;
import io.muster.node.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A real server with its file of secrets, from a receipt to its refund, and with a request to the studio's host. */
@Tag("operators")
@Tag("server")
class PurchasesIT
{
    private static final long WAIT_S = 180;
    private static final String SOURCE = """
        package shop;
        import io.muster.game.purchase.*;
        import io.muster.game.service.*;
        import io.muster.game.web.*;
        @Service class Gems {
            record Told() { }
            @Callable String token(Call call) { return call.purchaseToken(); }
            @Callable int redeem(Call call, Receipt receipt) { return call.redeem(receipt).quantity(); }
            @On(Hook.PURCHASED) void purchased(Call call, Purchase it) {
                call.grant(it.productId(), 100L * it.quantity());
                call.request(WebRequest.put("crm").path("sales", "@evil.example/?#").json(it), new Told()); }
            @On(Hook.TIMER) void told(Call call, Told told) {
                call.grant("told", call.response().body().equals("you sent Bearer ***") ? 1 : 0); }
            @On(Hook.REFUNDED) void refunded(Call call, Purchase it) { call.takeBack("gems", 150L * it.quantity()); } }
        """;

    @Test
    void shouldGrantAcknowledgeAndRefundEachPurchaseOnce(@TempDir final Path folder) throws Exception
    {
        try (StandIns stores = new StandIns(); TemporaryServer server = new TemporaryServer())
        {
            server.start(List.of("game.jars=" + ServiceJar.write(folder, SOURCE),
                "services.secretsFile=" + stores.write(folder, false)));
            try (CallingPlayers players = new CallingPlayers(server.playerEndpoints(), 2))
            {
                final String token = outcomeOf(players, players.call(0, "gems.token", "{}")).replace("\"", "");
                stores.sellAtApple("Production", "1").put("appAccountToken", token);
                stores.sellAtGoogle("a", "PURCHASED");
                stores.isAway = true;
                assertEquals("RECEIPT_UNCHECKED", redeem(players, 0, "APPLE", "1"));
                stores.isAway = false;

                assertEquals(List.of("RECEIPT_INVALID", "2", "3", "KEY_CLAIMED", "RECEIPT_INVALID"), List.of(
                    redeem(players, 1, "APPLE", "1"), redeem(players, 0, "APPLE", "1"),
                    redeem(players, 0, "GOOGLE", "a"), redeem(players, 1, "GOOGLE", "a"),
                    redeem(players, 0, "PRETENDED", "gems/1")));
                awaitBalance(players, "told", 2);
                awaitBalance(players, "gems", 500);
                players.pollUntil(WAIT_S, "both are acknowledged", () -> stores.received
                    .containsAll(List.of("transactions/1/finish", "products/gems/tokens/a:acknowledge")));
                assertEquals(2, stores.received.stream()
                    .filter((it) -> it.startsWith("PUT /crm/sales/%40evil.example%2F%3F%23 ")).count());

                stores.sellAtGoogle("b", "PENDING");
                assertEquals("RECEIPT_UNCHECKED", redeem(players, 0, "GOOGLE", "b"));
                stores.sellAtApple("Production", "1").put("revocationDate", 1).put("revocationPercentage", 100_000);
                assertEquals("RECEIPT_REFUNDED", redeem(players, 0, "APPLE", "1"));

                stores.sellAtGoogle("b", "PURCHASED").putArray("productLineItem")
                    .addPOJO(Map.of("productId", "sword")).addPOJO(Map.of("productId", "shield"));
                stores.refunded.addAll(List.of("1", "a"));
                awaitBalance(players, "debt.gems", 250);
                awaitBalance(players, "sword", 100);
                awaitBalance(players, "shield", 100);
            }
        }
    }

    private static String redeem(final CallingPlayers players, final int index, final String store, final String proof)
    {
        return outcomeOf(players, players.call(
            index, "gems.redeem", "{\"receipt\":{\"store\":\"" + store + "\",\"proof\":\"" + proof + "\"}}"));
    }

    private static void awaitBalance(final CallingPlayers players, final String asset, final long amount)
    {
        Await.until(WAIT_S, () -> amount + " " + asset,
            () -> outcomeOf(players, players.balance(0, asset)).equals(Long.toString(amount)));
    }

    private static String outcomeOf(final CallingPlayers players, final CompletableFuture<?> call)
    {
        players.pollUntil(WAIT_S, "the call ends", call::isDone);
        return call.handle((result, error) -> error == null ? result.toString() :
            ((CallRefusedException)(error instanceof CompletionException ? error.getCause() : error)).code().name())
            .join();
    }
}
