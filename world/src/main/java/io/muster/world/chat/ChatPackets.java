package io.muster.world.chat;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ChatEntryKind;
import io.muster.codecs.ChatKind;
import io.muster.codecs.ChatStoredEncoder;
import io.muster.codecs.CheckChatDecoder;
import io.muster.codecs.CountChatDecoder;
import io.muster.codecs.FetchChatDecoder;
import io.muster.codecs.PostChatDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SentChatTextEncoder;
import io.muster.codecs.StoreChatMarkDecoder;
import io.muster.codecs.WatchChatsDecoder;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.ChatChannels;
import io.muster.world.friend.FriendLists;
import io.muster.world.friend.FriendRefusal;
import io.muster.world.link.Caller;
import io.muster.world.link.CheckedText;
import io.muster.world.link.Outbox;
import io.muster.world.link.ReadRefusal;
import io.muster.world.profile.Profiles;
import io.muster.world.store.ListRange;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/** Handles the packets of session nodes, which have checked the player's access. Owned by the agent's thread. */
public final class ChatPackets
{
    private static final int CHARACTERS_MAX = 200;
    private static final int PAGE_MESSAGES_MAX = 50;
    /** Checks that read the store at a time. Session nodes repeat the others, so checks never crowd out saves. */
    private static final int CHECKS_MAX = 256;
    /** Earlier attempts of a send get no reply while the store is away, so a short outage refuses nothing. */
    private static final int SILENT_ATTEMPTS = 2;
    private static final long EXPIRY_NS = TimeUnit.SECONDS.toNanos(10);
    private static final Pattern CHARACTER = Pattern.compile("\\X");
    private static final Pattern FORBIDDEN = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

    private final Semaphore checks = new Semaphore(CHECKS_MAX);
    private final Chat chat;
    private final Outbox outbox;
    private final FriendLists friends;
    private final PrivateMessages privateMessages;
    private final PlayerRates rates;
    private final BiFunction<Long, String, CompletableFuture<CheckedText>> textCheck;

    private volatile long nowNs;
    private long expiredNs;

    /** @param textCheck gets the account of a sender and its text. Its future never fails. */
    public ChatPackets(
        final Chat chat,
        final Outbox outbox,
        final FriendLists friends,
        final Profiles profiles,
        final BiFunction<Long, String, CompletableFuture<CheckedText>> textCheck)
    {
        this.textCheck = textCheck;
        this.chat = chat;
        this.outbox = outbox;
        this.friends = friends;
        rates = new PlayerRates(outbox);
        privateMessages = new PrivateMessages(chat, friends, profiles);
    }

    /** Takes the time of this duty cycle, and forgets what has expired. */
    public void onTime(final long cycleNs)
    {
        nowNs = cycleNs;
        if (Math.abs(nowNs - expiredNs) > EXPIRY_NS)
        {
            expiredNs = nowNs;
            chat.watchers.expire(nowNs);
            privateMessages.expire(nowNs);
            rates.expire(nowNs);
        }
    }

    public void on(final PostChatDecoder packet)
    {
        final Caller caller = callerOf(packet.nodeId(), packet.connectionId(), packet.callId());
        final long channelId = packet.channelId();
        final boolean isPrivate = ChatChannels.kindOf(channelId) == ChatKind.INBOX;
        final boolean isSilent = packet.attempt() < SILENT_ATTEMPTS;
        // The id leaves the user out, because a visitor may have a new user at its next attempt. Negative ids
        // belong to removals.
        final long id = TextHash.mix(TextHash.mix(packet.accountId()) + packet.messageId()) >>> 1;
        final byte[] bytes = new byte[packet.textLength()];
        packet.getText(bytes, 0, bytes.length);
        final ChatEntry entry = new ChatEntry(ChatEntryKind.TEXT, packet.accountId(), packet.userId(),
            isPrivate ? ChatChannels.keyOf(channelId) : 0, new String(bytes, StandardCharsets.UTF_8));
        final RefusalCode refusal = check(entry.text(), bytes);
        if (refusal != RefusalCode.NONE)
        {
            outbox.refuse(caller, refusal);
            return;
        }

        if (!rates.admit(caller, packet, nowNs))
        {
            return;
        }

        textCheck.apply(entry.accountId(), entry.text()).thenAccept((checked) ->
        {
            final byte[] changed = checked.text().getBytes(StandardCharsets.UTF_8);
            final RefusalCode code = checked.code() != RefusalCode.NONE ? checked.code() :
                changed.length > SentChatTextEncoder.lengthMaxValue() ? RefusalCode.CHAT_TEXT_TOO_LONG :
                check(checked.text(), changed);
            if (code == RefusalCode.NONE)
            {
                post(caller, channelId, id, entry.with(checked.text()), isSilent);
            }
            else if (!isSilent || code != RefusalCode.STORE_AWAY)
            {
                outbox.refuse(caller, code, code == checked.code() ? checked.text() : "");
            }
        });
    }

    private void post(
        final Caller caller, final long channelId, final long id, final ChatEntry entry, final boolean isSilent)
    {
        (ChatChannels.kindOf(channelId) == ChatKind.INBOX ?
            privateMessages.send(id, entry, nowNs) : chat.post(channelId, id, entry))
            .whenComplete((message, error) ->
            {
                if (error == null)
                {
                    confirm(caller, message.number());
                }
                else if (!isSilent || codeOf(error) != RefusalCode.STORE_AWAY)
                {
                    outbox.refuse(caller, codeOf(error));
                }
            });
    }

    private static RefusalCode check(final String text, final byte[] bytes)
    {
        if (text.isBlank() || FORBIDDEN.matcher(text).find() ||
            !Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes))
        {
            return RefusalCode.CHAT_TEXT_MALFORMED;
        }
        return CHARACTER.matcher(text).results().count() > CHARACTERS_MAX ?
            RefusalCode.CHAT_TEXT_TOO_LONG : RefusalCode.NONE;
    }

    public void on(final CountChatDecoder packet)
    {
        rates.on(packet, nowNs);
    }

    public void on(final FetchChatDecoder packet)
    {
        final Caller caller = callerOf(packet.nodeId(), packet.connectionId(), packet.callId());
        final long channelId = packet.channelId();
        final ListRange range = new ListRange(packet.number(), packet.isAscending() == BooleanType.TRUE,
            Math.min(packet.messagesMax(), PAGE_MESSAGES_MAX));
        final CompletableFuture<Set<Long>> blocked =
            packet.accountId() == 0 || range.entriesMax() == 0 && !PageForReader.countsUnread(channelId, range) ?
            CompletableFuture.completedFuture(Set.of()) : friends.blockedBy(packet.accountId());
        refuseOnFailure(caller, blocked.thenCompose((ids) -> new PageForReader(chat, channelId, range, ids).read())
            .thenAccept((page) -> outbox.reply(caller, page.replyTo(caller.callId()))));
    }

    public void on(final StoreChatMarkDecoder packet)
    {
        final Caller caller = callerOf(packet.nodeId(), packet.connectionId(), packet.callId());
        refuseOnFailure(caller, chat.markRead(packet.channelId(), packet.number()).thenRun(() -> confirm(caller, 0)));
    }

    public void on(final WatchChatsDecoder packet)
    {
        final int nodeId = packet.nodeId();
        packet.channels().forEach((it) -> chat.watchers.watch(nodeId, it.channelId(), it.last(), nowNs));
    }

    public void on(final CheckChatDecoder packet)
    {
        final int nodeId = packet.nodeId();
        final long channelId = packet.channelId();
        if (checks.tryAcquire())
        {
            chat.page(channelId, ListRange.NONE).whenComplete((page, error) -> checks.release())
                .thenAccept((page) -> chat.watchers.sendLast(nodeId, channelId, page.last(), BooleanType.TRUE));
        }
    }

    private static Caller callerOf(final int nodeId, final long connectionId, final long callId)
    {
        return new Caller(nodeId, connectionId, callId, 0, 0, 0, 0);
    }

    private void confirm(final Caller caller, final long number)
    {
        outbox.reply(caller, (buffer, header) -> new ChatStoredEncoder().wrapAndApplyHeader(buffer, 0, header)
            .callId(caller.callId()).number(number).limit());
    }

    private void refuseOnFailure(final Caller caller, final CompletableFuture<Void> call)
    {
        call.exceptionally((error) ->
        {
            outbox.refuse(caller, codeOf(error));
            return null;
        });
    }

    private static RefusalCode codeOf(final Throwable error)
    {
        return ReadRefusal.codeOf(error, FriendRefusal.codeOf(error));
    }
}
