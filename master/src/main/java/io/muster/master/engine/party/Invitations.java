package io.muster.master.engine.party;

import io.muster.codecs.AnswerPartyInvitationDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.InviteToPartyDecoder;
import io.muster.codecs.PartyChange;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.seat.PartyLimits;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.PlayerName;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.friend.Blocks;
import io.muster.master.engine.friend.Presences;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Slab;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Invites users to parties, and ends invitations. A block hides an invitation from the invited user, while the party
 * sees an invitation that is never answered. So the leader cannot tell that it is blocked.
 */
final class Invitations
{
    /** Further invitations expire at the next tick. */
    private static final int EXPIRED_PER_TICK_MAX = 256;

    private final UnsafeBuffer name = new UnsafeBuffer(0, 0);
    private final UserDirectory users;
    private final FeatureLevel level;
    private final PartyDirectory parties;
    private final InvitationDirectory invitations;
    private final Membership membership;
    private final PartyPublisher publisher;
    private final Blocks blocks;
    private final Presences presences;
    private final LogClock clock;

    Invitations(
        final Directories directories,
        final PartyDirectory parties,
        final Membership membership,
        final PartyPublisher publisher,
        final Blocks blocks,
        final Presences presences,
        final LogClock clock)
    {
        users = directories.users();
        level = directories.settings().level();
        this.parties = parties;
        invitations = parties.invitations;
        this.membership = membership;
        this.publisher = publisher;
        this.blocks = blocks;
        this.presences = presences;
        this.clock = clock;
    }

    /** Invites a user, unless the user is invited already. */
    RefusalCode invite(final int party, final InviteToPartyDecoder request)
    {
        final int user = userOf(request);
        if (user != UserDirectory.NONE && parties.of(user) == party)
        {
            return RefusalCode.ALREADY_IN_PARTY;
        }
        if (user == UserDirectory.NONE || users.isLapsed(user) ||
            users.accountId(user) != 0 && presences.isInvisible(users.accountId(user)))
        {
            return RefusalCode.USER_UNKNOWN;
        }
        if (invitations.find(parties.id(party), users.id(user)) != Slab.NONE)
        {
            return RefusalCode.NONE;
        }
        if (parties.size(party) >= parties.sizeMax(party))
        {
            return RefusalCode.PARTY_FULL;
        }
        if (invitations.isFull() || invitations.countOf(parties.id(party)) >= PartyLimits.INVITATIONS_SENT_MAX ||
            invitations.countShownTo(users.id(user)) >= PartyLimits.INVITATIONS_RECEIVED_MAX)
        {
            return RefusalCode.PARTY_INVITATIONS_FULL;
        }

        if (areBlocksUnknown(user, party))
        {
            return RefusalCode.BLOCKS_UNKNOWN;
        }

        final boolean isShown = !isBlocked(user, party);
        invitations.add(parties.id(party), users.id(user), isShown, clock.nowMs() + PartyLimits.INVITATION_MS);
        if (isShown)
        {
            publisher.sendInvitations(user);
        }
        publisher.changed(party, PartyChange.INVITED, users.id(user));
        return RefusalCode.NONE;
    }

    private int userOf(final InviteToPartyDecoder request)
    {
        if (request.userId() != 0)
        {
            return users.byId(request.userId());
        }
        if (request.accountId() != 0)
        {
            return users.byAccount(request.accountId());
        }
        request.wrapName(name);
        return PlayerName.refusalOf(name) == RefusalCode.NONE ? users.byName(name) : UserDirectory.NONE;
    }

    /** True if there is a block between a user and a member of a party. Below level 6 only the leader counts. */
    boolean isBlocked(final int user, final int party)
    {
        for (int it = parties.firstMember(party); it != Slab.NONE; it = parties.members.next(it))
        {
            if ((level.has(Capability.SANCTIONS) || parties.members.userId(it) == parties.leaderId(party)) &&
                blocks.isBetween(users.accountId(user), users.accountId(parties.members.user(it))))
            {
                return true;
            }
        }

        return false;
    }

    /** True if the master cannot tell whether there is a block between a user and a member of a party. */
    boolean areBlocksUnknown(final int user, final int party)
    {
        int it = parties.firstMember(party);
        while (it != Slab.NONE && !blocks.isUnknown(users.accountId(user), users.accountId(parties.members.user(it))))
        {
            it = parties.members.next(it);
        }
        return it != Slab.NONE;
    }

    /** An invitation stays open if the user cannot join yet. */
    RefusalCode answer(final int user, final AnswerPartyInvitationDecoder request)
    {
        final int party = parties.byId(request.partyId());
        final int invitation =
            party == PartyDirectory.NONE ? Slab.NONE : invitations.find(request.partyId(), users.id(user));
        if (invitation == Slab.NONE || !invitations.isShown(invitation))
        {
            return RefusalCode.PARTY_INVITATION_UNKNOWN;
        }
        if (request.isAcceptedRaw() == BooleanType.TRUE.value())
        {
            if (areBlocksUnknown(user, party))
            {
                return RefusalCode.BLOCKS_UNKNOWN;
            }
            return isBlocked(user, party) ? RefusalCode.PARTY_INVITATION_UNKNOWN : membership.join(user, party);
        }

        end(invitation, PartyChange.DECLINED);
        return RefusalCode.NONE;
    }

    RefusalCode withdraw(final int party, final long userId)
    {
        final int invitation = invitations.find(parties.id(party), userId);
        if (invitation == Slab.NONE)
        {
            return RefusalCode.PARTY_INVITATION_UNKNOWN;
        }

        end(invitation, PartyChange.WITHDRAWN);
        return RefusalCode.NONE;
    }

    void expire()
    {
        int invitation = invitations.firstExpired(clock.nowMs());
        for (int left = EXPIRED_PER_TICK_MAX; left > 0 && invitation != Slab.NONE; left--)
        {
            end(invitation, PartyChange.WITHDRAWN);
            invitation = invitations.firstExpired(clock.nowMs());
        }
    }

    /** Ends the invitations of a user that is about to be removed, without a message to that user. */
    void removeAllOf(final int user)
    {
        while (invitations.countShownTo(users.id(user)) > 0)
        {
            final int invitation = invitations.firstShownTo(users.id(user));
            invitations.hide(invitation);
            end(invitation, PartyChange.WITHDRAWN);
        }
    }

    private void end(final int invitation, final PartyChange change)
    {
        final int party = parties.byId(invitations.partyId(invitation));
        final long userId = invitations.userId(invitation);
        membership.removeInvitation(invitation);
        publisher.changed(party, change, userId);
    }

    /** Hides the invitations of an account to parties with whose members it has a block. */
    void hideBlocked(final long accountId)
    {
        final int user = invitations.isEmpty() ? UserDirectory.NONE : users.byAccount(accountId);
        if (user == UserDirectory.NONE)
        {
            return;
        }

        final int shown = invitations.countShownTo(users.id(user));
        int invitation = invitations.firstShownTo(users.id(user));
        while (invitation != Slab.NONE)
        {
            final int next = invitations.nextShown(invitation);
            if (isBlocked(user, parties.byId(invitations.partyId(invitation))))
            {
                invitations.hide(invitation);
            }
            invitation = next;
        }
        if (invitations.countShownTo(users.id(user)) < shown)
        {
            publisher.sendInvitations(user);
        }
    }
}
