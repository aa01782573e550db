package io.muster.world.chat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.ChatEntryKind;
import io.muster.world.store.ListEntry;

/** An entry of a channel with its place. */
public record StoredMessage(long number, long timeMs, ChatEntry entry)
{
    public static StoredMessage of(final ListEntry stored)
    {
        return new StoredMessage(stored.number(), stored.timeMs(), ChatEntry.of(stored.contents()));
    }

    /** False for the notice of a removal. */
    public boolean isMessage()
    {
        return entry.kind() != ChatEntryKind.REMOVAL;
    }

    /** Returns a message as operators and exports show it. */
    public ObjectNode toJson()
    {
        return JsonNodeFactory.instance.objectNode().put("number", number).put("timeMs", timeMs)
            .put("accountId", entry.accountId()).put("userId", entry.userId()).put("recipientId", entry.subject())
            .put("isRemoved", entry.kind() == ChatEntryKind.REMOVED).put("text", entry.text());
    }
}
