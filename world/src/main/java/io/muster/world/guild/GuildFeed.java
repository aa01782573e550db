package io.muster.world.guild;

import io.muster.codecs.EndGuildTransferEncoder;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildChangedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.Writers;
import io.muster.world.feed.FeedEntry;
import io.muster.world.link.Outbox;
import io.muster.world.link.ReadRefusal;
import io.muster.world.store.Change;
import io.muster.world.store.ListKey;
import io.muster.world.store.NewEntry;
import io.muster.world.store.Retention;
import io.muster.world.store.Store;
import io.muster.world.store.Write;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Applies the changes of guilds from the master's feed. An entry may be repeated after any step, also on two nodes at
 * once. So each transfer has a writer of its own, and the store gives each repeated step its first outcome.
 */
public record GuildFeed(Store store, Outbox outbox)
{
    static final Retention AUDIT_RETENTION = new Retention(1_000, TimeUnit.DAYS.toMillis(90));

    static ListKey auditOf(final long guildId)
    {
        return new ListKey(Owners.ofGuild(guildId), "audit");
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
            case DISBAND -> payOut(guildId, change.accountId()).thenCompose((ignored) -> audit(guildId, entry));
            case ERASE -> store.erase(Owners.ofGuild(guildId));
            default -> audit(guildId, entry);
        };
    }

    private CompletableFuture<Void> audit(final long guildId, final FeedEntry entry)
    {
        final byte[] contents = new byte[entry.message().capacity()];
        entry.message().getBytes(0, contents);
        return store.append(auditOf(guildId), AUDIT_RETENTION, List.of(new NewEntry(entry.number(), contents)))
            .thenAccept((outcome) -> settled(outcome.code()));
    }

    private CompletableFuture<Void> transfer(final FeedEntry entry, final GuildChangedDecoder change)
    {
        final long guildId = change.guildId();
        final long accountId = change.accountId();
        final long revision = change.revision();
        final long guild = Owners.ofGuild(guildId);
        final boolean isDeposit = change.action() == GuildAction.DEPOSIT;
        final Transfer transfer = new Transfer(store, entry.number(), change.text(), change.amount(),
            (isDeposit ? "deposit, guild " : "withdrawal, guild ") + guildId);
        return (isDeposit ? transfer.move(accountId, guild) : transfer.move(guild, accountId))
            .thenCompose((code) -> code == RefusalCode.NONE ?
            audit(guildId, entry).thenApply((ignored) -> code) : CompletableFuture.completedFuture(code))
            .thenAccept((code) -> outbox.command((buffer, header) ->
                new EndGuildTransferEncoder().wrapAndApplyHeader(buffer, 0, header)
                .guildId(guildId).revision(revision).accountId(accountId).code(code).limit()));
    }

    /**
     * Gives the assets of a guild that has ended to its last leader. No transfer can follow the end, so the leader is
     * credited first, and a repeat finds each balance that is not debited yet.
     */
    private CompletableFuture<Void> payOut(final long guildId, final long leaderId)
    {
        final long guild = Owners.ofGuild(guildId);
        return store.read(guild, 0, Set.of()).thenCompose((state) ->
        {
            settled(state.code());
            CompletableFuture<?> paid = CompletableFuture.completedFuture(null);
            for (final Map.Entry<String, Long> balance : new TreeMap<>(state.balances()).entrySet())
            {
                final Transfer transfer = new Transfer(store, TextHash.of(guildId + " " + balance.getKey()),
                    balance.getKey(), balance.getValue(), "end of guild " + guildId);
                paid = paid.thenCompose((ignored) -> transfer.add(leaderId, 1, 1)).thenCompose((code) ->
                    code == RefusalCode.NONE ? transfer.add(guild, 1, -1) : CompletableFuture.completedFuture(code));
            }
            return CompletableFuture.allOf(paid);
        });
    }

    /** Returns a final code. @throws ReadRefusal if a repeat may have another result. */
    private static RefusalCode settled(final RefusalCode code)
    {
        if (code == RefusalCode.STORE_AWAY || code == RefusalCode.STORE_REJECTED)
        {
            throw new ReadRefusal(code);
        }
        return code;
    }

    private record Transfer(Store store, long id, String asset, long amount, String reason)
    {
        /** Debits one owner and credits the other. A refused credit is returned. */
        CompletableFuture<RefusalCode> move(final long from, final long to)
        {
            return add(from, 1, -1).thenCompose((debit) ->
                debit == RefusalCode.NONE ? credit(from, to) : CompletableFuture.completedFuture(debit));
        }

        /** A guild is erased after its last transfer. So a credit to an erased guild is a repeat, and was applied. */
        private CompletableFuture<RefusalCode> credit(final long from, final long to)
        {
            return add(to, 1, 1).thenCompose((code) ->
                code == RefusalCode.NONE || code == RefusalCode.OWNER_DELETED && !Owners.isAccount(to) ?
                CompletableFuture.completedFuture(RefusalCode.NONE) : add(from, 2, 1).thenApply((ignored) -> code));
        }

        CompletableFuture<RefusalCode> add(final long owner, final long number, final int sign)
        {
            final long writer = Writers.ofWorld(TextHash.of("guild transfer " + id));
            final List<Change> changes = List.of(Change.add(asset, sign * amount, reason));
            return store.write(new Write(owner, writer, number, 0, 0, false, changes))
                .thenApply((outcome) -> settled(outcome.code()));
        }
    }
}
