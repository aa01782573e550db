package io.muster.master.engine.party;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangePartyDecoder;
import io.muster.codecs.CreatePartyDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.PartyChange;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ShareWithPartyDecoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.seat.RoomCodes;
import io.muster.master.engine.settings.ClusterSettings;
import io.muster.master.engine.slab.Hash64;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.LongPredicate;

/** Applies the requests that create, join and change a party. Each method returns NONE or the refusal. */
final class PartyRequests
{
    private static final int SIZE_MIN = 2;

    private final UnsafeBuffer shared = new UnsafeBuffer(0, 0);
    private final UserDirectory users;
    private final ClusterSettings settings;
    private final PartyDirectory parties;
    private final Membership membership;
    private final Invitations invitations;
    private final PartyTickets tickets;
    private final PartyPublisher publisher;
    private final RoomCodes codes;
    private final LongPredicate isCodeTaken;

    PartyRequests(
        final Directories directories,
        final PartyDirectory parties,
        final Membership membership,
        final Invitations invitations,
        final PartyTickets tickets,
        final PartyPublisher publisher,
        final RoomCodes codes)
    {
        users = directories.users();
        settings = directories.settings();
        this.parties = parties;
        this.membership = membership;
        this.invitations = invitations;
        this.tickets = tickets;
        this.publisher = publisher;
        this.codes = codes;
        isCodeTaken = (code) -> parties.byCode(code) != PartyDirectory.NONE;
    }

    RefusalCode create(final int user, final CreatePartyDecoder request)
    {
        final int sizeMax = request.sizeMax() == 0 ? settings.inForce().partySizeMax() : request.sizeMax();
        if (sizeMax < SIZE_MIN || sizeMax > settings.inForce().partySizeMax())
        {
            return RefusalCode.LIMIT_OUT_OF_RANGE;
        }
        if (parties.of(user) != PartyDirectory.NONE)
        {
            return RefusalCode.ALREADY_IN_PARTY;
        }
        if (parties.isFull() || parties.members.isFull())
        {
            return RefusalCode.PARTIES_FULL;
        }

        final int party = parties.open(users.id(user), sizeMax, request.needsReadyRaw() == BooleanType.TRUE.value());
        if (request.isOpenRaw() == BooleanType.TRUE.value())
        {
            drawCode(user, party);
        }
        membership.add(user, party, PartyChange.CREATED);
        return RefusalCode.NONE;
    }

    private void drawCode(final int leader, final int party)
    {
        parties.setCode(party, codes.draw(leader, Hash64.of(parties.id(party), parties.revision(party)), isCodeTaken));
    }

    /** A block makes a right code count as a wrong one. */
    RefusalCode join(final int user, final long code)
    {
        if (parties.of(user) != PartyDirectory.NONE)
        {
            return RefusalCode.ALREADY_IN_PARTY;
        }
        if (!codes.mayGuess(user))
        {
            return RefusalCode.CODES_TOO_MANY;
        }

        final int party = parties.byCode(code);
        if (party != PartyDirectory.NONE && invitations.areBlocksUnknown(user, party))
        {
            return RefusalCode.BLOCKS_UNKNOWN;
        }
        if (party == PartyDirectory.NONE || invitations.isBlocked(user, party))
        {
            codes.countWrongGuess(user);
            return RefusalCode.CODE_UNKNOWN;
        }
        return membership.join(user, party);
    }

    /** Returns NONE if a user leads a party. */
    RefusalCode refusalOfLeader(final int user)
    {
        final int party = parties.of(user);
        if (party == PartyDirectory.NONE)
        {
            return RefusalCode.NOT_IN_PARTY;
        }
        return parties.leaderId(party) == users.id(user) ? RefusalCode.NONE : RefusalCode.NOT_PARTY_LEADER;
    }

    RefusalCode change(final int user, final ChangePartyDecoder request)
    {
        final int party = parties.of(user);
        if (party == PartyDirectory.NONE)
        {
            return RefusalCode.NOT_IN_PARTY;
        }

        switch (request.action())
        {
            case LEAVE -> membership.remove(user, party, PartyChange.LEFT, false);
            case READY -> setReady(user, party, true);
            case NOT_READY -> setReady(user, party, false);
            case CANCEL_TICKET -> tickets.cancel(party, user);
            default ->
            {
                return changeAsLeader(user, party, request);
            }
        }
        return RefusalCode.NONE;
    }

    private void setReady(final int user, final int party, final boolean isReady)
    {
        final int member = parties.members.of(user);
        if (parties.members.isReady(member) != isReady)
        {
            parties.members.setReady(member, isReady);
            publisher.changed(party, PartyChange.READY, users.id(user));
        }
    }

    private RefusalCode changeAsLeader(final int user, final int party, final ChangePartyDecoder request)
    {
        final RefusalCode refusal = refusalOfLeader(user);
        return refusal != RefusalCode.NONE ? refusal : switch (request.action())
        {
            case KICK -> kick(user, party, users.byId(request.userId()));
            case PROMOTE -> promote(user, party, users.byId(request.userId()));
            case WITHDRAW -> invitations.withdraw(party, request.userId());
            case OPEN -> setOpen(user, party, true);
            case CLOSE -> setOpen(user, party, false);
            default -> RefusalCode.FRAME_MALFORMED;
        };
    }

    /** An open party gets a new code, so that the kicked user cannot return. */
    private RefusalCode kick(final int leader, final int party, final int user)
    {
        if (!isOtherMember(leader, party, user))
        {
            return RefusalCode.PARTY_MEMBER_UNKNOWN;
        }

        if (parties.code(party) != Keyword.NONE)
        {
            drawCode(leader, party);
        }
        membership.remove(user, party, PartyChange.KICKED, false);
        return RefusalCode.NONE;
    }

    private RefusalCode promote(final int leader, final int party, final int user)
    {
        if (!isOtherMember(leader, party, user))
        {
            return RefusalCode.PARTY_MEMBER_UNKNOWN;
        }

        parties.setLeader(party, users.id(user));
        publisher.changed(party, PartyChange.PROMOTED, users.id(user));
        membership.replaceLapsedLeader(party);
        return RefusalCode.NONE;
    }

    private boolean isOtherMember(final int leader, final int party, final int user)
    {
        return user != UserDirectory.NONE && user != leader && parties.of(user) == party;
    }

    private RefusalCode setOpen(final int leader, final int party, final boolean isOpen)
    {
        if (isOpen)
        {
            drawCode(leader, party);
        }
        else
        {
            parties.setCode(party, Keyword.NONE);
        }
        publisher.changed(party, PartyChange.CODE, users.id(leader));
        return RefusalCode.NONE;
    }

    RefusalCode share(final int user, final ShareWithPartyDecoder request)
    {
        final RefusalCode refusal = refusalOfLeader(user);
        if (refusal == RefusalCode.NONE)
        {
            request.wrapShared(shared);
            parties.share(parties.of(user), shared);
            publisher.changed(parties.of(user), PartyChange.SHARED, users.id(user));
        }
        return refusal;
    }
}
