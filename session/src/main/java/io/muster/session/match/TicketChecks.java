package io.muster.session.match;

import io.muster.codecs.CheckTicketEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.TicketCheckedDecoder;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.session.player.Player;
import io.muster.session.world.WorldNodes;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.TimeUnit;

/** Holds a ticket back until the services of the studio have checked it. Allocates nothing. */
final class TicketChecks
{
    private static final long REPEAT_NS = TimeUnit.SECONDS.toNanos(1);

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final CheckTicketEncoder check = new CheckTicketEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[2 * PlayerAttributes.BYTES_MAX]);
    private final WorldNodes world;

    boolean isOn;
    private long lastCheckId;

    TicketChecks(final WorldNodes world)
    {
        this.world = world;
    }

    /** Begins the check of a ticket that has just been read, if checks are on. */
    void begin(final OpenTicket ticket, final long nowNs)
    {
        ticket.checkId = isOn ? ++lastCheckId : 0;
        ticket.checkAttempts = 0;
        ticket.checkDueNs = nowNs;
    }

    /** Sends or repeats the request. @return true while the ticket waits for its check. */
    boolean holds(final OpenTicket ticket, final long nowNs)
    {
        if (ticket.checkId != 0 && nowNs - ticket.checkDueNs >= 0 && !world.isEmpty())
        {
            ticket.checkDueNs = nowNs + REPEAT_NS;
            final CheckTicketEncoder.QueuesEncoder queues = check.wrapAndApplyHeader(buffer, 0, header)
                .connectionId(world.connectionIdOf(ticket.player)).checkId(ticket.checkId)
                .accountId(ticket.player.accountId).nodeId(world.ownNodeId()).queuesCount(ticket.entryCount);
            for (int i = 0; i < ticket.entryCount; i++)
            {
                queues.next().queue(ticket.entries[i].queue);
            }
            check.putAttributes(ticket.submitted, 0, ticket.submittedBytes);
            world.send(ticket.player.accountId, ticket.checkAttempts++, buffer, check.limit());
        }
        return ticket.checkId != 0;
    }

    /** Returns the player of a reply, or null. */
    Player playerOf(final TicketCheckedDecoder packet)
    {
        return world.playerOf(packet.connectionId());
    }
}
