package io.muster.client;

import io.muster.client.call.PendingCalls;
import io.muster.client.fake.FakeWorld;
import io.muster.client.store.PlayerStore;
import io.muster.client.store.Rating;
import io.muster.client.store.StoredDocument;
import io.muster.codecs.BalancesReadEncoder;
import io.muster.codecs.DocumentReadEncoder;
import io.muster.codecs.DocumentWrittenEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.ReadDocumentDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteDocumentDecoder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PlayerStoreTest
{
    private final PlayerFixture fixture = new PlayerFixture();
    private final List<FakeWorld.FakeCall> calls = fixture.servers.world.calls;
    private final PlayerStore store = fixture.player.store();

    @BeforeEach
    void logIn()
    {
        fixture.loginToAccount();
    }

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldRepeatACallAfterSilenceAndAfterANewLogin()
    {
        final CompletableFuture<Map<String, Long>> balances = store.balances();
        fixture.call(1).refuse(RefusalCode.NO_WORLD_NODE, 99);
        fixture.idle(1);
        fixture.call(2);
        fixture.servers.users.clear();
        fixture.first.cutAll();

        fixture.call(3).reply((buffer, header) ->
        {
            final BalancesReadEncoder reply = new BalancesReadEncoder().wrapAndApplyHeader(buffer, 0, header);
            reply.balancesCount(1).next().amount(5).asset("coins");
            return reply.limit();
        });

        assertEquals(Map.of("coins", 5L), fixture.resultOf(balances));
        assertEquals(List.of(0, 1, 2), calls.stream().map(FakeWorld.FakeCall::attempt).toList());
    }

    @Test
    void shouldReadWatchedBalancesAgainAfterAnOutageAndAfterALostConnection()
    {
        final List<Map<String, Long>> seen = new ArrayList<>();
        store.watchBalances(seen::add);
        fixture.call(1).refuse(RefusalCode.STORE_AWAY, 0);
        fixture.idle(3);
        replyWithCoins(2, 5);
        fixture.await(() -> seen.size() == 1);

        fixture.first.cutAll();
        replyWithCoins(3, 6);

        fixture.await(() -> seen.size() == 2);
        assertEquals(List.of(Map.of("coins", 5L), Map.of("coins", 6L)), seen);
    }

    private void replyWithCoins(final int call, final long coins)
    {
        fixture.call(call).reply((buffer, header) ->
        {
            final BalancesReadEncoder reply = new BalancesReadEncoder().wrapAndApplyHeader(buffer, 0, header);
            reply.balancesCount(1).next().amount(coins).asset("coins");
            return reply.limit();
        });
    }

    @Test
    void shouldReadADocumentAgainThatChangesBetweenItsParts()
    {
        final CompletableFuture<Optional<StoredDocument>> read = store.read("saves", "first");

        replyWithPart(1, 1, 4, "ab");
        replyWithPart(2, 2, 4, "YZ");
        replyWithPart(3, 2, 4, "WX");
        replyWithPart(4, 2, 4, "YZ");

        assertEquals("WXYZ", fixture.resultOf(read).orElseThrow().text());
        assertEquals(List.of(0, 2, 0, 2), calls.stream().map((call) ->
            new ReadDocumentDecoder().wrapAndApplyHeader(call.frame(), 0, new MessageHeaderDecoder()).start())
            .toList());
    }

    @Test
    void shouldTellAnAbsentDocumentFromARefusal()
    {
        final CompletableFuture<Optional<StoredDocument>> absent = store.read("saves", "first");
        final CompletableFuture<Optional<StoredDocument>> refused = store.read("saves", "second");

        fixture.call(2).refuse(RefusalCode.STORE_AWAY, 0);
        fixture.call(1).refuse(RefusalCode.DOCUMENT_UNKNOWN, 0);

        assertEquals(Optional.empty(), fixture.resultOf(absent));
        assertEquals(RefusalCode.STORE_AWAY, fixture.refusalOf(refused).code());
        assertFalse(fixture.refusalOf(refused).isOutcomeUnknown());
    }

    @Test
    void shouldReadARating()
    {
        final String json = "{\"mean\":1512.5,\"deviation\":90,\"volatility\":6.0E-2,\"games\":7,\"more\":[1]}";
        final CompletableFuture<Optional<Rating>> rating = store.rating(12, "duel");

        replyWithPart(1, 1, json.length(), json);

        assertEquals(Optional.of(new Rating(1512.5, 90, 0.06, 7)), fixture.resultOf(rating));
    }

    @Test
    void shouldSendAWriteInPartsAndTheNextOneAfterItsReply()
    {
        final CompletableFuture<Long> first = store.write("notes", "a", PlayerStore.ABSENT, new byte[65_536]);
        store.write("notes", "b", PlayerStore.ANY_VERSION, new byte[0]);

        assertEquals(15 * 4_096, writeOf(fixture.call(16)).start());
        fixture.advance(100);
        assertEquals(16, calls.size());
        fixture.call(16).reply((buffer, header) ->
            new DocumentWrittenEncoder().wrapAndApplyHeader(buffer, 0, header).version(9).limit());

        assertEquals(9, fixture.resultOf(first));
        assertEquals(2, writeOf(fixture.call(17)).number());
    }

    @Test
    void shouldGiveUpAReadButNeverAWrite()
    {
        final CompletableFuture<Long> write = store.write("notes", "a", PlayerStore.ABSENT, new byte[1]);
        final CompletableFuture<?> read = store.balances();
        fixture.call(1).refuse(RefusalCode.NO_WORLD_NODE, 0);

        fixture.idle(40);

        assertEquals(RefusalCode.CALL_TIMED_OUT, fixture.refusalOf(read).code());
        assertFalse(write.isDone());
        assertEquals(writeOf(calls.get(0)).writer(), writeOf(calls.get(calls.size() - 1)).writer());
        assertEquals(1, writeOf(calls.get(calls.size() - 1)).number());
        fixture.player.close();
        assertTrue(fixture.refusalOf(write).isOutcomeUnknown());
    }

    @Test
    void shouldRefuseWhatIsBeyondItsLimitsAtOnce()
    {
        assertThrows(IllegalArgumentException.class, () -> store.read("saves", "x".repeat(49)));
        assertThrows(IllegalArgumentException.class, () -> store.list("No Keyword"));
        assertEquals(RefusalCode.DOCUMENT_TOO_LARGE,
            fixture.refusalOf(store.write("notes", "a", PlayerStore.ABSENT, new byte[65_537])).code());

        IntStream.range(0, PendingCalls.CALLS_MAX).forEach((i) -> store.balances());
        assertEquals(RefusalCode.CALLS_TOO_MANY, fixture.refusalOf(store.balances()).code());
        fixture.advance(100);
        assertEquals(8, calls.size());

        fixture.player.close();
        assertEquals(RefusalCode.NOT_LOGGED_IN, fixture.refusalOf(store.balances()).code());
    }

    private void replyWithPart(final int call, final long version, final int totalBytes, final String part)
    {
        fixture.call(call).reply((buffer, header) -> new DocumentReadEncoder().wrapAndApplyHeader(buffer, 0, header)
            .version(version).totalBytes(totalBytes).putPart(part.getBytes(StandardCharsets.UTF_8), 0, part.length())
            .limit());
    }

    private static WriteDocumentDecoder writeOf(final FakeWorld.FakeCall call)
    {
        return new WriteDocumentDecoder().wrapAndApplyHeader(call.frame(), 0, new MessageHeaderDecoder());
    }
}
