package io.muster.client.friend;

import io.muster.client.account.AccountLogin;
import io.muster.client.call.CallRefusedException;
import io.muster.client.call.PendingCalls;
import io.muster.client.facet.Facet;
import io.muster.client.facet.FacetChannel;
import io.muster.codecs.FriendAction;
import io.muster.codecs.FriendsListedDecoder;
import io.muster.codecs.PresenceChangedDecoder;
import io.muster.codecs.PresenceState;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.player.Messages.ChangeFriend;
import io.muster.codecs.player.Messages.FriendsListed;
import io.muster.codecs.player.Messages.ListFriends;
import io.muster.codecs.player.Messages.SetStatus;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The facet of a player's friends. Applications use it as {@link PlayerFriends}. */
public final class FriendSession implements PlayerFriends, Facet
{
    private static final FriendListener NO_LISTENER = new FriendListener()
    {
    };

    private final Map<Long, Presence> presences = new HashMap<>();
    /** The reads that have their list, and wait for the presence of its friends. */
    private final List<CompletableFuture<FriendList>> reads = new ArrayList<>();
    private final FacetChannel channel;
    private final PendingCalls calls;
    private final AccountLogin login;
    private final long writer;

    private FriendListener listener = NO_LISTENER;
    /** Null until the first list of the account. */
    private FriendList list;
    private long ownId;
    private long lastNumber;

    /** @param writer a random number, which keeps the changes of this player apart from those of other clients. */
    public FriendSession(
        final FacetChannel channel, final PendingCalls calls, final AccountLogin login, final long writer)
    {
        this.channel = channel;
        this.calls = calls;
        this.login = login;
        this.writer = writer;
    }

    @Override
    public void listen(final FriendListener newListener)
    {
        listener = Objects.requireNonNull(newListener);
        list = null;
        if (channel.eventSeq() >= 0)
        {
            subscribe();
        }
    }

    @Override
    public CompletableFuture<FriendList> list()
    {
        return subscribe().thenCompose((listed) ->
        {
            final CompletableFuture<FriendList> read = new CompletableFuture<>();
            reads.add(read);
            completeReads();
            return read;
        });
    }

    private CompletableFuture<FriendsListed> subscribe()
    {
        return calls.start(new ListFriends());
    }

    @Override
    public Presence presenceOf(final long accountId)
    {
        return presences.getOrDefault(accountId, Presence.OFFLINE);
    }

    @Override
    public CompletableFuture<FriendList> request(final long accountId)
    {
        return change(FriendAction.REQUEST, accountId);
    }

    @Override
    public CompletableFuture<FriendList> accept(final long accountId)
    {
        return change(FriendAction.ACCEPT, accountId);
    }

    @Override
    public CompletableFuture<FriendList> decline(final long accountId)
    {
        return change(FriendAction.DECLINE, accountId);
    }

    @Override
    public CompletableFuture<FriendList> remove(final long accountId)
    {
        return change(FriendAction.REMOVE, accountId);
    }

    @Override
    public CompletableFuture<FriendList> block(final long accountId)
    {
        return change(FriendAction.BLOCK, accountId);
    }

    @Override
    public CompletableFuture<FriendList> unblock(final long accountId)
    {
        return change(FriendAction.UNBLOCK, accountId);
    }

    /** A visitor is refused here, because a write would wait for ever in a cluster without world nodes. */
    private CompletableFuture<FriendList> change(final FriendAction action, final long accountId)
    {
        if (channel.eventSeq() >= 0 && !login.hasProof())
        {
            return CompletableFuture.failedFuture(new CallRefusedException(RefusalCode.ACCOUNT_REQUIRED));
        }

        return calls.start(List.of(new ChangeFriend().accountId(accountId).action(action)), writer, ++lastNumber)
            .thenApply(FriendList::of);
    }

    @Override
    public long setStatus(final PresenceState status)
    {
        if (status != PresenceState.ONLINE && status != PresenceState.AWAY && status != PresenceState.INVISIBLE)
        {
            throw new IllegalArgumentException("a status is ONLINE, AWAY or INVISIBLE, not " + status);
        }
        return channel.request(new SetStatus().status(status));
    }

    /** Derives the notices from the difference of two lists, so a lost connection loses none. */
    public void on(final FriendsListedDecoder message)
    {
        final FriendList before = list;
        final FriendList after = FriendList.of(new FriendsListed(message));
        list = after;
        presences.keySet().removeIf((id) -> id != ownId && Collections.binarySearch(after.friends(), id) < 0);

        if (!after.equals(before))
        {
            channel.callback(() -> listener.onListChanged(after));
            notifyNew(after.incoming(), before == null ? List.of() : before.incoming(), listener::onRequest);
            notifyNew(after.friends(), before == null ? after.friends() : before.friends(), listener::onFriendAdded);
        }
        if (before == null)
        {
            Map.copyOf(presences).forEach((id, presence) -> channel.callback(() -> listener.onPresence(id, presence)));
        }
        completeReads();
    }

    private void notifyNew(final List<Long> ids, final List<Long> known, final Consumer<Long> notice)
    {
        ids.stream().filter((id) -> !known.contains(id)).forEach((id) -> channel.callback(() -> notice.accept(id)));
    }

    public void on(final PresenceChangedDecoder message)
    {
        final long accountId = message.accountId();
        final Presence presence = new Presence(message.state(), message.gameType(), message.instanceId());
        if (!presence.equals(presences.put(accountId, presence)))
        {
            channel.callback(() -> listener.onPresence(accountId, presence));
            completeReads();
        }
    }

    private void completeReads()
    {
        while (!reads.isEmpty() && list != null && presences.containsKey(ownId) &&
            presences.keySet().containsAll(list.friends()))
        {
            reads.remove(0).complete(list);
        }
    }

    @Override
    public void onWelcome(final long latestEventSeq)
    {
        if (ownId != login.id())
        {
            ownId = login.id();
            list = null;
            presences.clear();
        }
        if (ownId != 0 && (list != null || listener != NO_LISTENER))
        {
            subscribe();
        }
    }

    @Override
    public void onUserGone(final RefusalCode code)
    {
        final List<CompletableFuture<FriendList>> ended = List.copyOf(reads);
        reads.clear();
        ended.forEach((read) -> read.completeExceptionally(new CallRefusedException(code)));
    }
}
