package io.muster.world.chat;

import io.muster.world.store.ListEntry;

/** An entry of a channel with its place. */
public record StoredMessage(long number, long timeMs, ChatEntry entry)
{
    static StoredMessage of(final ListEntry stored)
    {
        return new StoredMessage(stored.number(), stored.timeMs(), ChatEntry.of(stored.contents()));
    }
}
