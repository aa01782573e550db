package io.muster.world.debt;

import io.muster.codecs.world.StoreLimits;
import io.muster.codecs.world.Writers;
import io.muster.world.profile.BannedProfiles;
import io.muster.world.store.Change;
import io.muster.world.store.MemoryStore;
import io.muster.world.store.Write;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class DebtsTest
{
    private static final long ADA = 7;

    private final MemoryStore store = new MemoryStore(() -> 1, this::execute, 1);
    private final Set<Long> banned = new HashSet<>();
    private final Debts debts = new Debts(store, new BannedProfiles(banned), (warning) -> {});
    /** The store loses the reply to the operation that counts this number down to 0. */
    private int untilLoss;
    private long writes;

    @BeforeEach
    void rewardAnAccountWithAllKindsOfAssets()
    {
        IntStream.range(0, StoreLimits.ACCOUNT_BALANCES_MAX).forEach((kind) -> add("kind" + kind, 1));
        reward();
    }

    @Test
    void shouldPayWhatFitsAndListTheOtherAssetOnce()
    {
        reward();

        assertEquals(1, debts.retryAll().join());
        assertEquals(11, store.peek(ADA).balances().get("kind0"));
        assertEquals("[{'id':1,'sinceMs':1,'accountId':7,'amounts':{'crown':1},'reason':'cup','cause':'OWNER_FULL'}]",
            debts.list(0, 0, 9).join().path("items").toString().replace('"', '\''));
    }

    @ParameterizedTest
    @ValueSource(ints = { 1, 2, 3, 4, 5, 6, 7, 8 })
    void shouldPayOnceWhicheverReplyIsLost(final int operation)
    {
        add("kind1", -1);
        untilLoss = operation;

        debts.retryAll();
        reward();

        assertEquals(0, debts.retryAll().join());
        assertEquals(1, store.peek(ADA).balances().get("crown"));
        assertTrue(debts.list(0, 0, 9).join().path("items").isEmpty());
    }

    @Test
    void shouldPayManyDebtsBehindAnOpenDebt()
    {
        add("kind0", StoreLimits.BALANCE_MAX - 11);
        LongStream.range(100, 400).forEach((writer) -> debts.pay(ADA, writer, Map.of("kind0", 1L), "cup").join());
        assertEquals("280", debts.list(ADA, 200, 80).join().path("next").asText());

        add("kind0", -300);

        assertEquals(1, debts.retryAll().join());
        assertEquals(StoreLimits.BALANCE_MAX, store.peek(ADA).balances().get("kind0"));
    }

    @Test
    void shouldForgetTheDebtsOfADeletedAccount()
    {
        store.erase(ADA);

        assertEquals(0, debts.retryAll().join());
    }

    @Test
    void shouldWithholdADebtUntilTheBanEnds()
    {
        banned.add(ADA);
        add("kind1", -1);
        assertEquals(1, debts.retryAll().join());
        assertEquals(0, store.peek(ADA).balances().getOrDefault("crown", 0L));

        banned.clear();
        assertEquals(0, debts.retryAll().join());
        assertEquals(1, store.peek(ADA).balances().get("crown"));
    }

    private void reward()
    {
        debts.pay(ADA, Writers.ofOperator(1), Map.of("kind0", 10L, "crown", 1L), "cup").join();
    }

    private void add(final String asset, final long amount)
    {
        store.write(new Write(ADA, 1, ++writes, 0, 0, false, List.of(Change.add(asset, amount, "gift"))));
    }

    private void execute(final Runnable operation)
    {
        if (--untilLoss == 0)
        {
            store.loseNextReply();
        }
        operation.run();
    }
}
