package io.muster.world.friend;

import io.muster.codecs.ChangeFriendDecoder;
import io.muster.codecs.FriendAction;
import io.muster.codecs.FriendRelation;
import io.muster.codecs.FriendsLoadedEncoder;
import io.muster.codecs.LoadFriendsDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.FriendLimits;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.link.Caller;
import io.muster.world.link.Outbox;
import io.muster.world.profile.Profiles;
import io.muster.world.store.Store;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Handles the messages about friends. A change is answered by the player's session node, after the master has told both
 * accounts. So if any step is lost, the player repeats the call, and that repeats the notices too.
 */
public final class FriendCalls
{
    /** After these failures the change may be stored, or may succeed when the player repeats it. */
    private static final Set<RefusalCode> UNANSWERED =
        Set.of(RefusalCode.STORE_AWAY, RefusalCode.STORE_REJECTED, RefusalCode.VERSION_CONFLICT);

    /** Below the time after which a session node repeats a load. */
    private static final long ACCOUNTS_WAIT_MS = 500;

    /** The room for new blocks that a load makes by removing blocks of deleted accounts from the store. */
    private static final int UNBLOCKED_MAX = 16;

    private final FriendLists lists;
    private final FriendChanges changes;
    private final Profiles profiles;
    private final Outbox outbox;

    public FriendCalls(final Store store, final Profiles profiles, final Outbox outbox)
    {
        lists = new FriendLists(store);
        changes = new FriendChanges(store, outbox);
        this.profiles = profiles;
        this.outbox = outbox;
    }

    public void on(final Caller caller, final ChangeFriendDecoder call)
    {
        final FriendChange change =
            new FriendChange(caller.accountId(), call.accountId(), call.action(), call.writer(), call.number());
        check(change).thenCompose((ignored) -> changes.apply(change)).whenComplete((ignored, failure) ->
        {
            if (failure == null)
            {
                changes.report(caller.accountId(), caller.connectionId(), caller.callId());
            }
            else if (!UNANSWERED.contains(FriendRefusal.codeOf(failure)))
            {
                outbox.refuse(caller, FriendRefusal.codeOf(failure));
            }
        });
    }

    /** The store accepts any owner, so the database of accounts must confirm the id of a new relation. */
    private CompletableFuture<Void> check(final FriendChange change)
    {
        final long otherId = change.otherId();
        final RefusalCode code = change.accountId() == 0 ? RefusalCode.ACCOUNT_REQUIRED :
            otherId == change.accountId() ? RefusalCode.FRIEND_IS_SELF :
            otherId <= 0 ? RefusalCode.ACCOUNT_UNKNOWN : RefusalCode.NONE;
        if (code != RefusalCode.NONE)
        {
            return CompletableFuture.failedFuture(new FriendRefusal(code));
        }
        return !change.addsRelation() ? CompletableFuture.completedFuture(null) : profiles.byIds(List.of(otherId))
            .thenAccept((found) -> FriendRefusal.require(!found.isEmpty(), RefusalCode.ACCOUNT_UNKNOWN));
    }

    public void on(final LoadFriendsDecoder packet)
    {
        final int nodeId = packet.nodeId();
        final long connectionId = packet.connectionId();
        final long loadId = packet.loadId();
        final long callId = packet.callId();
        load(packet.accountId()).whenComplete((document, failure) -> outbox.send(nodeId, (buffer, header) ->
        {
            final Map<Long, FriendRelation> relations = failure == null ? document.listed() : Map.of();
            final FriendsLoadedEncoder reply = new FriendsLoadedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .connectionId(connectionId).loadId(loadId).callId(callId)
                .version(failure == null ? document.version : StoreLimits.ABSENT)
                .code(failure == null ? RefusalCode.NONE : FriendRefusal.codeOf(failure));
            final FriendsLoadedEncoder.RelationsEncoder entries = reply.relationsCount(relations.size());
            relations.forEach((id, relation) -> entries.next().accountId(id).relation(relation));
            return reply.limit();
        }));
    }

    /**
     * No document lists the blockers of an account, so a deletion cannot end their blocks. The blocker's next load
     * leaves them out. They stay in the store while it has room, since they still hide old messages and notices. The
     * blocks must also load without the database of accounts.
     */
    private CompletableFuture<FriendDocument> load(final long accountId)
    {
        return lists.resolve(accountId).thenCompose((document) -> profiles.missingAmong(List.copyOf(document.blocked))
            .exceptionally((away) -> List.of()).completeOnTimeout(List.of(), ACCOUNTS_WAIT_MS, TimeUnit.MILLISECONDS)
            .thenApply((missing) ->
            {
                final int excess = document.blocked.size() + UNBLOCKED_MAX - FriendLimits.BLOCKS_MAX;
                missing.forEach(document.blocked::remove);
                missing.stream().limit(Math.max(0, excess))
                    .forEach((id) -> changes.apply(new FriendChange(accountId, id, FriendAction.UNBLOCK, 0, 0)));
                return document;
            }));
    }
}
