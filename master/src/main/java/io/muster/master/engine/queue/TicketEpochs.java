package io.muster.master.engine.queue;

import io.muster.codecs.EndTicketDecoder;
import io.muster.codecs.MatchFoundEncoder;
import io.muster.codecs.PlaceMatchDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TicketChangedEncoder;
import io.muster.codecs.TicketEndedEncoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.directory.UserFields;
import io.muster.master.engine.event.MailboxEvents;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.log.RefusalCounts;
import io.muster.master.engine.mailbox.MailboxMessage;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.DirectBuffer;

/**
 * Decides which tickets are valid. A ticket carries the last event that its player had received. Each event that ends a
 * ticket becomes the user's ticket epoch, which invalidates every copy on every node.
 */
public final class TicketEpochs
{
    private final MailboxMessage message = new MailboxMessage();
    private final TicketChangedEncoder changed = new TicketChangedEncoder();
    private final TicketEndedEncoder ended = new TicketEndedEncoder();
    private final MatchFoundEncoder found = new MatchFoundEncoder();
    private final UserDirectory users;
    private final InstanceDirectory instances;
    private final NodeDirectory nodes;
    private final FeatureLevel level;
    private final QueueDirectory queues;
    private final MailboxEvents mailboxes;
    private final OutboxWriter outboxes;

    public TicketEpochs(final Directories directories, final QueueDirectory queues, final MailboxEvents mailboxes,
        final OutboxWriter outboxes)
    {
        this.queues = queues;
        this.mailboxes = mailboxes;
        this.outboxes = outboxes;
        users = directories.users();
        instances = directories.instances();
        nodes = directories.nodes();
        level = directories.settings().level();
    }

    /** Returns the reason why the ticket of a user, which may not exist, cannot be placed. */
    public RefusalCode refusalOf(final int user, final long eventSeq)
    {
        if (user == UserDirectory.NONE)
        {
            return RefusalCode.USER_UNKNOWN;
        }
        if (!isValid(user, eventSeq))
        {
            return RefusalCode.TICKET_STALE;
        }
        if (users.instanceId(user) != 0)
        {
            return RefusalCode.ALREADY_SEATED;
        }
        return users.isDetached(user) || !nodes.byId(users.nodeId(user)).isResponsive() ? RefusalCode.USER_DETACHED :
            RefusalCode.NONE;
    }

    private boolean isValid(final int user, final long eventSeq)
    {
        return eventSeq >= users.table().slab().get(user, UserFields.TICKET_EPOCH) && eventSeq <= users.eventSeq(user);
    }

    /** True if a user waits for a seat that a match has given it, not a request. */
    public boolean isBeingPlaced(final int user)
    {
        return users.isPending(user) && instances.matchId(instances.byId(users.instanceId(user))) != 0;
    }

    /** The session node repeats this command until the ticket has ended in one way or the other. */
    public void on(final Node from, final EndTicketDecoder command)
    {
        final int user = users.byId(command.userId());
        if (user == UserDirectory.NONE || users.nodeId(user) != from.nodeId() || !isValid(user, command.eventSeq()) ||
            isBeingPlaced(user))
        {
            return;
        }
        end(user, command.ticketId(), RefusalCounts.codeOf(command.codeRaw(), RefusalCode.TICKET_CANCELLED));
    }

    /**
     * Ends the ticket of a user without a seat.
     *
     * @param ticketId 0 if it is not known.
     */
    public void end(final int user, final long ticketId, final RefusalCode code)
    {
        endWithNextEvent(user);
        ended.wrapAndApplyHeader(message.buffer(), 0, outboxes.header()).eventSeq(users.nextEventSeq(user))
            .ticketId(ticketId).code(code);
        notifySession(user, 0);
        deliver(user, ended.limit());
    }

    public void onPlaced(final int user, final PlaceMatchDecoder match, final long instanceId, final int team,
        final DirectBuffer region)
    {
        found.wrapAndApplyHeader(message.buffer(), 0, outboxes.header()).eventSeq(users.nextEventSeq(user))
            .matchId(match.matchId()).instanceId(instanceId).queue(match.queue()).team((short)team).putRegion(region, 0,
            region.capacity());
        notifySession(user, match.matchId());
        deliver(user, found.limit());
    }

    /** The user did not get its seat, so its ticket waits again. */
    public void onReturned(final int user)
    {
        notifySession(user, 0);
    }

    /**
     * Any seat ends the ticket of a user. Call this just before its event, which a Resync may follow. Without queues
     * nothing changes, so older logs keep their digests.
     */
    public void onSeated(final int user)
    {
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

    private void deliver(final int user, final int length)
    {
        message.set(users.eventSeq(user), 0, MailboxMessage.ORDERED,
            level.isOlder() ? level.convert(message.buffer(), length, message.buffer()) : length);
        mailboxes.deliver(user, message);
    }
}
