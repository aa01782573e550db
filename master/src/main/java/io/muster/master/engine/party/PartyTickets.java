package io.muster.master.engine.party;

import io.muster.codecs.Keyword;
import io.muster.codecs.PartyChange;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SubmitPartyTicketDecoder;
import io.muster.codecs.seat.PartyLimits;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.match.Matchmaking;
import io.muster.master.engine.match.QueuedParties;
import io.muster.master.engine.slab.Slab;

import java.util.Arrays;

/**
 * The tickets of parties. The master decides that a party has a ticket, and for which queues. The client of each member
 * then submits a ticket with the list of all members and its own attributes, and match nodes join these as they join
 * any such list. When one of these tickets ends, or the members change, the master ends all of them.
 */
final class PartyTickets implements QueuedParties
{
    private static final long[] NO_QUEUES = new long[PartyDirectory.QUEUES_MAX];

    private final long[] queues = new long[PartyDirectory.QUEUES_MAX];
    private final UserDirectory users;
    private final PartyDirectory parties;
    private final MemberDirectory members;
    private final Matchmaking matchmaking;
    private final PartyPublisher publisher;

    PartyTickets(
        final UserDirectory users,
        final PartyDirectory parties,
        final Matchmaking matchmaking,
        final PartyPublisher publisher)
    {
        this.users = users;
        this.parties = parties;
        members = parties.members;
        this.matchmaking = matchmaking;
        this.publisher = publisher;
    }

    /** Gives a ticket to a party whose members are free. It replaces the tickets that they have on their own. */
    RefusalCode submit(final int party, final SubmitPartyTicketDecoder.QueuesDecoder requested)
    {
        if (parties.ticketId(party) != 0)
        {
            return RefusalCode.TICKET_OPEN;
        }
        if (!readQueues(requested))
        {
            return RefusalCode.QUEUE_UNKNOWN;
        }

        final long ticketId = PartyLimits.TICKET_ID_MIN + parties.revision(party);
        endAll(party, ticketId, RefusalCode.TICKET_CANCELLED, UserDirectory.NONE);
        parties.setTicket(party, ticketId, queues);
        publisher.changed(party, PartyChange.QUEUED, parties.leaderId(party));
        return RefusalCode.NONE;
    }

    private boolean readQueues(final SubmitPartyTicketDecoder.QueuesDecoder requested)
    {
        boolean areKnown = requested.count() > 0;
        Arrays.fill(queues, Keyword.NONE);
        for (int i = 0; requested.hasNext(); i++)
        {
            queues[i] = requested.next().queue();
            areKnown &= Keyword.isKeyword(queues[i]) && matchmaking.hasQueue(queues[i]);
        }
        return areKnown;
    }

    /** Ends the ticket of a party at the request of a member. */
    void cancel(final int party, final int user)
    {
        if (end(party, RefusalCode.TICKET_CANCELLED, UserDirectory.NONE))
        {
            publisher.changed(party, PartyChange.TICKET_ENDED, users.id(user), RefusalCode.TICKET_CANCELLED);
        }
    }

    /**
     * Ends the ticket of a party. The caller publishes the change.
     *
     * @param exceptUser a member that must not be notified, or {@link UserDirectory#NONE}.
     * @return false if the party has no ticket.
     */
    boolean end(final int party, final RefusalCode code, final int exceptUser)
    {
        final long ticketId = parties.ticketId(party);
        if (ticketId != 0)
        {
            parties.setTicket(party, 0, NO_QUEUES); // First, since each end calls onTicketEnded.
            endAll(party, ticketId, code, exceptUser);
        }
        return ticketId != 0;
    }

    private void endAll(final int party, final long ticketId, final RefusalCode code, final int exceptUser)
    {
        for (int member = parties.firstMember(party); member != Slab.NONE; member = members.next(member))
        {
            final int user = members.user(member);
            if (user != exceptUser && matchmaking.mayHaveTicket(user))
            {
                matchmaking.endTicket(user, ticketId, code);
            }
        }
    }

    @Override
    public void onTicketEnded(final int user, final RefusalCode code)
    {
        final int party = parties.of(user);
        if (party != PartyDirectory.NONE && end(party, code, user))
        {
            publisher.changed(party, PartyChange.TICKET_ENDED, users.id(user), code);
        }
    }

    @Override
    public long queuedPartyOf(final int user)
    {
        final int party = parties.of(user);
        return party == PartyDirectory.NONE || parties.ticketId(party) == 0 ? 0 : parties.id(party);
    }

    @Override
    public int sizeOf(final long partyId)
    {
        final int party = parties.byId(partyId);
        return party == PartyDirectory.NONE ? 0 : parties.size(party);
    }
}
