package io.muster.world.guild;

import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildChangedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.Writers;
import io.muster.world.asset.Assets;
import io.muster.world.guild.Transfers.Transfer;
import io.muster.world.store.Change;
import io.muster.world.store.ListEntry;
import io.muster.world.store.ListRange;
import io.muster.world.store.Store;
import io.muster.world.store.Write;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Returns the <i>bound</i> assets of a guild that has ended, those that are not tradable, to their depositors. They
 * have come in while they could still move, and the last leader would get them from other players otherwise.
 * <p>
 * The amounts follow from the audit trail alone and not from the balances, so a repeat makes the same transfers.
 * A deposit that is older than the trail has no known depositor, and stays for the last leader.
 */
record Refunds(Store store, Transfers transfers, Assets assets)
{
    /** The future fails if the call must be repeated. */
    CompletableFuture<Void> returnBound(final long guildId)
    {
        return addDeposits(guildId, 0, new TreeMap<>()).thenCompose((deposits) ->
        {
            CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
            for (final String asset : deposits.keySet())
            {
                done = done.thenCompose((ignored) -> isBound(guildId, asset))
                    .thenCompose((isBound) -> refund(guildId, asset, isBound ? deposits.get(asset) : Map.of()));
            }
            return done;
        });
    }

    /** Adds up the deposits less the withdrawals, by asset and account. */
    private CompletableFuture<Map<String, Map<Long, Long>>> addDeposits(
        final long guildId, final long afterNumber, final Map<String, Map<Long, Long>> sums)
    {
        final ListRange range = ListRange.after(afterNumber, ListRange.ENTRIES_MAX);
        return store.page(GuildFeed.auditOf(guildId), range).thenCompose((page) ->
        {
            GuildFeed.failOn(RefusalCode.STORE_AWAY, page.code());
            for (final ListEntry entry : page.entries())
            {
                final GuildChangedDecoder change = new GuildChangedDecoder()
                    .wrapAndApplyHeader(new UnsafeBuffer(entry.contents()), 0, new MessageHeaderDecoder());
                if (change.action() == GuildAction.DEPOSIT || change.action() == GuildAction.WITHDRAW)
                {
                    sums.computeIfAbsent(change.text(), (asset) -> new LinkedHashMap<>()).merge(change.accountId(),
                        change.action() == GuildAction.DEPOSIT ? change.amount() : -change.amount(), Long::sum);
                }
            }
            return page.entries().isEmpty() ? CompletableFuture.completedFuture(sums) :
                addDeposits(guildId, page.entries().get(page.entries().size() - 1).number(), sums);
        });
    }

    /**
     * An operator may change the asset between two attempts, and then both the leader and the depositors could be paid.
     * So the first attempt stores its decision as a write that changes nothing. The other decision then diverges.
     */
    private CompletableFuture<Boolean> isBound(final long guildId, final String asset)
    {
        final long writer = Writers.ofWorld(TextHash.of("bound " + asset));
        return assets.isTradable(asset).thenCompose((isTradable) -> store
            .write(new Write(Owners.ofGuild(guildId), writer, 1, 0, 0, false,
            isTradable ? List.of() : List.of(Change.add(asset, 0, ""))))
            .thenApply((outcome) ->
            {
                GuildFeed.failOn(RefusalCode.STORE_AWAY, outcome.code());
                return outcome.code() == RefusalCode.WRITE_DIVERGED ? isTradable : !isTradable;
            }));
    }

    /** If members have withdrawn the deposits of others, the earliest depositors get what is left. */
    private CompletableFuture<Void> refund(final long guildId, final String asset, final Map<Long, Long> deposits)
    {
        CompletableFuture<?> done = CompletableFuture.completedFuture(null);
        long left = deposits.values().stream().mapToLong(Long::longValue).sum();
        for (final Map.Entry<Long, Long> deposit : deposits.entrySet())
        {
            final long amount = Math.min(left, deposit.getValue());
            if (amount > 0)
            {
                left -= amount;
                final long id = TextHash.of("refund " + guildId + " " + deposit.getKey() + " " + asset);
                done = done.thenCompose((ignored) -> transfers.giveBack(new Transfer(
                    id, Owners.ofGuild(guildId), deposit.getKey(), asset, amount, "end of guild " + guildId)));
            }
        }
        return CompletableFuture.allOf(done);
    }
}
