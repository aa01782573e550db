package io.muster.master.engine.party;

import io.muster.codecs.AnswerPartyInvitationDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.ChangePartyDecoder;
import io.muster.codecs.ChatKind;
import io.muster.codecs.CreatePartyDecoder;
import io.muster.codecs.CreateRoomDecoder;
import io.muster.codecs.InviteToPartyDecoder;
import io.muster.codecs.JoinPartyDecoder;
import io.muster.codecs.JoinRoomByFilterDecoder;
import io.muster.codecs.JoinRoomDecoder;
import io.muster.codecs.PartyChange;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SetPartyJoinDataDecoder;
import io.muster.codecs.ShareWithPartyDecoder;
import io.muster.codecs.SubmitPartyTicketDecoder;
import io.muster.codecs.world.ChatChannels;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.feature.SeatFeature;
import io.muster.master.engine.friend.Presences;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.match.Matchmaking;
import io.muster.master.engine.moderation.Mutes;
import io.muster.master.engine.moderation.Sanctions;
import io.muster.master.engine.seat.Companions;
import io.muster.master.engine.seat.SeatRequests;
import io.muster.master.engine.slab.Slab;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.IntPredicate;

/**
 * The master's part of parties. It handles the requests of players, and follows their connections and seats. A party
 * belongs to users and not to connections, so a member stays until the master removes its user.
 */
public final class Parties implements SeatFeature
{
    private final UnsafeBuffer joinData = new UnsafeBuffer(0, 0);
    private final Directories directories;
    private final UserDirectory users;
    private final PartyDirectory parties;
    private final MemberDirectory members;
    private final PartyPublisher publisher;
    private final PartyTickets tickets;
    private final Membership membership;
    private final Invitations invitations;
    private final PartyRequests requests;
    private final PartySeats seats;
    private final Mutes mutes;
    private final SeatRequests seatRequests;
    private final IntPredicate isFree;

    /** @param directories receives the tables of parties. */
    public Parties(
        final Directories directories,
        final Events events,
        final Matchmaking matchmaking,
        final SeatRequests seatRequests,
        final Sanctions sanctions,
        final Presences presences,
        final LogClock clock)
    {
        this.directories = directories;
        this.seatRequests = seatRequests;
        isFree = (user) -> seatRequests.refusalOfMember(user) == RefusalCode.NONE;
        users = directories.users();
        parties = new PartyDirectory(directories.tables(), users);
        members = parties.members;
        publisher = new PartyPublisher(directories, events, parties, clock);
        tickets = new PartyTickets(users, parties, matchmaking, publisher);
        membership = new Membership(users, parties, tickets, publisher);
        invitations = new Invitations(
            directories, parties, membership, publisher, sanctions.blocks(), presences, clock);
        requests = new PartyRequests(
            directories, parties, membership, invitations, tickets, publisher, seatRequests.codes());
        seats = new PartySeats(directories, parties, seatRequests, publisher);
        mutes = sanctions.mutes();
        matchmaking.serve(tickets);
    }

    public void on(final int user, final CreatePartyDecoder request)
    {
        publisher.reply(user, requests.create(user, request));
    }

    public void on(final int user, final InviteToPartyDecoder request)
    {
        final RefusalCode refusal = requests.refusalOfLeader(user);
        publisher.reply(user, refusal == RefusalCode.NONE ? invitations.invite(parties.of(user), request) : refusal);
    }

    public void on(final int user, final AnswerPartyInvitationDecoder request)
    {
        publisher.reply(user, invitations.answer(user, request));
    }

    public void on(final int user, final JoinPartyDecoder request)
    {
        publisher.reply(user, requests.join(user, request.code()));
    }

    public void on(final int user, final ChangePartyDecoder request)
    {
        publisher.reply(user, requests.change(user, request));
    }

    public void on(final int user, final ShareWithPartyDecoder request)
    {
        final boolean isMuted = request.sharedLength() > 0 &&
            mutes.silences(users.accountId(user), ChatChannels.of(ChatKind.PARTY, partyIdOf(user)));
        publisher.reply(user, isMuted ? RefusalCode.MUTED : requests.share(user, request));
    }

    public void on(final int user, final SetPartyJoinDataDecoder request)
    {
        request.wrapJoinData(joinData);
        publisher.reply(user, parties.of(user) == PartyDirectory.NONE ? RefusalCode.NOT_IN_PARTY :
            parties.joinData.set(user, joinData) ? RefusalCode.NONE : RefusalCode.PARTIES_FULL);
    }

    public void on(final int user, final SubmitPartyTicketDecoder request)
    {
        final RefusalCode refusal = refusalOfPlay(user);
        publisher.reply(
            user, refusal == RefusalCode.NONE ? tickets.submit(parties.of(user), request.queues()) : refusal);
    }

    public void on(final int user, final CreateRoomDecoder request)
    {
        if (admitToPlay(user))
        {
            seats.on(user, request);
        }
    }

    public void on(final int user, final JoinRoomDecoder request)
    {
        if (request.isSpectator() == BooleanType.TRUE)
        {
            publisher.reply(user, RefusalCode.FRAME_MALFORMED);
        }
        else if (admitToPlay(user))
        {
            seats.on(user, request);
        }
    }

    public void on(final int user, final JoinRoomByFilterDecoder request)
    {
        if (admitToPlay(user))
        {
            seats.on(user, request);
        }
    }

    /** Returns true if a user leads a party whose members can all take a seat. Otherwise refuses the request. */
    private boolean admitToPlay(final int user)
    {
        RefusalCode refusal = refusalOfPlay(user);
        refusal = refusal == RefusalCode.NONE ? seats.checkJourney(user, parties.of(user)) : refusal;
        if (refusal != RefusalCode.NONE)
        {
            publisher.reply(user, refusal);
        }
        return refusal == RefusalCode.NONE;
    }

    private RefusalCode refusalOfPlay(final int user)
    {
        RefusalCode refusal = requests.refusalOfLeader(user);
        refusal = refusal == RefusalCode.NONE ? seatRequests.refusalOfMember(user) : refusal;
        return refusal == RefusalCode.NONE ? seats.checkMembers(user, parties.of(user), isFree) : refusal;
    }

    /**
     * Checks that a user leads a party whose other members are free and ready, and lists them as {@link #companions}.
     *
     * @param isSeatFree true for a member that may leave the seat that it has.
     */
    public RefusalCode gather(final int leader, final IntPredicate isSeatFree)
    {
        final RefusalCode refusal = requests.refusalOfLeader(leader);
        return refusal == RefusalCode.NONE ? seats.checkMembers(leader, parties.of(leader), isSeatFree) : refusal;
    }

    /** Returns the list that {@link #gather} has filled. It is valid until the next request of a party. */
    public Companions companions()
    {
        return seats.companions();
    }

    /** Returns the join data that a member has set, or an empty buffer. It is valid until the next call. */
    public DirectBuffer joinDataOf(final int user)
    {
        return parties.joinData.of(user);
    }

    /** Returns the leader of the party of a user, which must have a party. */
    public int leaderOf(final int user)
    {
        return users.byId(parties.leaderId(parties.of(user)));
    }

    /** Leaves out ids that an earlier history of the cluster may have used. They name channels of the chat too. */
    public void skipIds(final long count)
    {
        parties.skipIds(count);
    }

    /** Returns the party of a user, or 0. */
    public long partyIdOf(final int user)
    {
        return parties.of(user) == Slab.NONE ? 0 : parties.id(parties.of(user));
    }

    /** Replaces the contents of a list with the other users of a user's party. */
    public void listOthers(final int user, final IntArrayList others)
    {
        others.clear();
        final int party = parties.of(user);
        for (int it = party == Slab.NONE ? party : parties.firstMember(party); it != Slab.NONE; it = members.next(it))
        {
            if (members.user(it) != user)
            {
                others.addInt(members.user(it));
            }
        }
    }

    @Override
    public void tick()
    {
        invitations.expire();
        publisher.tick();
    }

    @Override
    public void onUserEntered(final int user)
    {
        final int member = members.of(user);
        if (member != Slab.NONE)
        {
            publisher.notifySession(user, members.partyId(member));
        }
    }

    /**
     * Sends the party and the invitations again, since the client may have restarted. If the mailbox has dropped
     * messages, the end of the party or of the last invitation may be among them.
     */
    @Override
    public void onUserResumed(final int user)
    {
        if (!parties.wasUsed())
        {
            return;
        }

        final boolean hasLostMessages = users.replies().resyncSeq(user) != 0;
        final int member = members.of(user);
        if (member != Slab.NONE && members.isAway(member))
        {
            members.setAway(member, false);
            publisher.changed(parties.of(user), PartyChange.BACK, users.id(user));
            membership.replaceLapsedLeader(parties.of(user));
        }
        else if (member != Slab.NONE)
        {
            publisher.resend(member);
        }
        else if (hasLostMessages)
        {
            publisher.sendLeft(user, 0, PartyChange.NONE);
        }
        if (hasLostMessages || parties.invitations.countShownTo(users.id(user)) > 0)
        {
            publisher.sendInvitations(user);
        }
    }

    @Override
    public void onUserRenamed(final int user)
    {
        final int party = parties.of(user);
        if (party != PartyDirectory.NONE)
        {
            publisher.renamed(party, users.id(user));
        }
    }

    @Override
    public void onUserDetached(final int user)
    {
        final int member = members.of(user);
        if (member != Slab.NONE)
        {
            members.setAway(member, true);
            members.setBehind(member, false);
            publisher.changed(parties.of(user), PartyChange.AWAY, users.id(user));
        }
    }

    @Override
    public void onUserLapsed(final int user)
    {
        final int party = parties.of(user);
        if (party != PartyDirectory.NONE && directories.settings().level().has(Capability.PARTIES_OF_KEPT_SEATS))
        {
            membership.replaceLapsedLeader(party);
        }
        else if (party != PartyDirectory.NONE)
        {
            membership.remove(user, party, PartyChange.GONE, false);
        }
    }

    @Override
    public void onUserRemoved(final int user)
    {
        final int party = parties.of(user);
        if (party != PartyDirectory.NONE)
        {
            membership.remove(user, party, PartyChange.GONE, true);
        }
        invitations.removeAllOf(user);
    }

    /** The members that are seated together all have their seats by now, so only the first call finds a change. */
    @Override
    public void onSeatGranted(final int user)
    {
        final int party = parties.of(user);
        if (party == PartyDirectory.NONE || directories.keepsTicket(user))
        {
            return;
        }

        final boolean wasQueued = tickets.end(party, RefusalCode.PARTY_MEMBER_BUSY, UserDirectory.NONE);
        if (membership.clearReady(party) || wasQueued)
        {
            publisher.changed(party, PartyChange.SEATED, users.id(user));
        }
    }

    @Override
    public void onPartyRefused(final long partyId, final long userId, final RefusalCode code)
    {
        final int party = parties.byId(partyId);
        if (party != PartyDirectory.NONE)
        {
            publisher.changed(party, PartyChange.SEATS_REFUSED, userId, code);
        }
    }

    @Override
    public void onBlocked(final long accountId, final long blockedId)
    {
        invitations.hideBlocked(accountId);
        invitations.hideBlocked(blockedId);
    }
}
