package io.muster.world.chat;

import io.muster.codecs.ChatKind;
import io.muster.codecs.FriendRelation;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.ChatChannels;
import io.muster.node.limit.RateLimit;
import io.muster.world.friend.FriendLists;
import io.muster.world.profile.Profiles;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Stores a private message in the recipient's inbox, and among the sent messages of its sender. */
final class PrivateMessages
{
    /** Accounts whose rates this node keeps at a time. A further sender is refused with CHAT_STRANGERS_TOO_MANY. */
    static final int SENDERS_MAX = 10_000;

    /** Messages a minute that one account may send to accounts that are not its friends. */
    private static final RateLimit STRANGERS = RateLimit.perMinute(20);

    private final Map<Long, StrangerRate> rates = new HashMap<>();
    private final Chat chat;
    private final FriendLists friends;
    private final Profiles profiles;

    /** @param fullNs the time at which the sender's bucket is full again. */
    private record StrangerRate(long fullNs, long lastId, long lastRecipient)
    {
    }

    PrivateMessages(final Chat chat, final FriendLists friends, final Profiles profiles)
    {
        this.chat = chat;
        this.friends = friends;
        this.profiles = profiles;
    }

    /** Returns the sender's copy. So the reply is the same whether or not the recipient has blocked the sender. */
    CompletableFuture<StoredMessage> send(final long id, final ChatEntry entry, final long nowNs)
    {
        final long recipient = entry.subject();
        // A deleted recipient is refused as such, also if its block is still stored.
        return friends.blockedBy(entry.accountId()).thenCombine(friends.relationsOf(recipient), (blocked, relations) ->
        {
            Chat.require(blocked.contains(recipient) ? RefusalCode.FRIEND_BLOCKED : RefusalCode.NONE);
            return relations;
        }).thenCompose((relations) ->
        {
            final FriendRelation relation = relations.get(entry.accountId());
            return admit(id, entry, relation == FriendRelation.FRIEND, nowNs)
                .thenCompose((ignored) -> post(id, entry, relation == FriendRelation.BLOCKED));
        });
    }

    /** Writes both copies side by side. If one fails, the SDK repeats the call, and its id keeps the other single. */
    private CompletableFuture<StoredMessage> post(final long id, final ChatEntry entry, final boolean isBlocked)
    {
        final CompletableFuture<StoredMessage> received = isBlocked ? CompletableFuture.completedFuture(null) :
            chat.post(ChatChannels.of(ChatKind.INBOX, entry.subject()), id, entry);
        return received.thenCombine(
            chat.post(ChatChannels.of(ChatKind.SENT, entry.accountId()), id, entry), (ignored, sent) -> sent);
    }

    private CompletableFuture<Void> admit(
        final long id, final ChatEntry entry, final boolean isFriend, final long nowNs)
    {
        if (isFriend)
        {
            return CompletableFuture.completedFuture(null);
        }
        Chat.require(takeToken(id, entry, nowNs) ? RefusalCode.NONE : RefusalCode.CHAT_STRANGERS_TOO_MANY);
        return profiles.byIds(List.of(entry.subject()))
            .thenAccept((found) -> Chat.require(found.isEmpty() ? RefusalCode.ACCOUNT_UNKNOWN : RefusalCode.NONE));
    }

    private synchronized boolean takeToken(final long id, final ChatEntry entry, final long nowNs)
    {
        final StrangerRate rate = rates.get(entry.accountId());
        if (rate != null && rate.lastId == id && rate.lastRecipient == entry.subject())
        {
            return true;
        }
        final long fullNs = rate == null ? nowNs : rate.fullNs;
        if (!STRANGERS.admits(fullNs, nowNs) || rate == null && rates.size() == SENDERS_MAX)
        {
            return false;
        }
        rates.put(entry.accountId(), new StrangerRate(STRANGERS.take(fullNs, nowNs), id, entry.subject()));
        return true;
    }

    synchronized void expire(final long nowNs)
    {
        rates.values().removeIf((rate) -> nowNs - rate.fullNs > 0);
    }
}
