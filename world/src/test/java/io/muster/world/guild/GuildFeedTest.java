package io.muster.world.guild;

import io.muster.codecs.BooleanType;
import io.muster.codecs.EndGuildTransferDecoder;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildChangedEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.debt.Debts;
import io.muster.world.feed.FeedEntry;
import io.muster.world.link.Outbox;
import io.muster.world.link.SentMessages;
import io.muster.world.profile.Profiles;
import io.muster.world.store.Change;
import io.muster.world.store.LedgerEntry;
import io.muster.world.store.ListRange;
import io.muster.world.store.MemoryStore;
import io.muster.world.store.RepeatedWrites;
import io.muster.world.store.Write;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class GuildFeedTest
{
    private static final long ADA = 7;
    private static final long GUILD = 9;

    /** The operation of the store that follows a gift, the empty write to the receiver and the debit. */
    private static final int CREDIT = 4;

    private final MemoryStore store = new MemoryStore(() -> 1, this::execute, 1);
    private final Outbox outbox = new Outbox(() -> {});
    private final List<String> warnings = new ArrayList<>();
    private final Debts debts = new Debts(store, Profiles.NONE, warnings::add);
    private final GuildFeed feed = new GuildFeed(store, outbox, debts, warnings::add);

    /** Selects the operations of the store, counted from 1, during which the writes of the guild are rejected. */
    private IntPredicate isRejected = (operation) -> false;
    private int operations;

    @Test
    void shouldNeitherDoubleNorLoseCoinsIfTheFeedIsRepeated()
    {
        give(ADA, 100);
        final List<FeedEntry> entries = List.of(entry(1, GuildAction.DEPOSIT, 101),
            entry(2, GuildAction.DEPOSIT, 60), entry(3, GuildAction.WITHDRAW, 10));
        store.loseNextReply();
        assertTrue(feed.apply(entries.get(0)).isCompletedExceptionally());
        entries.forEach((it) -> feed.apply(it).join());
        entries.forEach((it) -> feed.apply(it).join());
        assertEquals(Map.of("coins", 50L), store.peek(ADA).balances());
        assertEquals(Map.of("coins", 50L), store.peek(Owners.ofGuild(GUILD)).balances());
        assertEquals(2, store.page(GuildFeed.auditOf(GUILD), ListRange.after(0, 9)).join().entries().size());

        feed.apply(entry(4, GuildAction.DISBAND, 0)).join();
        feed.apply(entry(5, GuildAction.ERASE, 0)).join();
        entries.forEach((it) -> feed.apply(it).join());
        feed.apply(entry(4, GuildAction.DISBAND, 0)).join();
        assertEquals(Map.of("coins", 100L), store.peek(ADA).balances());
    }

    @Test
    void shouldPostToTheEscrow()
    {
        give(ADA, 100);
        finish(entry(1, GuildAction.DEPOSIT, 10));

        assertEquals(List.of("escrow"),
            store.ledger(ADA, Long.MAX_VALUE, 1).join().stream().map(LedgerEntry::counterAccount).toList());
    }

    @Test
    void shouldGiveTheLastLeaderADepositThatIsOlderThanTheAuditTrail()
    {
        give(Owners.ofGuild(GUILD), 100);
        final FeedEntry end = entry(1, GuildAction.DISBAND, 0);
        new GuildChangedEncoder().wrap(new UnsafeBuffer(end.message()), MessageHeaderEncoder.ENCODED_LENGTH)
            .isStrict(BooleanType.TRUE);

        finish(end);
        finish(end);

        assertEquals(List.of(100L, 0L), coins());
    }

    @Test
    void shouldNotRefundAWithdrawalThatIsRepeatedAfterItsAccountWasDeleted()
    {
        give(Owners.ofGuild(GUILD), 100);
        finish(entry(1, GuildAction.WITHDRAW, 10));
        store.erase(ADA);

        finish(entry(1, GuildAction.WITHDRAW, 10));

        assertEquals(List.of(0L, 90L), coins());
    }

    @Test
    void shouldRefuseTheTransfersOfAnOwnerThatStaysRejectedAndWaitOnlyForTheFirst()
    {
        give(ADA, 100);
        isRejected = (operation) -> true;

        assertEquals(RepeatedWrites.REJECTIONS_MAX, finish(entry(1, GuildAction.DEPOSIT, 10)));
        assertEquals(0, finish(entry(2, GuildAction.WITHDRAW, 10)));

        assertEquals(List.of(RefusalCode.STORE_REJECTED, RefusalCode.STORE_REJECTED), replies());
        assertEquals(List.of(100L, 0L), coins());
        assertEquals(2, warnings.size());
    }

    @Test
    void shouldRefundARejectedCreditAndNotApplyItInARepeat()
    {
        give(ADA, 100);
        isRejected = (operation) -> operation == CREDIT;

        assertEquals(0, finish(entry(1, GuildAction.DEPOSIT, 10)));
        finish(entry(1, GuildAction.DEPOSIT, 10));

        assertEquals(List.of(RefusalCode.STORE_REJECTED, RefusalCode.STORE_REJECTED), replies());
        assertEquals(List.of(100L, 0L), coins());
    }

    @Test
    void shouldRepeatADebitedTransferUntilItsCreditIsStored()
    {
        give(ADA, 100);
        isRejected = (operation) -> operation >= CREDIT;
        for (int i = 0; i < 2 * RepeatedWrites.REJECTIONS_MAX; i++)
        {
            assertTrue(feed.apply(entry(1, GuildAction.DEPOSIT, 10)).isCompletedExceptionally());
        }

        isRejected = (operation) -> false;
        finish(entry(1, GuildAction.DEPOSIT, 10));

        assertEquals(List.of(90L, 10L), coins());
        assertEquals(List.of(RefusalCode.NONE), replies());
    }

    @Test
    void shouldParkADepositThatNeitherSideCanTake()
    {
        give(ADA, 10);
        isRejected = (operation) -> operation >= CREDIT;
        feed.apply(entry(1, GuildAction.DEPOSIT, 10));
        isRejected = (operation) -> false;
        give(ADA, StoreLimits.BALANCE_MAX);
        give(Owners.ofGuild(GUILD), StoreLimits.BALANCE_MAX);

        finish(entry(1, GuildAction.DEPOSIT, 10));
        give(ADA, -StoreLimits.BALANCE_MAX);
        debts.retryAll().join();
        finish(entry(1, GuildAction.DEPOSIT, 10));

        assertEquals(List.of(10L, StoreLimits.BALANCE_MAX), coins());
    }

    @Test
    void shouldPayTheLastLeaderWhenItHasRoomThoughTheGuildIsErased()
    {
        give(ADA, StoreLimits.BALANCE_MAX);
        give(Owners.ofGuild(GUILD), 5);
        finish(entry(1, GuildAction.DISBAND, 0));
        finish(entry(2, GuildAction.ERASE, 0));

        give(ADA, -StoreLimits.BALANCE_MAX);
        debts.retryAll().join();

        assertEquals(List.of(5L, 0L), coins());
    }

    private void execute(final Runnable operation)
    {
        store.setRejected(Owners.ofGuild(GUILD), isRejected.test(++operations));
        operation.run();
    }

    private void give(final long owner, final long coins)
    {
        store.write(new Write(owner, 1, operations + 1, 0, 0, false, List.of(Change.add("coins", coins, "gift"))));
    }

    /** Repeats an entry as the reader of the feed does. @return the attempts that have failed. */
    private int finish(final FeedEntry entry)
    {
        int failures = 0;
        while (feed.apply(entry).isCompletedExceptionally())
        {
            assertTrue(++failures <= RepeatedWrites.REJECTIONS_MAX, "the feed is stalled");
        }
        return failures;
    }

    private List<Long> coins()
    {
        return LongStream.of(ADA, Owners.ofGuild(GUILD))
            .mapToObj((owner) -> store.peek(owner).balances().getOrDefault("coins", 0L)).toList();
    }

    private List<RefusalCode> replies()
    {
        return SentMessages.of(outbox).stream().map((it) ->
            new EndGuildTransferDecoder().wrapAndApplyHeader(it, 0, new MessageHeaderDecoder()).code()).toList();
    }

    private static FeedEntry entry(final long number, final GuildAction action, final long amount)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
        final int length = new GuildChangedEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .guildId(GUILD).actorId(ADA).accountId(ADA).amount(amount).action(action).text("coins").limit();
        return new FeedEntry(number, 1, new UnsafeBuffer(buffer, 0, length));
    }
}
