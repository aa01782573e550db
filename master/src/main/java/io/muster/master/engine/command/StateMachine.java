package io.muster.master.engine.command;

import io.muster.codecs.OperationKind;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.event.GameEvents;
import io.muster.master.engine.event.LegacyReplyConverter;
import io.muster.master.engine.event.MailboxEvents;
import io.muster.master.engine.event.NodeEvents;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.event.PlayerMessages;
import io.muster.master.engine.event.UserEvents;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.log.RefusalCounts;
import io.muster.master.engine.mailbox.Mailboxes;
import io.muster.master.engine.operation.MovedUsers;
import io.muster.master.engine.operation.NodeDrains;
import io.muster.master.engine.operation.OperationDirectory;
import io.muster.master.engine.queue.Matchmaking;
import io.muster.master.engine.role.GameRole;
import io.muster.master.engine.role.MatchRole;
import io.muster.master.engine.role.NodeRoles;
import io.muster.master.engine.role.SessionRole;
import io.muster.master.engine.seat.MatchDispatcher;
import io.muster.master.engine.seat.MatchPlacer;
import io.muster.master.engine.seat.Placement;
import io.muster.master.engine.seat.SeatAssigner;
import io.muster.master.engine.settings.ClusterSettings;
import org.agrona.DirectBuffer;

/** Applies the log's entries to the directories, and connects the handlers that this requires. */
public final class StateMachine
{
    private final LogClock clock;
    private final ClusterSettings settings;
    private final OutboxWriter outboxes;
    private final Mailboxes mailboxes;
    private final MailboxEvents mailboxEvents;
    private final LegacyReplyConverter legacyReplies;
    private final LinkReceiver links;
    private final Deadlines deadlines;
    private final UserCommands users;
    private final GameCommands games;
    private final NodeCommands nodes;
    private final NodeDrains drains;
    private final Matchmaking matchmaking;

    /**
     * @param directories the state to change.
     * @param operations  those of operators, some of which drain nodes.
     * @param clock       the clock to advance.
     * @param refusals    receives the counts of refusals.
     */
    public StateMachine(
        final Directories directories,
        final OperationDirectory operations,
        final LogClock clock,
        final RefusalCounts refusals)
    {
        this.clock = clock;
        settings = directories.settings();
        outboxes = new OutboxWriter(settings.level());
        final NodeEvents nodeEvents = new NodeEvents(outboxes);
        mailboxes = new Mailboxes(directories.tables(), settings.inForce().mailboxRecordsMax());
        mailboxEvents = new MailboxEvents(mailboxes, directories, outboxes);
        legacyReplies = new LegacyReplyConverter(directories, mailboxEvents);
        final UserEvents userEvents = new UserEvents(
            directories, new PlayerMessages(mailboxEvents, directories), mailboxEvents, outboxes, refusals);
        final GameEvents gameEvents = new GameEvents(directories, outboxes);
        matchmaking = new Matchmaking(directories, mailboxEvents, outboxes, clock);
        final Placement placement = new Placement(directories, operations);
        final SeatAssigner seats =
            new SeatAssigner(directories.users(), directories.instances(), userEvents, gameEvents, matchmaking);

        users = new UserCommands(directories, seats, userEvents, mailboxEvents,
            new MovedUsers(directories, operations, clock), clock);
        final RequestCommands requests = new RequestCommands(
            directories, placement, seats, userEvents, gameEvents, mailboxEvents, clock);
        games = new GameCommands(directories.users(), directories.instances(), seats);
        final NodeRoles roles = new NodeRoles(new SessionRole(directories.users(), users::detach, matchmaking.queues),
            new GameRole(directories.instances(), seats::closeLost), new MatchRole(matchmaking));
        drains = new NodeDrains(directories, operations, nodeEvents, clock, seats::stop);
        nodes = new NodeCommands(directories, roles, nodeEvents, drains, clock);
        final MatchPlacer placer = new MatchPlacer(directories, matchmaking, placement, seats, gameEvents, clock);

        final CommandDispatcher commands = new CommandDispatcher(nodes, users, requests, games,
            new DescriptionCommands(directories, nodes), new MatchDispatcher(matchmaking, placer, outboxes, refusals));
        links = new LinkReceiver(
            directories, new Incarnations(clock, settings), roles, commands, nodes, nodeEvents, outboxes);
        deadlines = new Deadlines(directories, nodes, users, seats, gameEvents, outboxes, settings);
    }

    /** Applies a batch, or refuses it without changing anything. */
    public ApplyResult apply(
        final long timestampMs, final long position, final DirectBuffer buffer, final int offset, final int length)
    {
        final ApplyResult refusal = links.refusalOf(buffer, offset, length);
        if (refusal.isRefused())
        {
            return refusal;
        }
        beginEntry(timestampMs, position);
        return links.apply(clock.nowMs());
    }

    /** Applies a tick of the log. */
    public void tick(final long timestampMs, final long position)
    {
        beginEntry(timestampMs, position);
        deadlines.enforce(clock.nowMs());
        matchmaking.tick();
    }

    /** True if there is a user with this id, attached or detached. */
    public boolean hasUser(final long userId)
    {
        return users.exists(userId);
    }

    /**
     * Makes the keys of a user invalid, and disconnects it. Call {@link #beginEntry} first.
     *
     * @param isClientIdRevoked true if nobody can log in as this user again.
     */
    public void revokeKeys(final long userId, final boolean isClientIdRevoked)
    {
        users.revokeKeys(userId, isClientIdRevoked);
        nodes.declareOverflowedDown(outboxes);
    }

    /**
     * Logs a user out, or closes an instance, at an operator's request. Call {@link #beginEntry} before it, and
     * {@link #finishEntry} after it.
     */
    public RefusalCode remove(final OperationKind kind, final long target)
    {
        return kind == OperationKind.KICK ? users.kick(target) : games.close(target);
    }

    /** Makes the keys of all users invalid. They stay connected, so that they do not all reconnect at once. */
    public void revokeAllKeys()
    {
        users.revokeAllKeys();
    }

    /** Returns the drains of nodes. Call {@link #beginEntry} before a change, and {@link #finishEntry} after it. */
    public NodeDrains drains()
    {
        return drains;
    }

    /** Declares the nodes down whose outboxes are full. */
    public void finishEntry()
    {
        nodes.declareOverflowedDown(outboxes);
    }

    /** Returns the number of commands applied since this replica started. Not replicated. */
    public long commandsApplied()
    {
        return links.commandsApplied();
    }

    /** Applies the limits in force to the mailboxes. */
    public void applyLimits()
    {
        mailboxes.limit(settings.inForce().mailboxRecordsMax());
        matchmaking.matches.applyLimits();
    }

    /** Adapts to another feature level, in which replies may have other lengths. */
    public void applyLevel()
    {
        mailboxEvents.countReplies();
    }

    /** Returns the number of records in the mailboxes of all users. */
    public int mailboxRecords()
    {
        return mailboxEvents.records();
    }

    /**
     * Completes a restored state.
     *
     * @param hasLegacyReplies true if the user records are of schema version 0 or 1; their replies move into mailboxes.
     */
    public void finishRestore(final boolean hasLegacyReplies)
    {
        if (hasLegacyReplies)
        {
            legacyReplies.convert();
        }
        mailboxEvents.countReplies();
    }

    /** Advances the clock and the position to the next entry of the log. */
    public void beginEntry(final long timestampMs, final long position)
    {
        clock.advance(timestampMs);
        outboxes.at(position);
    }
}
