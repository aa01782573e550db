package io.muster.master.engine.guild;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.ChangeGuildDecoder;
import io.muster.codecs.DefineGuildRankDecoder;
import io.muster.codecs.DescribeGuildDecoder;
import io.muster.codecs.EndGuildTransferDecoder;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildPermission;
import io.muster.codecs.NameGuildDecoder;
import io.muster.codecs.OverruleGuildDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RenameGuildDecoder;
import io.muster.codecs.TransferGuildAssetDecoder;
import io.muster.codecs.world.StoreLimits;
import io.muster.master.engine.asset.Assets;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GuildMembers;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.PlayerName;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.CauseText;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.feature.SeatFeature;
import io.muster.master.engine.feed.Feed;
import io.muster.master.engine.friend.Presences;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.moderation.Sanctions;
import io.muster.master.engine.settings.ClusterSettings;
import org.agrona.concurrent.UnsafeBuffer;

/** Applies the requests and commands about guilds, and follows the users of their members. */
public final class Guilds implements SeatFeature
{
    private final UnsafeBuffer text = new UnsafeBuffer(0, 0);
    private final UserDirectory users;
    private final ClusterSettings settings;
    private final Assets assets;
    private final GuildMembers members;
    private final GuildDirectory guilds;
    private final GuildOffers offers;
    private final GuildEvents guildEvents;
    private final MemberStates states;
    private final Rosters rosters;
    private final Admissions admissions;
    private final Charters charters;
    private final GuildQueries queries;
    private final Presences presences;
    private final LogClock clock;

    /** @param directories receives the tables of guilds and of offers. */
    public Guilds(
        final Directories directories,
        final Events events,
        final Assets assets,
        final Feed feed,
        final Sanctions sanctions,
        final Presences presences,
        final LogClock clock)
    {
        users = directories.users();
        settings = directories.settings();
        this.assets = assets;
        members = directories.guildMembers();
        guilds = new GuildDirectory(directories.tables());
        offers = new GuildOffers(directories.tables());
        guildEvents = new GuildEvents(guilds, directories, events, feed, clock);
        states = new MemberStates(guilds, directories, presences, guildEvents, events.outboxes(), clock);
        rosters = new Rosters(guilds, offers, directories, guildEvents, states, clock, sanctions);
        admissions = new Admissions(guilds, offers, rosters, guildEvents, sanctions.blocks(), clock);
        charters = new Charters(guilds, rosters, guildEvents, clock);
        queries = new GuildQueries(guilds, offers, directories, clock);
        this.presences = presences;
        this.clock = clock;
    }

    public GuildQueries queries()
    {
        return queries;
    }

    public void on(final int user, final NameGuildDecoder request)
    {
        final long actorId = users.accountId(user);
        if (request.guildId() == 0)
        {
            final RefusalCode refusal = actorId == 0 ? RefusalCode.ACCOUNT_REQUIRED :
                guildEvents.hasRoom() ? charters.found(actorId, request) : RefusalCode.FEED_FULL;
            guildEvents.answer(user, guilds.byId(members.guildOf(actorId)), refusal);
            return;
        }
        final int guild = guilds.byId(request.guildId());
        if (admit(user, guild))
        {
            guildEvents.answer(user, guild, charters.rename(guild, actorId, request));
        }
    }

    public void on(final int user, final DescribeGuildDecoder request)
    {
        final int guild = guilds.byId(request.guildId());
        if (admit(user, guild))
        {
            guildEvents.answer(user, guild, charters.describe(guild, users.accountId(user), request));
        }
    }

    public void on(final int user, final DefineGuildRankDecoder request)
    {
        final int guild = guilds.byId(request.guildId());
        if (admit(user, guild))
        {
            guildEvents.answer(user, guild, charters.defineRank(guild, users.accountId(user), request));
        }
    }

    public void on(final int user, final ChangeGuildDecoder request)
    {
        final int guild = guilds.byId(request.guildId());
        request.wrapReason(text);
        if (admit(user, guild))
        {
            guildEvents.answer(user, guild,
                change(guild, request.action(), users.accountId(user), request.accountId(), request.rank()));
        }
    }

    /** The store has the assets, so the master only checks the rules. A world node makes the transfer. */
    public void on(final int user, final TransferGuildAssetDecoder request)
    {
        final int guild = guilds.byId(request.guildId());
        request.wrapAsset(text);
        if (admit(user, guild))
        {
            guildEvents.answer(user, guild, transfer(guild, request.action(), user, request.amount()));
        }
    }

    /** Refuses a request for a reason that all requests share. @return true if there is no such reason. */
    private boolean admit(final int user, final int guild)
    {
        final RefusalCode code = users.accountId(user) == 0 ? RefusalCode.ACCOUNT_REQUIRED : refusalOf(guild);
        if (code != RefusalCode.NONE)
        {
            guildEvents.answer(user, guild, code);
        }
        return code == RefusalCode.NONE;
    }

    private RefusalCode refusalOf(final int guild)
    {
        if (guild == GuildDirectory.NONE)
        {
            return RefusalCode.GUILD_UNKNOWN;
        }
        return guildEvents.hasRoom(guild) ? RefusalCode.NONE : RefusalCode.FEED_FULL;
    }

    private RefusalCode change(
        final int guild, final GuildAction action, final long actorId, final long accountId, final int rank)
    {
        if (!PlayerName.isText(text))
        {
            return RefusalCode.GUILD_TEXT_MALFORMED;
        }
        if (rosters.isMuted(guild, actorId))
        {
            text.wrap(CauseText.NONE);
        }
        return switch (action)
        {
            case INVITE -> admissions.invite(guild, actorId, accountId, text);
            case APPLY -> admissions.apply(guild, actorId, text);
            case ACCEPT_INVITATION, DECLINE_INVITATION, WITHDRAW_APPLICATION ->
                admissions.decideOwn(guild, action, actorId, text);
            case WITHDRAW_INVITATION, ACCEPT_APPLICATION, REJECT_APPLICATION ->
                admissions.decide(guild, action, actorId, accountId, text);
            case LEAVE -> rosters.leave(guild, actorId, text);
            case KICK -> rosters.kick(guild, actorId, accountId, text);
            case SET_RANK -> rosters.setRank(guild, actorId, accountId, rank, text);
            case PASS_LEAD -> rosters.passLead(guild, actorId, accountId, text);
            case DISBAND -> rosters.disband(guild, actorId, text);
            case REMOVE_RANK -> charters.removeRank(guild, actorId, rank, text);
            default -> RefusalCode.FRAME_MALFORMED;
        };
    }

    private RefusalCode transfer(final int guild, final GuildAction action, final int user, final long amount)
    {
        final long actorId = users.accountId(user);
        if (action != GuildAction.DEPOSIT && action != GuildAction.WITHDRAW ||
            amount < 1 || amount > StoreLimits.BALANCE_MAX || text.capacity() == 0 || !PlayerName.isText(text))
        {
            return RefusalCode.WRITE_MALFORMED;
        }
        final RefusalCode code = rosters.refusalOf(
            guild, actorId, action == GuildAction.DEPOSIT ? GuildPermission.DEPOSIT : GuildPermission.WITHDRAW);
        final boolean mayMove = assets.mayMove(text) || action == GuildAction.WITHDRAW && guilds.isBankOpen(guild);
        if (code != RefusalCode.NONE || !mayMove)
        {
            return code != RefusalCode.NONE ? code : RefusalCode.ASSET_NOT_TRADABLE;
        }
        // The store decides by the seat that holds the account. During a join that may be the old or the new seat.
        final boolean isGuarded = action == GuildAction.DEPOSIT && settings.isStrict();
        final boolean isPlayer = isGuarded && users.instanceId(user) != 0 && !users.isSpectator(user);
        if (isPlayer && users.isPending(user))
        {
            return RefusalCode.REQUEST_PENDING;
        }
        guildEvents.begin(guild, action, actorId, actorId).amount(amount)
            .isStrict(isGuarded ? BooleanType.TRUE : BooleanType.FALSE)
            .isSeated(isPlayer ? BooleanType.TRUE : BooleanType.FALSE);
        guildEvents.store(text);
        return RefusalCode.NONE;
    }

    /** Applies the change of an operator, whose reason is for the operators' audit and not for the members. */
    public void on(final Node from, final OverruleGuildDecoder command)
    {
        final int guild = guilds.byId(command.guildId());
        RefusalCode code = refusalOf(guild);
        if (code == RefusalCode.NONE)
        {
            code = switch (command.action())
            {
                case KICK -> rosters.kick(guild, Rosters.AUTHORITY, command.accountId(), CauseText.NONE);
                case PASS_LEAD -> rosters.passLead(guild, Rosters.AUTHORITY, command.accountId(), CauseText.NONE);
                case DISBAND -> rosters.disband(guild, Rosters.AUTHORITY, CauseText.NONE);
                default -> RefusalCode.FRAME_MALFORMED;
            };
        }
        guildEvents.answerOperator(from, command.commandId(), code);
    }

    public void on(final Node from, final RenameGuildDecoder command)
    {
        final int guild = guilds.byId(command.guildId());
        guildEvents.answerOperator(from, command.commandId(),
            guild == GuildDirectory.NONE ? RefusalCode.GUILD_UNKNOWN : charters.overrule(guild, command));
    }

    public void on(final EndGuildTransferDecoder command)
    {
        guildEvents.notifyTransfer(command);
    }

    /** A cluster that was not strict has taken deposits of any asset, which must not be locked into their guilds. */
    @Override
    public void onLevelRaised(final int levelBefore)
    {
        if (levelBefore < Capability.ONE_BEHAVIOUR.level() && settings.level().has(Capability.ONE_BEHAVIOUR) &&
            !settings.inForce().isStrict())
        {
            guilds.openBanks();
        }
    }

    @Override
    public void tick()
    {
        if (!guilds.isUnused())
        {
            states.tick();
            offers.removeExpired(GuildAction.INVITE, clock.nowMs());
            offers.removeExpired(GuildAction.APPLY, clock.nowMs());
            offers.removeExpired(GuildAction.KICK, clock.nowMs());
            charters.eraseEnded();
        }
    }

    @Override
    public void onAccountLoggedIn(final int user)
    {
        onUserEntered(user);
    }

    /** An account without a guild gets an event too, because it may have lost its guild while it was detached. */
    @Override
    public void onUserEntered(final int user)
    {
        final long accountId = guilds.isUnused() ? 0 : users.accountId(user);
        if (accountId != 0)
        {
            guildEvents.sendMembership(accountId);
            states.onChange(user);
            if (members.guildOf(accountId) != 0 && !presences.isInvisible(accountId))
            {
                rosters.replaceBannedLeader(guilds.byId(members.guildOf(accountId)));
                rosters.replaceSilentLeader(guilds.byId(members.guildOf(accountId)));
            }
        }
    }

    @Override
    public void onUserLapsed(final int user)
    {
        states.onChange(user);
    }

    @Override
    public void onUserRemoved(final int user)
    {
        final int guild = guilds.isUnused() ? GuildDirectory.NONE : guilds.byId(members.guildOf(users.accountId(user)));
        if (guild != GuildDirectory.NONE)
        {
            states.onChange(user);
            if (guilds.leaderId(guild) == users.accountId(user))
            {
                guilds.setLeader(guild, users.accountId(user), clock.nowMs());
            }
        }
    }

    @Override
    public void onUserDetached(final int user)
    {
        states.onChange(user);
    }

    @Override
    public void onSeated(final int user)
    {
        states.onChange(user);
    }

    @Override
    public void onUnseated(final int user, final int instance)
    {
        states.onChange(user);
    }

    @Override
    public void onStatusChanged(final int user)
    {
        states.onChange(user);
    }

    @Override
    public void onBlocked(final long accountId, final long blockedId)
    {
        admissions.declineFrom(accountId, blockedId);
        admissions.declineFrom(blockedId, accountId);
    }

    @Override
    public void onBanChanged(final long accountId, final boolean isBanned)
    {
        final long guildId = members.guildOf(accountId);
        if (isBanned)
        {
            offers.removeSent(offers.byAccount, accountId, accountId);
            offers.removeSent(offers.byGuild, guildId, accountId);
        }
        if (guildId != 0)
        {
            rosters.replaceBannedLeader(guilds.byId(guildId));
        }
    }

    @Override
    public boolean needsBanOf(final long accountId)
    {
        return members.guildOf(accountId) != 0 || offers.count(offers.byAccount, accountId, GuildAction.APPLY) > 0;
    }

    @Override
    public boolean needsBlocksOf(final long accountId)
    {
        final int member = members.byAccount(accountId);

        return member != GuildMembers.NONE && rosters.mayKick(guilds.byId(members.guildId(member)), member);
    }

    @Override
    public void onAccountDeleted(final long accountId)
    {
        offers.removeAll(offers.byAccount, accountId);
        if (members.guildOf(accountId) != 0)
        {
            final int guild = guilds.byId(members.guildOf(accountId));
            rosters.remove(guild, GuildAction.LEAVE, Rosters.AUTHORITY, accountId, CauseText.NONE);
        }
    }
}
