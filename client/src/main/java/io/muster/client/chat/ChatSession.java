package io.muster.client.chat;

import io.muster.client.call.CallChannel;
import io.muster.client.call.CallRefusedException;
import io.muster.client.call.PendingCalls;
import io.muster.client.facet.Facet;
import io.muster.codecs.ChatAdvancedDecoder;
import io.muster.codecs.ChatEndedDecoder;
import io.muster.codecs.ChatKind;
import io.muster.codecs.ChatPostedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SentChatTextEncoder;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.player.Messages.ChatFollowed;
import io.muster.codecs.player.Messages.ChatRead;
import io.muster.codecs.player.Messages.ChatStored;
import io.muster.codecs.player.Messages.FollowChat;
import io.muster.codecs.player.Messages.MarkChatRead;
import io.muster.codecs.player.Messages.ReadChat;
import io.muster.codecs.player.Messages.SendChat;
import io.muster.codecs.player.Messages.UnfollowChat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import static io.muster.client.call.PendingCalls.refused;

/** The facet of a player's chat. Applications use it as {@link PlayerChat}. Allocates nothing while it is idle. */
public final class ChatSession implements PlayerChat, Facet
{
    /** Messages that wait for their turn. A further send fails with CALLS_TOO_MANY. */
    private static final int SENDS_MAX = 64;

    private final List<JoinedChannel> joined = new ArrayList<>();
    private final CallChannel connection;
    private final PendingCalls calls;
    private final CallQueue sends;
    private final CallQueue follows;

    private long lastMessageId;

    /** @param writer a random number, which keeps the messages of this player apart from those of other clients. */
    public ChatSession(final CallChannel connection, final PendingCalls calls, final long writer)
    {
        this.connection = connection;
        this.calls = calls;
        sends = new CallQueue(calls, SENDS_MAX);
        follows = new CallQueue(calls, PendingCalls.CALLS_MAX);
        lastMessageId = TextHash.mix(writer);
    }

    @Override
    public CompletableFuture<Long> join(final ChatChannel channel, final ChatListener listener)
    {
        Objects.requireNonNull(listener, "listener");
        if (channel.isNameTooLong())
        {
            return refused(RefusalCode.NAME_TOO_LONG);
        }
        JoinedChannel reader = readerOf(channel);
        if (reader == null)
        {
            reader = new JoinedChannel(this, channel, calls.newFuture());
            joined.add(reader);
        }
        reader.listener = listener;
        reader.poll(nowNs());
        return reader.joined;
    }

    @Override
    public void leave(final ChatChannel channel)
    {
        final JoinedChannel reader = readerOf(channel);
        if (reader != null)
        {
            remove(reader);
            reader.joined.cancel(false);
        }
    }

    private JoinedChannel readerOf(final ChatChannel channel)
    {
        return joined.stream().filter((it) -> it.channel.equals(channel)).findFirst().orElse(null);
    }

    void remove(final JoinedChannel reader)
    {
        reader.isEnded = true;
        joined.remove(reader);
        unfollowIfUnused(reader.channelId);
    }

    /** A reader whose id is not known yet may mean the same channel, so it follows again after this call. */
    void unfollowIfUnused(final long channelId)
    {
        if (channelId != 0 && readersOf(channelId).isEmpty())
        {
            follows.call(new UnfollowChat().channelId(channelId))
                .thenRun(() -> readersOf(channelId).forEach(JoinedChannel::onWelcome));
        }
    }

    @Override
    public CompletableFuture<Long> send(final ChatChannel channel, final String text)
    {
        return channel.kind() == ChatKind.INBOX ? refused(RefusalCode.CHAT_READ_ONLY) : post(channel, text);
    }

    @Override
    public CompletableFuture<Long> sendPrivate(final long accountId, final String text)
    {
        return post(new ChatChannel(ChatKind.INBOX, accountId, ""), text);
    }

    private CompletableFuture<Long> post(final ChatChannel channel, final String text)
    {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (channel.isNameTooLong() || bytes.length > SentChatTextEncoder.lengthMaxValue())
        {
            return refused(channel.isNameTooLong() ? RefusalCode.NAME_TOO_LONG : RefusalCode.CHAT_TEXT_TOO_LONG);
        }
        return sends.call(new SendChat().messageId(++lastMessageId).key(channel.id()).kind(channel.kind())
            .name(channel.name()).text(text)).thenApply(ChatStored::number);
    }

    @Override
    public CompletableFuture<ChatPage> history(final ChatChannel channel, final long before, final int messagesMax)
    {
        if (channel.isNameTooLong())
        {
            return refused(RefusalCode.NAME_TOO_LONG);
        }
        return read(channel, before, false, messagesMax).thenApply((page) ->
        {
            final List<ChatMessage> messages = ReceivedEntry.allOf(page).stream().filter(ReceivedEntry::isMessage)
                .map((entry) -> entry.toMessage(channel, page.channelId())).toList();
            return new ChatPage(messages, page.reached(), page.hasMore(), page.last(), page.seen(), page.unread());
        });
    }

    @Override
    public CompletableFuture<Void> markRead(final ChatChannel channel, final long number)
    {
        return calls.start(new MarkChatRead().number(number).kind(channel.kind())).thenApply((reply) -> null);
    }

    CompletableFuture<ChatFollowed> follow(final ChatChannel channel)
    {
        return follows.call(new FollowChat().key(channel.id()).kind(channel.kind()).name(channel.name()));
    }

    CompletableFuture<ChatRead> read(
        final ChatChannel channel, final long number, final boolean isAscending, final int messagesMax)
    {
        return calls.start(new ReadChat().key(channel.id()).number(number).kind(channel.kind()).name(channel.name())
            .isAscending(isAscending).messagesMax(Math.max(0, Math.min(messagesMax, Byte.MAX_VALUE))));
    }

    public void on(final ChatPostedDecoder message)
    {
        final ReceivedEntry entry = ReceivedEntry.of(message);
        readersOf(message.channelId()).forEach((reader) -> reader.onEntry(entry));
    }

    public void on(final ChatAdvancedDecoder message)
    {
        for (final JoinedChannel reader : readersOf(message.channelId()))
        {
            if (message.isHiddenRaw() == 0)
            {
                reader.onLast(message.number());
            }
            else
            {
                reader.onEntry(ReceivedEntry.hidden(message.number()));
            }
        }
    }

    public void on(final ChatEndedDecoder message)
    {
        readersOf(message.channelId()).forEach((reader) -> reader.end(new CallRefusedException(message.code())));
    }

    /** Returns a copy, since a listener may join and leave. Names that differ in case have one id. */
    private List<JoinedChannel> readersOf(final long channelId)
    {
        return joined.stream().filter((it) -> it.channelId == channelId).toList();
    }

    @Override
    public void onWelcome(final long latestEventSeq)
    {
        joined.forEach(JoinedChannel::onWelcome);
    }

    /** An account that only has a new user keeps its channels. */
    @Override
    public void onUserGone(final RefusalCode code)
    {
        if (!connection.isOpen())
        {
            List.copyOf(joined).forEach((reader) -> reader.end(new CallRefusedException(code)));
        }
    }

    @Override
    public void poll(final long nowNs)
    {
        for (int i = 0; i < joined.size(); i++)
        {
            joined.get(i).poll(nowNs);
        }
    }

    long nowNs()
    {
        return connection.nowNs();
    }

    void callback(final Runnable call)
    {
        try
        {
            call.run();
        }
        catch (final RuntimeException | Error failure)
        {
            connection.onCallbackFailed(failure);
        }
    }
}
