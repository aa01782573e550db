package io.muster.master.engine.match;

import io.muster.codecs.EndTicketDecoder;
import io.muster.codecs.MatchFoundEncoder;
import io.muster.codecs.PlaceMatchDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StoreTicketDecoder;
import io.muster.codecs.TicketChangedEncoder;
import io.muster.codecs.TicketEndedEncoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.directory.UserFields;
import io.muster.master.engine.event.CauseText;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.event.PlayerMessages;
import io.muster.master.engine.mailbox.MailboxMessage;
import io.muster.master.engine.seat.SeatAssigner;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.DirectBuffer;

/**
 * Decides which tickets are valid. A ticket carries the last event that its player had received. Each event that ends a
 * ticket becomes the user's ticket epoch, which invalidates every copy on every node.
 */
final class TicketEpochs
{
    private final TicketChangedEncoder changed = new TicketChangedEncoder();
    private final TicketEndedEncoder ended = new TicketEndedEncoder();
    private final MatchFoundEncoder found = new MatchFoundEncoder();
    private final Directories directories;
    private final SeatAssigner seats;
    private final UserDirectory users;
    private final InstanceDirectory instances;
    private final NodeDirectory nodes;
    private final QueueDirectory queues;
    private final StoredTickets stored;
    private final PlayerMessages players;
    private final OutboxWriter outboxes;
    private final FeatureLevel level;
    private QueuedParties parties;

    TicketEpochs(final Directories directories, final QueueDirectory queues, final StoredTickets stored,
        final SeatAssigner seats, final Events events)
    {
        this.directories = directories;
        this.seats = seats;
        this.stored = stored;
        this.queues = queues;
        players = events.players();
        outboxes = events.outboxes();
        users = directories.users();
        instances = directories.instances();
        nodes = directories.nodes();
        level = directories.settings().level();
    }

    void serve(final QueuedParties newParties)
    {
        parties = newParties;
    }

    QueuedParties parties()
    {
        return parties;
    }

    /** Returns the reason why the ticket of a user, which may not exist, cannot be placed. */
    RefusalCode refusalOf(final int user, final long eventSeq)
    {
        if (user == UserDirectory.NONE)
        {
            return RefusalCode.USER_UNKNOWN;
        }
        if (!isValid(user, eventSeq))
        {
            return RefusalCode.TICKET_STALE;
        }
        if (seats.journeys().refusalOfMember(user) != RefusalCode.NONE)
        {
            return RefusalCode.ALREADY_SEATED;
        }
        return users.isAbsent(user) || !nodes.byId(users.nodeId(user)).isResponsive() ? RefusalCode.USER_DETACHED :
            RefusalCode.NONE;
    }

    private boolean isValid(final int user, final long eventSeq)
    {
        return eventSeq >= users.table().slab().get(user, UserFields.TICKET_EPOCH) && eventSeq <= users.eventSeq(user);
    }

    /** True if a user waits for a seat that a match has given it, not a request. */
    boolean isBeingPlaced(final int user)
    {
        return seats.journeys().isMatched(user) || users.isPending(user) && !users.isSpectator(user) &&
            instances.matchId(instances.byId(users.instanceId(user))) != 0 && !seats.hasLastOffer(user);
    }

    /** True unless a user has a seat that excludes a ticket. */
    boolean mayHaveTicket(final int user)
    {
        return !users.isSeated(user) || directories.keepsTicket(user);
    }

    /** The session node repeats this command until the ticket has ended in one way or the other. */
    void on(final Node from, final EndTicketDecoder command)
    {
        final int user = users.byId(command.userId());
        if (user == UserDirectory.NONE || users.nodeId(user) != from.nodeId() || !isValid(user, command.eventSeq()) ||
            isBeingPlaced(user))
        {
            return;
        }
        end(user, command.ticketId(), level.codeOf(command.codeRaw(), RefusalCode.TICKET_CANCELLED), CauseText.NONE);
    }

    /** Stores the ticket of a closed connection, unless it has ended meanwhile. */
    void on(final StoreTicketDecoder command)
    {
        final int user = users.byId(command.userId());
        if (user != UserDirectory.NONE && isValid(user, command.eventSeq()) && mayHaveTicket(user))
        {
            stored.store(user, command);
        }
    }

    /**
     * Ends the ticket of a user without a seat.
     *
     * @param ticketId 0 if it is not known.
     * @param text     from a game, or empty.
     */
    void end(final int user, final long ticketId, final RefusalCode code, final DirectBuffer text)
    {
        stored.remove(user);
        endWithNextEvent(user);
        notifySession(user, 0);
        ended.wrapAndApplyHeader(players.buffer(), 0, players.header()).ticketId(ticketId).code(code)
            .putText(text, 0, text.capacity());
        players.notify(user, MailboxMessage.ORDERED, TicketEndedEncoder.eventSeqEncodingOffset(), ended.limit());
        parties.onTicketEnded(user, code);
    }

    void onPlaced(final int user, final PlaceMatchDecoder match, final long instanceId, final int team,
        final DirectBuffer region)
    {
        notifySession(user, match.matchId());
        found.wrapAndApplyHeader(players.buffer(), 0, players.header())
            .matchId(match.matchId())
            .instanceId(instanceId)
            .queue(match.queue())
            .team((short)team)
            .putRegion(region, 0, region.capacity());
        players.notify(user, MailboxMessage.ORDERED, MatchFoundEncoder.eventSeqEncodingOffset(), found.limit());
    }

    /** The user did not get its seat, so its ticket waits again. */
    void onReturned(final int user)
    {
        notifySession(user, 0);
    }

    /**
     * Any seat ends the ticket of a user, except in an area that keeps tickets. Call this just before its event, which
     * a Resync may follow. Without queues nothing changes, so older logs keep their digests.
     */
    void onSeated(final int user)
    {
        if (directories.keepsTicket(user))
        {
            return;
        }

        stored.remove(user);
        if (!queues.isEmpty())
        {
            endWithNextEvent(user);
        }
    }

    private void endWithNextEvent(final int user)
    {
        users.table().slab().put(user, UserFields.TICKET_EPOCH, users.eventSeq(user) + 1);
    }

    private void notifySession(final int user, final long matchId)
    {
        changed.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()).userId(users.id(user))
            .ticketEpoch(users.table().slab().get(user, UserFields.TICKET_EPOCH)).matchId(matchId);
        outboxes.send(nodes.byId(users.nodeId(user)), changed.limit());
    }
}
