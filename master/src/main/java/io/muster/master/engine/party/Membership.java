package io.muster.master.engine.party;

import io.muster.codecs.PartyChange;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.slab.Slab;

/**
 * Adds and removes members. Each such change ends the ticket of the party and clears all ready flags. A party always
 * has one leader among its members, and is removed with its last member.
 */
final class Membership
{
    private final UserDirectory users;
    private final PartyDirectory parties;
    private final MemberDirectory members;
    private final InvitationDirectory invitations;
    private final PartyTickets tickets;
    private final PartyPublisher publisher;

    Membership(
        final UserDirectory users,
        final PartyDirectory parties,
        final PartyTickets tickets,
        final PartyPublisher publisher)
    {
        this.users = users;
        this.parties = parties;
        members = parties.members;
        invitations = parties.invitations;
        this.tickets = tickets;
        this.publisher = publisher;
    }

    /** Adds a connected user to a party, unless the user has a party or there is no room. */
    RefusalCode join(final int user, final int party)
    {
        final RefusalCode refusal = members.of(user) != Slab.NONE ? RefusalCode.ALREADY_IN_PARTY :
            parties.size(party) >= parties.sizeMax(party) ? RefusalCode.PARTY_FULL :
            members.isFull() ? RefusalCode.PARTIES_FULL : RefusalCode.NONE;
        if (refusal == RefusalCode.NONE)
        {
            add(user, party, PartyChange.JOINED);
            replaceLapsedLeader(party);
        }
        return refusal;
    }

    /** Adds a connected user without a party. This uses up its invitation to the party. */
    void add(final int user, final int party, final PartyChange change)
    {
        final int invitation = invitations.find(parties.id(party), users.id(user));
        if (invitation != Slab.NONE)
        {
            removeInvitation(invitation);
        }
        tickets.end(party, RefusalCode.PARTY_CHANGED, UserDirectory.NONE);
        clearReady(party);
        members.add(user, parties.id(party));
        publisher.notifySession(user, parties.id(party));
        publisher.changed(party, change, users.id(user));
    }

    /** Removes a member. @param isGone true for a user that is about to be removed, and so gets no message. */
    void remove(final int user, final int party, final PartyChange change, final boolean isGone)
    {
        tickets.end(party, RefusalCode.PARTY_CHANGED, isGone ? user : UserDirectory.NONE);
        members.remove(members.of(user));
        parties.joinData.remove(user);
        if (!isGone)
        {
            publisher.notifySession(user, 0);
            publisher.sendLeft(user, parties.id(party), change);
        }

        if (parties.size(party) == 0)
        {
            close(party);
            return;
        }
        if (parties.leaderId(party) == users.id(user))
        {
            parties.setLeader(party, members.userId(successorIn(party)));
        }
        clearReady(party);
        publisher.changed(party, change, users.id(user));
    }

    /** Lets a connected member lead instead of a lapsed user, for whom the party might wait an hour. */
    void replaceLapsedLeader(final int party)
    {
        final int successor = successorIn(party);
        if (users.isLapsed(users.byId(parties.leaderId(party))) && !members.isAway(successor))
        {
            parties.setLeader(party, members.userId(successor));
            publisher.changed(party, PartyChange.PROMOTED, members.userId(successor));
        }
    }

    /** Returns the oldest member that is connected, or else the oldest member. */
    private int successorIn(final int party)
    {
        int member = parties.firstMember(party);
        while (member != Slab.NONE && members.isAway(member))
        {
            member = members.next(member);
        }
        return member == Slab.NONE ? parties.firstMember(party) : member;
    }

    private void close(final int party)
    {
        while (invitations.countOf(parties.id(party)) > 0)
        {
            removeInvitation(invitations.firstOf(parties.id(party)));
        }
        parties.close(party);
    }

    /** Removes an invitation, and notifies the user who sees it. The caller publishes the change of the party. */
    void removeInvitation(final int invitation)
    {
        final boolean isShown = invitations.isShown(invitation);
        final long userId = invitations.userId(invitation);
        invitations.remove(invitation);
        if (isShown)
        {
            publisher.sendInvitations(users.byId(userId));
        }
    }

    /** Returns true if a member was ready. */
    boolean clearReady(final int party)
    {
        boolean wasReady = false;
        for (int member = parties.firstMember(party); member != Slab.NONE; member = members.next(member))
        {
            wasReady |= members.isReady(member);
            members.setReady(member, false);
        }
        return wasReady;
    }
}
