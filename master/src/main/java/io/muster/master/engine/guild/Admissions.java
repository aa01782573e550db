package io.muster.master.engine.guild;

import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.GuildPermission;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.event.CauseText;
import io.muster.master.engine.friend.Blocks;
import io.muster.master.engine.log.LogClock;
import org.agrona.DirectBuffer;

/**
 * Applies the requests about invitations and applications. An account becomes a member only if both the account and
 * the guild have agreed. Each method checks first, and changes nothing unless it returns NONE.
 */
final class Admissions
{
    private final GuildDirectory guilds;
    private final GuildOffers offers;
    private final Rosters rosters;
    private final GuildEvents events;
    private final Blocks blocks;
    private final LogClock clock;

    Admissions(
        final GuildDirectory guilds,
        final GuildOffers offers,
        final Rosters rosters,
        final GuildEvents events,
        final Blocks blocks,
        final LogClock clock)
    {
        this.guilds = guilds;
        this.offers = offers;
        this.rosters = rosters;
        this.events = events;
        this.blocks = blocks;
        this.clock = clock;
    }

    /** An invitation across a block is dropped with the usual reply, so that the reply does not reveal the block. */
    RefusalCode invite(final int guild, final long actorId, final long accountId, final DirectBuffer reason)
    {
        RefusalCode code = rosters.isMuted(GuildDirectory.NONE, actorId) ?
            RefusalCode.MUTED : rosters.refusalOf(guild, actorId, GuildPermission.INVITE);
        if (code == RefusalCode.NONE)
        {
            code = accountId > 0 ? refusalOfOffer(guild, GuildAction.INVITE, accountId) : RefusalCode.ACCOUNT_UNKNOWN;
        }
        if (code == RefusalCode.NONE && blocks.isUnknown(actorId, accountId))
        {
            return RefusalCode.BLOCKS_UNKNOWN;
        }
        if (code == RefusalCode.NONE && !blocks.isBetween(actorId, accountId))
        {
            open(guild, GuildAction.INVITE, actorId, accountId, reason);
            events.notifyOffer(guild, GuildAction.INVITE, actorId, accountId);
        }
        return code;
    }

    RefusalCode apply(final int guild, final long actorId, final DirectBuffer reason)
    {
        if (offers.find(GuildAction.INVITE, guilds.id(guild), actorId) != GuildOffers.NONE)
        {
            return join(guild, GuildAction.ACCEPT_INVITATION, actorId, actorId, reason);
        }
        if (rosters.isUnwelcome(guild, actorId))
        {
            return RefusalCode.GUILD_CLOSED;
        }
        if (guilds.admission(guild) == GuildAdmission.OPEN)
        {
            return join(guild, GuildAction.JOIN, actorId, actorId, reason);
        }
        final RefusalCode code = guilds.admission(guild) == GuildAdmission.BY_INVITATION ?
            RefusalCode.GUILD_CLOSED : refusalOfOffer(guild, GuildAction.APPLY, actorId);
        if (code == RefusalCode.NONE)
        {
            open(guild, GuildAction.APPLY, actorId, actorId, reason);
        }
        return code;
    }

    private RefusalCode refusalOfOffer(final int guild, final GuildAction kind, final long accountId)
    {
        final RefusalCode code = rosters.refusalOfJoin(guild, accountId);
        if (code != RefusalCode.NONE)
        {
            return code;
        }
        if (offers.find(kind, guilds.id(guild), accountId) != GuildOffers.NONE)
        {
            return RefusalCode.GUILD_OFFER_PENDING;
        }
        return offers.hasRoom(kind, guilds.id(guild), accountId) ? RefusalCode.NONE : RefusalCode.GUILD_OFFERS_FULL;
    }

    private void open(
        final int guild, final GuildAction kind, final long actorId, final long accountId, final DirectBuffer reason)
    {
        offers.add(kind, guilds.id(guild), accountId, actorId, clock.nowMs());
        events.begin(guild, kind, actorId, accountId);
        events.publish(guild, reason);
    }

    /** Applies the decision of an account about its own invitation or application. */
    RefusalCode decideOwn(final int guild, final GuildAction action, final long actorId, final DirectBuffer reason)
    {
        final GuildAction kind = action == GuildAction.WITHDRAW_APPLICATION ? GuildAction.APPLY : GuildAction.INVITE;
        final int offer = offers.find(kind, guilds.id(guild), actorId);
        if (offer == GuildOffers.NONE)
        {
            return RefusalCode.GUILD_OFFER_UNKNOWN;
        }
        if (action == GuildAction.ACCEPT_INVITATION)
        {
            return join(guild, action, actorId, actorId, reason);
        }
        close(offer, action, actorId, reason);
        return RefusalCode.NONE;
    }

    /** Applies the decision of a member about the invitation or application of an account. */
    RefusalCode decide(
        final int guild, final GuildAction action, final long actorId, final long accountId, final DirectBuffer reason)
    {
        final boolean isInvitation = action == GuildAction.WITHDRAW_INVITATION;
        final RefusalCode code =
            rosters.refusalOf(guild, actorId, isInvitation ? GuildPermission.INVITE : GuildPermission.ACCEPT);
        if (code != RefusalCode.NONE)
        {
            return code;
        }
        final int offer =
            offers.find(isInvitation ? GuildAction.INVITE : GuildAction.APPLY, guilds.id(guild), accountId);
        if (offer == GuildOffers.NONE)
        {
            return RefusalCode.GUILD_OFFER_UNKNOWN;
        }
        if (action == GuildAction.ACCEPT_APPLICATION)
        {
            return join(guild, action, actorId, accountId, reason);
        }
        close(offer, action, actorId, reason);
        events.notifyOffer(guild, action, actorId, accountId);
        return RefusalCode.NONE;
    }

    private RefusalCode join(
        final int guild, final GuildAction action, final long actorId, final long accountId, final DirectBuffer reason)
    {
        final RefusalCode code = rosters.refusalOfJoin(guild, accountId);
        if (code == RefusalCode.NONE)
        {
            rosters.join(guild, action, actorId, accountId, reason);
        }
        return code;
    }

    /** Declines the invitations that one account has from another. */
    void declineFrom(final long accountId, final long senderId)
    {
        int offer = offers.byAccount.first(accountId);
        while (offer != GuildOffers.NONE)
        {
            final int next = offers.byAccount.next(offer);
            if (offers.kind(offer) == GuildAction.INVITE && offers.senderId(offer) == senderId)
            {
                close(offer, GuildAction.DECLINE_INVITATION, accountId, CauseText.NONE);
            }
            offer = next;
        }
    }

    private void close(final int offer, final GuildAction action, final long actorId, final DirectBuffer reason)
    {
        final int guild = guilds.byId(offers.guildId(offer));
        events.begin(guild, action, actorId, offers.accountId(offer));
        offers.remove(offer);
        events.publish(guild, reason);
    }
}
