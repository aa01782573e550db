package io.muster.world.guild;

import io.muster.codecs.BooleanType;
import io.muster.codecs.EndGuildTransferEncoder;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildChangedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.Owners;
import io.muster.world.asset.Assets;
import io.muster.world.debt.Debts;
import io.muster.world.feed.FeedEntry;
import io.muster.world.feed.FeedLane;
import io.muster.world.guild.Transfers.Transfer;
import io.muster.world.link.Outbox;
import io.muster.world.link.ReadRefusal;
import io.muster.world.store.ListKey;
import io.muster.world.store.NewEntry;
import io.muster.world.store.Retention;
import io.muster.world.store.SeatGuard;
import io.muster.world.store.Store;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Applies the changes of guilds from the master's feed. An entry may be repeated, also on two nodes at once. */
public final class GuildFeed
{
    static final Retention AUDIT_RETENTION = new Retention(1_000, TimeUnit.DAYS.toMillis(90));

    /** The time for which a deposit waits for the last writes of a game that its player has left. */
    private static final long RELEASE_WAIT_MS = 3_000;

    private final Store store;
    private final Outbox outbox;
    private final Transfers transfers;
    private final Refunds refunds;

    public GuildFeed(final Store store, final Outbox outbox, final Debts debts, final Consumer<String> warnings)
    {
        this.store = store;
        this.outbox = outbox;
        transfers = new Transfers(store, debts, warnings);
        refunds = new Refunds(store, transfers, new Assets(outbox));
    }

    static ListKey auditOf(final long guildId)
    {
        return new ListKey(Owners.ofGuild(guildId), "audit");
    }

    /** Returns the lane of a GuildChanged. The end of a guild waits for all its transfers. */
    public static FeedLane laneOf(final GuildChangedDecoder change)
    {
        final GuildAction action = change.action();
        return new FeedLane(Owners.ofGuild(change.guildId()),
            action == GuildAction.DEPOSIT || action == GuildAction.WITHDRAW ? change.accountId() : 0,
            action == GuildAction.DISBAND || action == GuildAction.ERASE);
    }

    /** Applies a GuildChanged. The future fails if the entry must be repeated. */
    public CompletableFuture<?> apply(final FeedEntry entry)
    {
        final GuildChangedDecoder change =
            new GuildChangedDecoder().wrapAndApplyHeader(entry.message(), 0, new MessageHeaderDecoder());
        final long guildId = change.guildId();
        return switch (change.action())
        {
            case DEPOSIT, WITHDRAW -> transfer(entry, change);
            case DISBAND -> end(change).thenCompose((ignored) -> audit(guildId, entry));
            case ERASE -> store.erase(Owners.ofGuild(guildId));
            default -> audit(guildId, entry);
        };
    }

    /** An entry that the database rejects is left out of the trail. The store logs the rejection. */
    private CompletableFuture<Void> audit(final long guildId, final FeedEntry entry)
    {
        final byte[] contents = new byte[entry.message().capacity()];
        entry.message().getBytes(0, contents);
        return store.append(auditOf(guildId), AUDIT_RETENTION, List.of(new NewEntry(entry.number(), contents)))
            .thenAccept((outcome) -> failOn(RefusalCode.STORE_AWAY, outcome.code()));
    }

    /** An entry that the master has made below level 8 may lack {@code isStrict}, and keeps its outcome. */
    private CompletableFuture<Void> transfer(final FeedEntry entry, final GuildChangedDecoder change)
    {
        final long guildId = change.guildId();
        final long accountId = change.accountId();
        final long revision = change.revision();
        final long guild = Owners.ofGuild(guildId);
        final boolean isDeposit = change.action() == GuildAction.DEPOSIT;
        final Transfer transfer = new Transfer(entry.number(), isDeposit ? accountId : guild,
            isDeposit ? guild : accountId, change.text(), change.amount(),
            (isDeposit ? "deposit, guild " : "withdrawal, guild ") + guildId,
            change.isStrict() != BooleanType.TRUE ? null :
            new SeatGuard(entry.number(), change.isSeated() == BooleanType.TRUE, entry.timeMs() + RELEASE_WAIT_MS));
        return transfers.move(transfer)
            .thenCompose((code) -> code == RefusalCode.NONE ?
            audit(guildId, entry).thenApply((ignored) -> code) : CompletableFuture.completedFuture(code))
            .thenAccept((code) -> outbox.command((buffer, header) ->
                new EndGuildTransferEncoder().wrapAndApplyHeader(buffer, 0, header)
                .guildId(guildId).revision(revision).accountId(accountId).code(code).limit()));
    }

    private CompletableFuture<Void> end(final GuildChangedDecoder change)
    {
        final long guildId = change.guildId();
        final long leaderId = change.accountId();
        return change.isStrict() != BooleanType.TRUE ? payOut(guildId, leaderId) :
            refunds.returnBound(guildId).thenCompose((ignored) -> payOut(guildId, leaderId));
    }

    /** Gives the remaining assets of a guild that has ended to its last leader. */
    private CompletableFuture<Void> payOut(final long guildId, final long leaderId)
    {
        final long guild = Owners.ofGuild(guildId);
        return store.read(guild, 0, Set.of()).thenCompose((state) ->
        {
            failOn(RefusalCode.STORE_AWAY, state.code());
            failOn(RefusalCode.STORE_REJECTED, state.code());
            CompletableFuture<?> paid = CompletableFuture.completedFuture(null);
            for (final Map.Entry<String, Long> balance : new TreeMap<>(state.balances()).entrySet())
            {
                final Transfer transfer = new Transfer(TextHash.of(guildId + " " + balance.getKey()), guild, leaderId,
                    balance.getKey(), balance.getValue(), "end of guild " + guildId);
                paid = paid.thenCompose((ignored) -> transfers.payOut(transfer));
            }
            return CompletableFuture.allOf(paid);
        });
    }

    static void failOn(final RefusalCode failure, final RefusalCode code)
    {
        if (code == failure)
        {
            throw new ReadRefusal(RefusalCode.STORE_AWAY);
        }
    }
}
