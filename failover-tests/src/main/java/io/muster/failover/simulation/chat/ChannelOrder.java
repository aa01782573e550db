package io.muster.failover.simulation.chat;

import io.muster.client.chat.ChatChannel;
import io.muster.client.chat.ChatMessage;
import io.muster.codecs.ChatEntryKind;
import io.muster.codecs.world.ChatChannels;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.world.chat.Chat;
import io.muster.world.chat.ChatEntry;
import io.muster.world.store.ListPage;
import io.muster.world.store.ListRange;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Each reader receives the stored messages of a channel in their order, and the store has each message once. */
final class ChannelOrder
{
    static final String NAME = "ChannelOrder";

    private final List<AcknowledgedSend> acknowledged = new ArrayList<>();
    private final StoreFeature store;
    private final boolean hasBlocks;

    private record AcknowledgedSend(ChatChannel channel, long number, String text)
    {
    }

    ChannelOrder(final StoreFeature store, final boolean hasBlocks)
    {
        this.store = store;
        this.hasBlocks = hasBlocks;
    }

    void onAcknowledged(final ChatChannel channel, final long number, final String text)
    {
        acknowledged.add(new AcknowledgedSend(channel, number, text));
    }

    void onDelivered(final SimulatedPlayer reader, final long previous, final ChatMessage message)
    {
        InvariantViolation.check(message.number() > previous, NAME,
            "player " + reader.index() + " receives " + message + " after number " + previous);
        InvariantViolation.check(nextFor(reader, message.channel(), previous) >= message.number(), NAME,
            "player " + reader.index() + " has missed a message between number " + previous + " and " + message);
        InvariantViolation.check(message.text().equals(entryAt(message.channel(), message.number()).text()), NAME,
            "the store has another text for " + message);
    }

    /** Returns the next number that a reader must receive, or the largest number. An account may be blocked. */
    long nextFor(final SimulatedPlayer reader, final ChatChannel channel, final long previous)
    {
        for (long number = previous + 1; number <= lastOf(channel); number++)
        {
            final ChatEntry entry = entryAt(channel, number);
            final boolean mayBeBlocked = hasBlocks && entry.accountId() != 0 && store.accountOf(reader) != 0;
            if (entry.kind() != ChatEntryKind.REMOVAL && !mayBeBlocked)
            {
                return number;
            }
        }
        return Long.MAX_VALUE;
    }

    void checkStore()
    {
        final Set<String> texts = new HashSet<>();
        for (final ChatChannel channel : ChatFacet.CHANNELS)
        {
            for (long number = 1; number <= lastOf(channel); number++)
            {
                final String text = entryAt(channel, number).text();
                InvariantViolation.check(text.isEmpty() || texts.add(text), NAME, "the store has twice: " + text);
            }
        }
        acknowledged.forEach((it) -> InvariantViolation.check(
            it.number <= lastOf(it.channel) && entryAt(it.channel, it.number).text().equals(it.text), NAME,
            "the store lacks " + it));
    }

    private long lastOf(final ChatChannel channel)
    {
        return page(channel, ListRange.NONE).last();
    }

    private ChatEntry entryAt(final ChatChannel channel, final long number)
    {
        return ChatEntry.of(page(channel, ListRange.after(number - 1, 1)).entries().get(0).contents());
    }

    private ListPage page(final ChatChannel channel, final ListRange range)
    {
        return store.rows().peekPage(Chat.listOf(ChatChannels.parse(channel.name())), range);
    }
}
