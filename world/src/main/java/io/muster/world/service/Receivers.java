package io.muster.world.service;

import io.muster.codecs.EffectKind;
import io.muster.codecs.RefusalCode;
import io.muster.world.link.ReadRefusal;
import io.muster.world.profile.Profiles;
import io.muster.world.store.Store;

import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the other accounts of a call beforehand, so that its caller gets a code. Later trouble parks a credit. */
record Receivers(Store store, Profiles profiles)
{
    /** Returns the accounts among the receivers that exist. The future fails with the refusal of the call. */
    CompletableFuture<Set<Long>> check(final Run run)
    {
        final Set<Long> ids = run.effects().stream().map(Run.Effect::account).filter((it) -> it != 0)
            .collect(Collectors.toCollection(TreeSet::new));
        return ids.isEmpty() ? Futures.of(ids) : profiles.byIds(ids).exceptionally((away) ->
        {
            throw new ReadRefusal(RefusalCode.STORE_AWAY);
        }).thenCompose((found) ->
        {
            Stream.of(EffectKind.TRANSFER, EffectKind.OFFER, EffectKind.ACCEPT).flatMap((it) -> run.all(it).stream())
                .map((it) -> found.get(it.account())).forEach((it) -> Futures.require(
                it == null ? RefusalCode.RECEIVER_UNKNOWN : it.isBanned() ? RefusalCode.RECEIVER_BANNED :
                    RefusalCode.NONE));
            return Futures.all(transfersOf(run).entrySet(), (it) -> requireRoom(it.getKey(), it.getValue()))
                .thenApply((ignored) -> found.keySet());
        });
    }

    /** Returns the amounts by receiver and asset. */
    static Map<Long, SortedMap<String, Long>> transfersOf(final Run run)
    {
        final Map<Long, SortedMap<String, Long>> all = new TreeMap<>();
        run.all(EffectKind.TRANSFER).forEach((it) ->
            all.computeIfAbsent(it.account(), (same) -> new TreeMap<>()).merge(it.name(), it.amount(), Long::sum));
        return all;
    }

    /** A receiver whose shard is away gets its assets later. */
    private CompletableFuture<Void> requireRoom(final long accountId, final Map<String, Long> amounts)
    {
        return store.read(accountId, 0, Set.of(), amounts.keySet()).thenAccept((state) ->
            Futures.require(state.code() == RefusalCode.OWNER_DELETED ? RefusalCode.RECEIVER_UNKNOWN :
            state.canTake(amounts) ? RefusalCode.NONE : RefusalCode.RECEIVER_FULL));
    }
}
