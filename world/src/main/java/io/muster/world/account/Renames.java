package io.muster.world.account;

import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RenameUserEncoder;
import io.muster.codecs.world.NameKey;
import io.muster.node.playername.CheckedName;
import io.muster.node.playername.NameRules;
import io.muster.world.link.Outbox;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.EpochClock;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Renames accounts, and makes the master rename their users. The transaction that changes a name also adds a row. Every
 * node sends the rows that it finds, so the death of a node loses none.
 * <p>
 * A name is sent twice: at once, and finally after {@link #SETTLE_MS}. A login that has read the earlier name, or the
 * command of an earlier rename, may reach the master after the first command. The final command corrects that.
 */
final class Renames
{
    /** Longer than a session node waits for a login by default. */
    static final long SETTLE_MS = 30_000;

    /** The newest rows that one sweep sends. Older rows wait until these are final. */
    private static final int COMMANDS_MAX = 1_024;

    /** Reserved names are a setting of session nodes, which check the names of players. Operators may give them. */
    private final NameRules rules = new NameRules(List.of());
    private final Map<Long, RenameCommand> commands = new HashMap<>();
    private final AccountDatabase database;
    private final Outbox outbox;
    private final EpochClock clock;

    Renames(final AccountDatabase database, final Outbox outbox, final EpochClock clock)
    {
        this.database = database;
        this.outbox = outbox;
        this.clock = clock;
    }

    /** Gives a locked account a name as somebody has typed it. */
    void rename(final AccountRows rows, final AccountRow account, final String given)
    {
        final CheckedName name = rules.check(given);
        AccountRefusal.require(name.refusal() == RefusalCode.NONE, name.refusal());
        if (name.text().equals(account.name()))
        {
            return;
        }
        final AccountRow holder = rows.find(new NameKey(name.keyHigh(), name.keyLow()));
        AccountRefusal.require(holder == null || holder.id() == account.id(), RefusalCode.NAME_TAKEN);
        rows.set(account.id(), "name", name.text(), "name_high", name.keyHigh(), "name_low", name.keyLow());
        rows.addRename(account.id(), clock.time());
    }

    /** Sends the commands that have no reply yet. */
    CompletableFuture<Void> sendAll()
    {
        return database.read((rows) ->
            rows.renames(COMMANDS_MAX).stream().map((row) -> new RenameCommand(row, clock.time())).toList())
            .thenAccept(this::enqueue);
    }

    /** While the link is down a command stays in the outbox, where its repeats must not pile up. */
    private synchronized void enqueue(final List<RenameCommand> rows)
    {
        commands.keySet().retainAll(rows.stream().map((row) -> row.commandId).collect(Collectors.toSet()));
        for (final RenameCommand row : rows)
        {
            final RenameCommand earlier = commands.get(row.commandId);
            if (earlier == null || earlier.isEncoded && !earlier.isConfirmed)
            {
                commands.put(row.commandId, row);
                outbox.command(row);
            }
        }
    }

    synchronized void onRenamed(final long commandId)
    {
        final RenameCommand command = commands.get(commandId);
        if (command != null && command.isFinal)
        {
            database.change((rows) -> rows.removeRename(command.account.id(), command.renamedMs));
        }
        else if (command != null)
        {
            command.isConfirmed = true;
        }
    }

    private static final class RenameCommand implements Outbox.Encoding
    {
        private final AccountRow account;
        private final long renamedMs;
        private final boolean isFinal;
        private final long commandId;

        private volatile boolean isEncoded;
        private boolean isConfirmed;

        RenameCommand(final AccountRows.Rename row, final long nowMs)
        {
            account = row.account();
            renamedMs = row.renamedMs();
            isFinal = nowMs - renamedMs >= SETTLE_MS;
            commandId = Digests.of(account.id(), renamedMs, Digests.of(account.name()), isFinal ? 1 : 0) >>> 1;
        }

        @Override
        public int encode(final MutableDirectBuffer buffer, final MessageHeaderEncoder header)
        {
            isEncoded = true;
            return new RenameUserEncoder().wrapAndApplyHeader(buffer, 0, header).commandId(commandId)
                .accountId(account.id()).nameKeyHigh(account.nameKey().high()).nameKeyLow(account.nameKey().low())
                .isFinal(isFinal ? BooleanType.TRUE : BooleanType.FALSE).name(account.name()).limit();
        }
    }
}
