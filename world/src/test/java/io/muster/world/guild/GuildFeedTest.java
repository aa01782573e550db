package io.muster.world.guild;

import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildChangedEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.world.Owners;
import io.muster.world.feed.FeedEntry;
import io.muster.world.link.Outbox;
import io.muster.world.store.Change;
import io.muster.world.store.ListRange;
import io.muster.world.store.MemoryStore;
import io.muster.world.store.Write;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class GuildFeedTest
{
    private static final long ADA = 7;
    private static final long GUILD = 9;

    private final MemoryStore store = new MemoryStore(() -> 1);
    private final GuildFeed feed = new GuildFeed(store, new Outbox(() -> {}));

    @Test
    void shouldNeitherDoubleNorLoseCoinsIfTheFeedIsRepeated()
    {
        store.write(new Write(ADA, 1, 1, 0, 0, false, List.of(Change.add("coins", 100, "gift"))));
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

    private static FeedEntry entry(final long number, final GuildAction action, final long amount)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
        final int length = new GuildChangedEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .guildId(GUILD).actorId(ADA).accountId(ADA).amount(amount).action(action).text("coins").limit();
        return new FeedEntry(number, 1, new UnsafeBuffer(buffer, 0, length));
    }
}
