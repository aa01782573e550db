package io.muster.master.engine.party;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.PartyChange;
import io.muster.codecs.PartyChangedEncoder;
import io.muster.codecs.PartyInvitationsChangedEncoder;
import io.muster.codecs.PartyMembersNamedEncoder;
import io.muster.codecs.PartyRequestAppliedEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserPartyChangedEncoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.CauseText;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.event.PlayerMessages;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.mailbox.MailboxMessage;
import io.muster.master.engine.slab.Slab;

/**
 * Sends the state of parties to their members, and invitations to the invited. Each message has a whole state, so a
 * mailbox keeps only the newest one, and a member that is away gets none until it returns.
 * <p>
 * The loss of a session node changes thousands of parties in one command, which would overflow the outboxes of the
 * other nodes. So nothing is sent to a node whose outbox is half full. Its members get the state at a later tick.
 */
final class PartyPublisher
{
    /** Further members that are behind wait for the next tick. */
    private static final int RESENT_PER_TICK_MAX = 1_024;

    private final PartyChangedEncoder state = new PartyChangedEncoder();
    private final PartyMembersNamedEncoder names = new PartyMembersNamedEncoder();
    private final PartyInvitationsChangedEncoder list = new PartyInvitationsChangedEncoder();
    private final PartyRequestAppliedEncoder applied = new PartyRequestAppliedEncoder();
    private final UserPartyChangedEncoder userParty = new UserPartyChangedEncoder();
    private final UserDirectory users;
    private final NodeDirectory nodes;
    private final PartyDirectory parties;
    private final MemberDirectory members;
    private final InvitationDirectory invitations;
    private final PlayerMessages players;
    private final OutboxWriter outboxes;
    private final LogClock clock;

    PartyPublisher(
        final Directories directories, final Events events, final PartyDirectory parties, final LogClock clock)
    {
        users = directories.users();
        nodes = directories.nodes();
        this.parties = parties;
        members = parties.members;
        invitations = parties.invitations;
        players = events.players();
        outboxes = events.outboxes();
        this.clock = clock;
    }

    /** Counts a change of a party, and sends the new state to its members. */
    void changed(final int party, final PartyChange change, final long userId)
    {
        changed(party, change, userId, RefusalCode.NONE);
    }

    void changed(final int party, final PartyChange change, final long userId, final RefusalCode code)
    {
        parties.countChange(party);
        for (int member = parties.firstMember(party); member != Slab.NONE; member = members.next(member))
        {
            if (members.isAway(member))
            {
                continue;
            }
            if (!hasRoom(member))
            {
                members.setBehind(member, true);
                continue;
            }

            final int user = members.user(member);
            if (members.isBehind(member) || change == PartyChange.CREATED || change == PartyChange.JOINED ||
                change == PartyChange.BACK && members.userId(member) == userId)
            {
                sendNames(user, party);
                members.setBehind(member, false);
            }
            sendState(user, party, change, userId, code);
        }
    }

    /** Sends a member's new name to the party, and that of a leader also to the invited. */
    void renamed(final int party, final long userId)
    {
        for (int member = parties.firstMember(party); member != Slab.NONE; member = members.next(member))
        {
            members.setBehind(member, !members.isAway(member));
        }
        changed(party, PartyChange.NONE, userId);
        for (int it = invitations.firstOf(parties.id(party)); it != Slab.NONE; it = invitations.nextOfParty(it))
        {
            if (invitations.isShown(it) && parties.leaderId(party) == userId)
            {
                sendInvitations(users.byId(invitations.userId(it)));
            }
        }
    }

    private boolean hasRoom(final int member)
    {
        return nodes.byId(users.nodeId(members.user(member))).isResponsive();
    }

    /** Sends the state to some of the members that are behind. The others go to the end of the list. */
    void tick()
    {
        for (int left = Math.min(members.countBehind(), RESENT_PER_TICK_MAX); left > 0; left--)
        {
            final int member = members.firstBehind();
            if (hasRoom(member))
            {
                resend(member);
            }
            else
            {
                members.setBehind(member, false);
                members.setBehind(member, true);
            }
        }
    }

    /** Sends a connected member all that it needs to know of its party. */
    void resend(final int member)
    {
        final int user = members.user(member);
        final int party = parties.byId(members.partyId(member));
        members.setBehind(member, false);
        sendNames(user, party);
        sendState(user, party, PartyChange.NONE, 0, RefusalCode.NONE);
    }

    private void sendNames(final int user, final int party)
    {
        final PartyMembersNamedEncoder.MembersEncoder group =
            names.wrapAndApplyHeader(players.buffer(), 0, players.header()).membersCount(parties.size(party));
        for (int member = parties.firstMember(party); member != Slab.NONE; member = members.next(member))
        {
            final int named = members.user(member);
            group.next().userId(users.id(named)).accountId(users.accountId(named))
                .putName(users.nameBuffer(named), users.nameOffset(named), users.nameLength(named));
        }
        players.notify(
            user, MailboxMessage.PARTY_NAMES, PartyMembersNamedEncoder.eventSeqEncodingOffset(), names.limit());
    }

    private void sendState(
        final int user, final int party, final PartyChange change, final long userId, final RefusalCode code)
    {
        final long partyId = parties.id(party);
        final PartyChangedEncoder.MembersEncoder group = begin(partyId, change, userId, code)
            .revision(parties.revision(party))
            .leaderId(parties.leaderId(party))
            .code(parties.code(party))
            .ticketId(parties.ticketId(party))
            .sizeMax((short)parties.sizeMax(party))
            .needsReady(flag(parties.needsReady(party)))
            .membersCount(parties.size(party));
        for (int member = parties.firstMember(party); member != Slab.NONE; member = members.next(member))
        {
            group.next().userId(members.userId(member))
                .isReady(flag(members.isReady(member)))
                .isAway(flag(members.isAway(member)));
        }
        final PartyChangedEncoder.InvitedEncoder invited = state.invitedCount(invitations.countOf(partyId));
        for (int it = invitations.firstOf(partyId); it != Slab.NONE; it = invitations.nextOfParty(it))
        {
            invited.next().userId(invitations.userId(it));
        }
        final int queueCount = parties.queueCount(party);
        final PartyChangedEncoder.QueuesEncoder queues = state.queuesCount(queueCount);
        for (int i = 0; i < queueCount; i++)
        {
            queues.next().queue(parties.queue(party, i));
        }
        parties.putShared(party, state);
        players.notify(user, MailboxMessage.PARTY, PartyChangedEncoder.eventSeqEncodingOffset(), state.limit());
    }

    /** Tells a user that it is in no party. @param partyId of its last party, or 0 if that is not known. */
    void sendLeft(final int user, final long partyId, final PartyChange change)
    {
        begin(partyId, change, users.id(user), RefusalCode.NONE)
            .revision(0).leaderId(0).code(Keyword.NONE).ticketId(0).sizeMax((short)0).needsReady(BooleanType.FALSE);
        state.membersCount(0);
        state.invitedCount(0);
        state.queuesCount(0);
        state.putShared(CauseText.NONE, 0, 0);
        players.notify(user, MailboxMessage.PARTY, PartyChangedEncoder.eventSeqEncodingOffset(), state.limit());
    }

    private PartyChangedEncoder begin(
        final long partyId, final PartyChange change, final long userId, final RefusalCode code)
    {
        return state.wrapAndApplyHeader(players.buffer(), 0, players.header())
            .partyId(partyId).change(change).userId(userId).refusal(code);
    }

    private static BooleanType flag(final boolean isSet)
    {
        return isSet ? BooleanType.TRUE : BooleanType.FALSE;
    }

    /** Sends a user its open invitations. */
    void sendInvitations(final int user)
    {
        final long userId = users.id(user);
        final PartyInvitationsChangedEncoder.InvitationsEncoder group = list
            .wrapAndApplyHeader(players.buffer(), 0, players.header())
            .invitationsCount(invitations.countShownTo(userId));
        for (int it = invitations.firstShownTo(userId); it != Slab.NONE; it = invitations.nextShown(it))
        {
            final int leader = users.byId(parties.leaderId(parties.byId(invitations.partyId(it))));
            group.next().partyId(invitations.partyId(it))
                .leaderId(users.id(leader))
                .leaderAccountId(users.accountId(leader))
                .expiresInMs((int)Math.max(0, invitations.untilMs(it) - clock.nowMs()))
                .putLeaderName(users.nameBuffer(leader), users.nameOffset(leader), users.nameLength(leader));
        }
        players.notify(user, MailboxMessage.PARTY_INVITATIONS,
            PartyInvitationsChangedEncoder.eventSeqEncodingOffset(), list.limit());
    }

    /** Sends the party of a user to its session node. @param partyId 0 for none. */
    void notifySession(final int user, final long partyId)
    {
        userParty.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()).userId(users.id(user)).partyId(partyId);
        outboxes.send(nodes.byId(users.nodeId(user)), userParty.limit());
    }

    /** Replies to the latest request of a user. The reply to a request that was applied follows its effects. */
    void reply(final int user, final RefusalCode code)
    {
        if (code != RefusalCode.NONE)
        {
            players.refuse(user, code);
            return;
        }

        final int member = members.of(user);
        if (member != Slab.NONE && members.isBehind(member))
        {
            resend(member);
        }
        applied.wrapAndApplyHeader(players.buffer(), 0, players.header());
        players.reply(user, PartyRequestAppliedEncoder.requestSeqEncodingOffset(),
            PartyRequestAppliedEncoder.eventSeqEncodingOffset(), applied.limit());
    }
}
