package io.muster.world.service;

import io.muster.codecs.EffectKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.Owners;
import io.muster.world.friend.FriendLists;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the other accounts of a run before its commit. A player or a backend gets a code, and can choose another
 * account. A refused timer or hook would be used up, so it goes on without the accounts that it cannot reach. Later
 * trouble parks a credit.
 */
record Receivers(ServiceParts parts)
{
    private static final EffectKind[] ADDRESSED = {
        EffectKind.TRANSFER, EffectKind.OFFER, EffectKind.ACCEPT, EffectKind.SEND, EffectKind.NOTIFY, EffectKind.GIVE };

    /** The state of another account, as the owner of a run meets it. */
    enum Standing
    {
        OPEN(RefusalCode.NONE),
        BANNED(RefusalCode.RECEIVER_BANNED),
        MISSING(RefusalCode.RECEIVER_UNKNOWN),

        /** The account has blocked the owner. The code does not reveal that. */
        BLOCKING(RefusalCode.RECEIVER_FULL);

        private final RefusalCode refusal;

        Standing(final RefusalCode refusal)
        {
            this.refusal = refusal;
        }

        /** True if notices and sends arrive. Assets need {@link #OPEN}. */
        boolean takesMessages()
        {
            return this == OPEN || this == BANNED;
        }
    }

    /** Returns the standing of each account that an effect names. The future fails with the refusal of the call. */
    CompletableFuture<Map<Long, Standing>> check(final Request request, final Run run)
    {
        if (!run.has(ADDRESSED))
        {
            return Futures.of(Map.of());
        }
        final List<Run.Effect> addressed = Stream.of(ADDRESSED).flatMap((it) -> run.all(it).stream())
            .filter((it) -> it.kind() != EffectKind.GIVE || it.account() != 0).toList();
        final Set<Long> ids = addressed.stream().map(Run.Effect::account).filter((it) -> it != 0)
            .collect(Collectors.toCollection(TreeSet::new));
        final boolean hasCaller = Catalog.Method.isCallable(request.trigger());
        return standingsOf(request.owner(), ids).thenCompose((standings) ->
            Futures.each(addressed, (it) -> check(request, run, it, standings.get(it.account())))
                .thenCompose((ignored) -> !hasCaller ? Futures.DONE :
                    Futures.all(transfersOf(run).entrySet(), (it) -> requireRoom(it.getKey(), it.getValue())))
                .thenApply((ignored) -> standings));
    }

    /** The account 0 takes only sends, and so counts as missing. */
    private CompletableFuture<Map<Long, Standing>> standingsOf(final long owner, final Set<Long> ids)
    {
        final Map<Long, Standing> standings = new HashMap<>(Map.of(0L, Standing.MISSING));
        ids.forEach((id) -> standings.put(id, Standing.MISSING));
        return ids.isEmpty() ? Futures.of(standings) : Futures.orAway(parts.people.profilesOf(ids))
            .thenCompose((found) -> Futures.all(found.values(), (it) -> hasBlocked(it.accountId(), owner)
                .thenAccept((isBlocking) -> standings.put(it.accountId(),
                    isBlocking ? Standing.BLOCKING : it.isBanned() ? Standing.BANNED : Standing.OPEN))))
            .thenApply((ignored) -> standings);
    }

    private CompletableFuture<Void> check(
        final Request request, final Run run, final Run.Effect effect, final Standing standing)
    {
        if (effect.kind() == EffectKind.SEND || effect.kind() == EffectKind.NOTIFY)
        {
            final boolean isLost =
                effect.account() != 0 && !standing.takesMessages() && Parcels.isParcel(request, run, effect);
            Futures.require(isLost ? standing.refusal : RefusalCode.NONE);
            return Futures.DONE;
        }
        final boolean isAccept = effect.kind() == EffectKind.ACCEPT;
        if (!isAccept && !Catalog.Method.isCallable(request.trigger()))
        {
            return Futures.DONE;
        }
        Futures.require(isAccept && standing == Standing.BLOCKING ? RefusalCode.OFFER_UNKNOWN : standing.refusal);
        return effect.kind() == EffectKind.TRANSFER || effect.kind() == EffectKind.GIVE ? Futures.DONE :
            hasBlocked(request.owner(), effect.account())
            .thenAccept((isBlocked) -> Futures.require(isBlocked ? RefusalCode.FRIEND_BLOCKED : RefusalCode.NONE));
    }

    /** Returns the name of the standing of an account, or an empty text if the owner can give it assets. */
    CompletableFuture<String> obstacleTo(final long owner, final long accountId)
    {
        return standingsOf(owner, Set.of(accountId))
            .thenApply((standings) -> standings.get(accountId) == Standing.OPEN ? "" : standings.get(accountId).name());
    }

    /** True unless the trade of a game would pay a missing account, or a blocker from the account that it blocks. */
    CompletableFuture<Boolean> allowsTrade(final long owner, final Task trade)
    {
        return standingsOf(owner, Set.of(trade.account())).thenCombine(
            trade.terms().wanted().isEmpty() ? Futures.of(false) : hasBlocked(owner, trade.account()),
            (standings, isBlocked) -> standings.get(trade.account()).takesMessages() && !isBlocked);
    }

    private CompletableFuture<Boolean> hasBlocked(final long blocker, final long other)
    {
        return blocker == other || !Owners.isAccount(blocker) || !Owners.isAccount(other) ?
            Futures.of(false) : Futures.orAway(new FriendLists(parts.store).hasBlocked(blocker, other));
    }

    /** Returns the amounts by receiver and asset. */
    static Map<Long, SortedMap<String, Long>> transfersOf(final Run run)
    {
        final Map<Long, SortedMap<String, Long>> all = new TreeMap<>();
        run.all(EffectKind.TRANSFER).forEach((it) ->
            all.computeIfAbsent(it.account(), (same) -> new TreeMap<>()).merge(it.name(), it.amount(), Long::sum));
        return all;
    }

    /** A receiver whose shard fails at this point gets its assets later. */
    private CompletableFuture<Void> requireRoom(final long accountId, final Map<String, Long> amounts)
    {
        return parts.store.read(accountId, 0, Set.of(), amounts.keySet()).thenAccept((state) ->
            Futures.require(state.code() == RefusalCode.OWNER_DELETED ? RefusalCode.RECEIVER_UNKNOWN :
            state.canTake(amounts) ? RefusalCode.NONE : RefusalCode.RECEIVER_FULL));
    }
}
