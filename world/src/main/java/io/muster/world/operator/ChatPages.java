package io.muster.world.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.ChatEntryKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.ChatChannels;
import io.muster.node.error.ErrorCode;
import io.muster.world.chat.Chat;
import io.muster.world.chat.ChatEntry;
import io.muster.world.chat.RemovedMessages;
import io.muster.world.chat.StoredMessage;
import io.muster.world.link.ReadRefusal;
import io.muster.world.store.ListRange;
import io.muster.world.stream.EventPublisher;
import io.muster.world.stream.EventType;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The commands with which a moderator reads a channel and deletes a message. */
public final class ChatPages
{
    private static final int DEFAULT_LIMIT = 100;

    private final Chat chat;
    private final RemovedMessages removed;
    private final EventPublisher events;

    public ChatPages(final Chat chat, final RemovedMessages removed, final EventPublisher events)
    {
        this.chat = chat;
        this.removed = removed;
        this.events = events;
    }

    public void addTo(final OperatorPages pages)
    {
        pages.add("/chat/history", this::history);
        pages.add("/chat/remove", this::remove);
    }

    private ObjectNode history(final JsonNode arguments)
    {
        final String after = arguments.path("after").asText("");
        if (!after.matches("[0-9]{0,18}"))
        {
            throw ErrorCode.OPTION_INVALID.exception("after is the number of a message");
        }
        final int limit = Math.max(1, Math.min(arguments.path("limit").asInt(DEFAULT_LIMIT), ListRange.ENTRIES_MAX));
        final List<StoredMessage> messages =
            await(chat.history(channelOf(arguments), after.isEmpty() ? Long.MAX_VALUE : Long.parseLong(after), limit));

        final ObjectNode page = JsonNodeFactory.instance.objectNode();
        final ArrayNode items = page.putArray("items");
        messages.stream().filter(StoredMessage::isMessage).forEach((message) -> items.add(message.toJson()));
        if (messages.size() == limit && messages.get(limit - 1).number() > 1)
        {
            page.put("next", Long.toString(messages.get(limit - 1).number()));
        }
        return page;
    }

    private ObjectNode remove(final JsonNode arguments)
    {
        final long channelId = channelOf(arguments);
        final String channel = ChatChannels.text(channelId);
        final long number = arguments.path("number").asLong();
        final StoredMessage message = await(chat.remove(channelId, number));
        final ChatEntry was = message.entry();
        removed.add(System.currentTimeMillis(), channelId, message);
        if (was.kind() == ChatEntryKind.TEXT)
        {
            events.emit(EventType.MESSAGE_REMOVED, "channel/" + channel, channel, number, was.accountId());
        }
        return JsonNodeFactory.instance.objectNode().put("channel", channel).put("number", number)
            .put("outcome", "removed");
    }

    private static long channelOf(final JsonNode arguments)
    {
        try
        {
            return ChatChannels.parse(arguments.path("channel").asText());
        }
        catch (final IllegalArgumentException ex)
        {
            throw ErrorCode.OPTION_INVALID.exception(ex.getMessage(), ex);
        }
    }

    private static <T> T await(final CompletableFuture<T> result)
    {
        final RefusalCode code = OperatorPages.await(result.handle((value, error) ->
            error == null ? RefusalCode.NONE : ReadRefusal.codeOf(error, RefusalCode.STORE_AWAY)));
        return switch (code)
        {
            case NONE -> result.join();
            case CHAT_MESSAGE_UNKNOWN, DOCUMENT_UNKNOWN, OWNER_DELETED ->
                throw ErrorCode.MESSAGE_NOT_FOUND.exception(code == RefusalCode.OWNER_DELETED ?
                "the account or the guild of the channel was deleted" : "the channel has no message with this number");
            default -> throw OperatorPages.errorOf(code);
        };
    }
}
