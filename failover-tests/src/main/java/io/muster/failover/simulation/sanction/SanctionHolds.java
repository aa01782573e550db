package io.muster.failover.simulation.sanction;

import io.muster.codecs.GuildChangedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.failover.simulation.invariant.Invariant;
import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.SimulatedReplica;
import io.muster.failover.simulation.model.MasterModel;
import io.muster.failover.simulation.scan.TableScan;
import io.muster.failover.simulation.store.SimulatedBans;
import io.muster.master.engine.Engine;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.directory.UserFields;
import io.muster.master.engine.event.EventObserver;
import io.muster.master.engine.mailbox.MailboxMessage;
import org.agrona.DirectBuffer;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A banned account has no user and no rank in a running season, and has its rank back after the ban. A ban without an
 * end costs the lead of a guild. A muted account founds no guild and invites nobody. A kicked member returns only by an
 * invitation. The model checks blocks against rooms.
 * <p>
 * The ban in force is the database's ban at the highest key epoch that the log has shown. The master's own table of
 * bans is not read.
 */
final class SanctionHolds implements Invariant, EventObserver
{
    /** Below so many free records, the table of offers may forget a kick, and the feed may delay a succession. */
    private static final int ROOM_MIN = 16;

    private final Map<Long, Long> keyEpochs = new TreeMap<>();
    private final Set<List<Long>> kicks = new HashSet<>();
    private final Map<String, TableScan> tables = new HashMap<>();
    private final SimulatedBans bans;

    private Engine engine;
    private long timestampMs;
    private long tickMs;
    private boolean wasCrowded;

    SanctionHolds(final SimulatedBans bans)
    {
        this.bans = bans;
    }

    /** Returns the epoch time of the last witnessed entry. */
    long timestampMs()
    {
        return timestampMs;
    }

    @Override
    public void onStart(final MasterModel model)
    {
        engine = model.engine();
        model.observe(this);
    }

    @Override
    public void onEvent(final int nodeId, final DirectBuffer event, final int length)
    {
        if (FrameSchema.templateId(event, 0) != GuildChangedDecoder.TEMPLATE_ID)
        {
            return;
        }

        final GuildChangedDecoder change =
            new GuildChangedDecoder().wrapAndApplyHeader(event, 0, new MessageHeaderDecoder());
        final List<Long> member = List.of(change.guildId(), change.accountId());
        switch (change.action())
        {
            case KICK -> kicks.add(member);
            case ACCEPT_INVITATION -> kicks.remove(member);
            case JOIN, APPLY ->
                check(wasCrowded || !kicks.contains(member), change.accountId(), "is back after a kick");
            case CREATE, INVITE -> check(!table("mutes").rows("account").contains(List.of(change.actorId())),
                change.actorId(), "is muted, and shows the name of a guild to others");
            default ->
            {
                // No sanction forbids the change.
            }
        }
    }

    @Override
    public void onUserMessage(final long userId, final MailboxMessage message)
    {
    }

    @Override
    public void onWitnessed(
        final SimulatedReplica replica, final LogEntry entry, final ApplyResult outcome, final ApplyResult expected)
    {
        timestampMs = Math.max(timestampMs, entry.timestampMs());
        tickMs = entry.kind() == LogEntry.LogEntryKind.TICK ? entry.timestampMs() : 0;
        wasCrowded |= table("guild-offers").room() < ROOM_MIN || table("feed").room() < ROOM_MIN;

        // The user of an account has its key epoch in place of a client id.
        final List<List<Long>> users = table("users").rows("account", UserFields.CLIENT.name()).stream()
            .filter((user) -> user.get(0) != 0).toList();
        Stream.concat(users.stream(), table("revocations").rows("account", "key-epoch").stream())
            .forEach((row) -> keyEpochs.merge(row.get(0), row.get(1), Math::max));
        users.forEach((user) -> check(!isBanned(user.get(0)), user.get(0), "is banned, and has a user"));
        checkRanks();
        checkLeaders();
    }

    private void checkRanks()
    {
        final TableScan seasons = table("seasons");
        final List<Long> running = seasons.ids().stream().filter((id) -> seasons.get(id, "state") == 0)
            .map((id) -> seasons.get(id, "season")).toList();
        final TableScan scores = table("scores");
        for (final long id : scores.ids())
        {
            final long accountId = scores.get(id, "account");
            if (running.contains(scores.computed(id, "season")))
            {
                final boolean isRanked = scores.computed(id, "rank") != 0;
                check(!isRanked || !isBanned(accountId), accountId, "is banned, and has a rank");
                check(isRanked || untilMs(accountId) > tickMs, accountId, "has no ban, and lacks its rank");
            }
        }
    }

    private void checkLeaders()
    {
        final TableScan guilds = table("guilds");
        for (final List<Long> member : table("members").rows("id", "guild"))
        {
            final long leaderId = guilds.get(member.get(1), "leader");
            check(wasCrowded || untilMs(leaderId) != Long.MAX_VALUE || untilMs(member.get(0)) != 0, leaderId,
                "is banned for ever, and leads members that are not");
        }
    }

    private boolean isBanned(final long accountId)
    {
        return untilMs(accountId) > timestampMs;
    }

    private long untilMs(final long accountId)
    {
        return bans.untilMs(accountId, keyEpochs.getOrDefault(accountId, 0L).intValue());
    }

    private TableScan table(final String name)
    {
        return tables.computeIfAbsent(name, (absent) -> new TableScan(engine, name));
    }

    private void check(final boolean holds, final long accountId, final String otherwise)
    {
        if (!holds)
        {
            throw violation("the account %d %s", accountId, otherwise);
        }
    }
}
