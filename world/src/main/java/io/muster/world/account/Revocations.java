package io.muster.world.account;

import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RevokeAccountEncoder;
import io.muster.node.status.Counters;
import io.muster.world.link.Outbox;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Makes the master log out the users of accounts whose key epoch has risen. The transaction that raises the epoch also
 * adds a row, which stays until the master has replied. Every node sends the rows that it finds, so the death of a node
 * loses none.
 */
final class Revocations
{
    /** Commands that wait for a reply. Further rows wait in the database. */
    private static final int COMMANDS_MAX = 1_024;

    private final Map<Long, RevokeCommand> commands = new ConcurrentHashMap<>();
    private final AccountDatabase database;
    private final Outbox outbox;
    private final AtomicCounter pending;
    private final BanScan bans;

    Revocations(final AccountDatabase database, final Outbox outbox, final Counters counters, final BanScan bans)
    {
        this.database = database;
        this.outbox = outbox;
        pending = counters.counter("account_revocations_pending", "logouts that the master has not confirmed");
        this.bans = bans;
    }

    /** Raises the key epoch of a locked account. @param code the reason that the player receives. */
    static void record(final AccountRows rows, final AccountRow account, final RefusalCode code, final long nowMs)
    {
        // The record of erasures needs a time that never goes back, also if the clocks of the nodes differ.
        rows.setNumbers(account.id(), Map.of(AccountNumber.REVOKED_MS, Math.max(nowMs, lastMsOf(rows, account.id()))));
        rows.set(account.id(), "key_epoch", account.keyEpoch() + 1);
        rows.addRevocation(account.id(), account.keyEpoch() + 1, code);
    }

    /** Returns the time of the last revocation of an account, or 0. */
    static long lastMsOf(final AccountRows rows, final long accountId)
    {
        return AccountNumber.REVOKED_MS.in(rows.numbers(accountId));
    }

    /** Sends the revocation of one account at once. If that fails, {@link #sendAll} sends it later. */
    void send(final long accountId)
    {
        database.read((rows) -> Optional.ofNullable(rows.revocation(accountId)))
            .thenAccept((found) -> found.map(RevokeCommand::new).ifPresent(this::enqueue));
    }

    /** Makes the next sweeps send all bans again. */
    void restateBans()
    {
        bans.restart();
    }

    /** As {@link BanScan#restate}. */
    CompletableFuture<Void> restateBan(final long accountId)
    {
        return bans.restate(accountId);
    }

    /** Sends all revocations that have no reply yet, and the next bans to restate. */
    CompletableFuture<Void> sendAll()
    {
        final Set<Long> finished = new HashSet<>(commands.keySet());
        return database.read((rows) -> rows.revocations(COMMANDS_MAX).stream().map(RevokeCommand::new).toList())
            .thenAccept((rows) ->
            {
                rows.forEach((row) -> finished.remove(row.commandId));
                finished.forEach(commands::remove);
                rows.forEach(this::enqueue);
                pending.set(rows.size());
            }).thenCombine(bans.advance(), (sent, restated) -> null);
    }

    /** While the link is down a command stays in the outbox, where its repeats must not pile up. */
    private synchronized void enqueue(final RevokeCommand command)
    {
        final RevokeCommand earlier = commands.get(command.commandId);
        if (earlier == null ? commands.size() < COMMANDS_MAX : earlier.isEncoded)
        {
            commands.put(command.commandId, command);
            outbox.command(command);
        }
    }

    void onRevoked(final long commandId)
    {
        final RevokeCommand command = commands.remove(commandId);
        if (command != null)
        {
            database.change((rows) -> rows.removeRevocation(command.accountId, command.keyEpoch));
        }
    }

    private static final class RevokeCommand implements Outbox.Encoding
    {
        private final long accountId;
        private final int keyEpoch;
        private final RefusalCode code;
        private final long banUntilMs;
        private final boolean isClosed;
        private final long commandId;

        private volatile boolean isEncoded;

        RevokeCommand(final AccountRows.Revocation row)
        {
            accountId = row.accountId();
            keyEpoch = row.keyEpoch();
            isClosed = row.code() == RefusalCode.OWNER_DELETED && !row.isDeleted();
            code = isClosed ? RefusalCode.ACCOUNT_LOGGED_OUT : row.code();
            banUntilMs = row.banUntilMs();
            commandId = Digests.of(accountId, keyEpoch) >>> 1;
        }

        @Override
        public int encode(final MutableDirectBuffer buffer, final MessageHeaderEncoder header)
        {
            isEncoded = true;
            return new RevokeAccountEncoder().wrapAndApplyHeader(buffer, 0, header).commandId(commandId)
                .accountId(accountId).keyEpoch(keyEpoch).code(code).banUntilMs(banUntilMs)
                .isClosed(isClosed ? BooleanType.TRUE : BooleanType.FALSE).limit();
        }
    }
}
