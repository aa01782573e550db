package io.muster.master.engine;

import io.muster.codecs.AcknowledgeFeedDecoder;
import io.muster.codecs.AcknowledgeFeedEntryDecoder;
import io.muster.codecs.ChangeCapacityDecoder;
import io.muster.codecs.ChangeLeaderboardDecoder;
import io.muster.codecs.ChangeQueueDecoder;
import io.muster.codecs.ChangeRangesDecoder;
import io.muster.codecs.CommandPartDecoder;
import io.muster.codecs.CreateForCallerDecoder;
import io.muster.codecs.DeclareCollectionDecoder;
import io.muster.codecs.DeclareGameTypeDecoder;
import io.muster.codecs.DeclareSamplesDecoder;
import io.muster.codecs.DefineAssetDecoder;
import io.muster.codecs.DefineLeaderboardDecoder;
import io.muster.codecs.DeregisterNodeDecoder;
import io.muster.codecs.DescribeInstanceDecoder;
import io.muster.codecs.DescribeVersionDecoder;
import io.muster.codecs.EndGuildTransferDecoder;
import io.muster.codecs.EndTicketDecoder;
import io.muster.codecs.HandOverWaitsDecoder;
import io.muster.codecs.InstanceBlockedDecoder;
import io.muster.codecs.InstanceEndedDecoder;
import io.muster.codecs.InstanceMissingDecoder;
import io.muster.codecs.InstanceNotStartedDecoder;
import io.muster.codecs.InstanceOverDecoder;
import io.muster.codecs.InstanceStartedDecoder;
import io.muster.codecs.LocateNodeDecoder;
import io.muster.codecs.MakeDurableDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MirrorBlocksDecoder;
import io.muster.codecs.MuteAccountDecoder;
import io.muster.codecs.OfferStoreDecoder;
import io.muster.codecs.OverruleGuildDecoder;
import io.muster.codecs.PlaceMatchDecoder;
import io.muster.codecs.PrimarySilentDecoder;
import io.muster.codecs.PutQueueDecoder;
import io.muster.codecs.ReadQueueDecoder;
import io.muster.codecs.ReadResultsDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RegisterNodeDecoder;
import io.muster.codecs.ReleaseSeasonDecoder;
import io.muster.codecs.RenameGuildDecoder;
import io.muster.codecs.RenameUserDecoder;
import io.muster.codecs.ReportBalancesDecoder;
import io.muster.codecs.ReportCrashDecoder;
import io.muster.codecs.ReportDrainDecoder;
import io.muster.codecs.ReportFitDecoder;
import io.muster.codecs.ReportFriendChangeDecoder;
import io.muster.codecs.ReportResultDecoder;
import io.muster.codecs.ReportScoreDecoder;
import io.muster.codecs.ReportSupplyDecoder;
import io.muster.codecs.ReportTraceLineDecoder;
import io.muster.codecs.RequestGroupTransferDecoder;
import io.muster.codecs.RequestTransferDecoder;
import io.muster.codecs.RestateBanDecoder;
import io.muster.codecs.RestoreScoreDecoder;
import io.muster.codecs.ResumeInstancesDecoder;
import io.muster.codecs.RevokeAccountDecoder;
import io.muster.codecs.ScheduleSeasonDecoder;
import io.muster.codecs.SeatAcceptedDecoder;
import io.muster.codecs.SeatDeclinedDecoder;
import io.muster.codecs.SeatHandedOverDecoder;
import io.muster.codecs.SeatReleasedDecoder;
import io.muster.codecs.SetRegionDecoder;
import io.muster.codecs.StandbyFailedDecoder;
import io.muster.codecs.StandbyReadyDecoder;
import io.muster.codecs.StoreTicketDecoder;
import io.muster.codecs.SuspendNodeDecoder;
import io.muster.codecs.SwitchHooksDecoder;
import io.muster.codecs.UnmuteAccountDecoder;
import io.muster.codecs.UserAckDecoder;
import io.muster.codecs.UserDetachDecoder;
import io.muster.codecs.UserEnterDecoder;
import io.muster.codecs.UserLeaveDecoder;
import io.muster.codecs.UserRequestDecoder;
import io.muster.codecs.VersionLoadedDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.seat.CountedCommands;
import io.muster.master.engine.area.Areas;
import io.muster.master.engine.asset.Assets;
import io.muster.master.engine.command.DescriptionCommands;
import io.muster.master.engine.command.GameCommands;
import io.muster.master.engine.command.NodeCommands;
import io.muster.master.engine.command.Samples;
import io.muster.master.engine.command.UserCommands;
import io.muster.master.engine.crash.Crashes;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.feed.Feed;
import io.muster.master.engine.friend.Friends;
import io.muster.master.engine.guild.Guilds;
import io.muster.master.engine.leaderboard.Leaderboards;
import io.muster.master.engine.match.Matchmaking;
import io.muster.master.engine.moderation.Mutes;
import io.muster.master.engine.region.Regions;
import io.muster.master.engine.standby.Standbys;
import io.muster.master.engine.stream.StreamEvents;
import io.muster.master.engine.version.Versions;
import io.muster.master.engine.world.World;
import org.agrona.DirectBuffer;

/** Dispatches each command of a node to its handler. */
final class CommandDispatcher
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final RenameGuildDecoder renameGuild = new RenameGuildDecoder();
    private final OverruleGuildDecoder overruleGuild = new OverruleGuildDecoder();
    private final EndGuildTransferDecoder endGuildTransfer = new EndGuildTransferDecoder();
    private final UserEnterDecoder userEnter = new UserEnterDecoder();
    private final UserDetachDecoder userDetach = new UserDetachDecoder();
    private final UserLeaveDecoder userLeave = new UserLeaveDecoder();
    private final UserRequestDecoder userRequest = new UserRequestDecoder();
    private final UserAckDecoder userAck = new UserAckDecoder();
    private final InstanceStartedDecoder instanceStarted = new InstanceStartedDecoder();
    private final InstanceNotStartedDecoder instanceNotStarted = new InstanceNotStartedDecoder();
    private final SeatAcceptedDecoder seatAccepted = new SeatAcceptedDecoder();
    private final SeatDeclinedDecoder seatDeclined = new SeatDeclinedDecoder();
    private final SeatReleasedDecoder seatReleased = new SeatReleasedDecoder();
    private final InstanceOverDecoder instanceOver = new InstanceOverDecoder();
    private final InstanceEndedDecoder instanceEnded = new InstanceEndedDecoder();
    private final DeclareGameTypeDecoder declareGameType = new DeclareGameTypeDecoder();
    private final DeclareSamplesDecoder declareSamples = new DeclareSamplesDecoder();
    private final DescribeInstanceDecoder describeInstance = new DescribeInstanceDecoder();
    private final ChangeCapacityDecoder changeCapacity = new ChangeCapacityDecoder();
    private final ReportDrainDecoder reportDrain = new ReportDrainDecoder();

    private final PlaceMatchDecoder placeMatch = new PlaceMatchDecoder();
    private final CommandPartDecoder commandPart = new CommandPartDecoder();
    private final PutQueueDecoder putQueue = new PutQueueDecoder();
    private final ChangeQueueDecoder changeQueue = new ChangeQueueDecoder();
    private final ChangeRangesDecoder changeRanges = new ChangeRangesDecoder();
    private final ReadQueueDecoder readQueue = new ReadQueueDecoder();
    private final ReadResultsDecoder readResults = new ReadResultsDecoder();
    private final EndTicketDecoder endTicket = new EndTicketDecoder();
    private final StoreTicketDecoder storeTicket = new StoreTicketDecoder();
    private final ReportResultDecoder reportResult = new ReportResultDecoder();
    private final DefineLeaderboardDecoder defineLeaderboard = new DefineLeaderboardDecoder();
    private final ReportScoreDecoder reportScore = new ReportScoreDecoder();
    private final ChangeLeaderboardDecoder changeLeaderboard = new ChangeLeaderboardDecoder();
    private final ScheduleSeasonDecoder scheduleSeason = new ScheduleSeasonDecoder();
    private final ReleaseSeasonDecoder releaseSeason = new ReleaseSeasonDecoder();
    private final RestoreScoreDecoder restoreScore = new RestoreScoreDecoder();
    private final SwitchHooksDecoder switchHooks = new SwitchHooksDecoder();
    private final OfferStoreDecoder offerStore = new OfferStoreDecoder();
    private final DeclareCollectionDecoder declareCollection = new DeclareCollectionDecoder();
    private final RestateBanDecoder restateBan = new RestateBanDecoder();
    private final DefineAssetDecoder defineAsset = new DefineAssetDecoder();
    private final ReportBalancesDecoder reportBalances = new ReportBalancesDecoder();
    private final MuteAccountDecoder muteAccount = new MuteAccountDecoder();
    private final UnmuteAccountDecoder unmuteAccount = new UnmuteAccountDecoder();
    private final RevokeAccountDecoder revokeAccount = new RevokeAccountDecoder();
    private final RenameUserDecoder renameUser = new RenameUserDecoder();
    private final AcknowledgeFeedDecoder acknowledgeFeed = new AcknowledgeFeedDecoder();
    private final AcknowledgeFeedEntryDecoder acknowledgeFeedEntry = new AcknowledgeFeedEntryDecoder();
    private final ReportCrashDecoder reportCrash = new ReportCrashDecoder();
    private final ReportTraceLineDecoder reportTraceLine = new ReportTraceLineDecoder();
    private final MirrorBlocksDecoder mirrorBlocks = new MirrorBlocksDecoder();
    private final ReportFriendChangeDecoder reportFriendChange = new ReportFriendChangeDecoder();
    private final SetRegionDecoder setRegion = new SetRegionDecoder();
    private final LocateNodeDecoder locateNode = new LocateNodeDecoder();
    private final StandbyReadyDecoder standbyReady = new StandbyReadyDecoder();
    private final StandbyFailedDecoder standbyFailed = new StandbyFailedDecoder();
    private final PrimarySilentDecoder primarySilent = new PrimarySilentDecoder();
    private final RegisterNodeDecoder registerNode = new RegisterNodeDecoder();
    private final InstanceMissingDecoder instanceMissing = new InstanceMissingDecoder();
    private final MakeDurableDecoder makeDurable = new MakeDurableDecoder();
    private final InstanceBlockedDecoder instanceBlocked = new InstanceBlockedDecoder();
    private final DescribeVersionDecoder describeVersion = new DescribeVersionDecoder();
    private final ReportSupplyDecoder reportSupply = new ReportSupplyDecoder();
    private final VersionLoadedDecoder versionLoaded = new VersionLoadedDecoder();
    private final ReportFitDecoder reportFit = new ReportFitDecoder();
    private final RequestTransferDecoder requestTransfer = new RequestTransferDecoder();
    private final SeatHandedOverDecoder seatHandedOver = new SeatHandedOverDecoder();
    private final HandOverWaitsDecoder handOverWaits = new HandOverWaitsDecoder();
    private final RequestGroupTransferDecoder requestGroupTransfer = new RequestGroupTransferDecoder();
    private final CreateForCallerDecoder createForCaller = new CreateForCallerDecoder();
    private final NodeCommands nodes;
    private final UserCommands users;
    private final RequestDispatcher requests;
    private final GameCommands games;
    private final Samples samples;
    private final DescriptionCommands descriptions;
    private final Leaderboards leaderboards;
    private final Matchmaking matchmaking;
    private final World world;
    private final Mutes mutes;
    private final Crashes crashes;
    private final Friends friends;
    private final Feed feed;
    private final StreamEvents stream;
    private final Assets assets;
    private final Guilds guilds;
    private final Standbys standbys;
    private final Areas areas;
    private final Versions versions;
    private final Regions regions;

    CommandDispatcher(
        final NodeCommands nodes,
        final UserCommands users,
        final RequestDispatcher requests,
        final GameCommands games,
        final Samples samples,
        final DescriptionCommands descriptions,
        final Leaderboards leaderboards,
        final Mutes mutes,
        final Matchmaking matchmaking,
        final Crashes crashes,
        final Friends friends,
        final Feed feed,
        final StreamEvents stream,
        final World world,
        final Assets assets,
        final Guilds guilds,
        final Standbys standbys,
        final Areas areas,
        final Versions versions,
        final Regions regions)
    {
        this.regions = regions;
        this.versions = versions;
        this.areas = areas;
        this.standbys = standbys;
        this.guilds = guilds;
        this.assets = assets;
        this.nodes = nodes;
        this.users = users;
        this.requests = requests;
        this.games = games;
        this.samples = samples;
        this.descriptions = descriptions;
        this.leaderboards = leaderboards;
        this.mutes = mutes;
        this.matchmaking = matchmaking;
        this.world = world;
        this.crashes = crashes;
        this.friends = friends;
        this.feed = feed;
        this.stream = stream;
    }

    /** Applies a command that {@link CommandBatchReader} has checked, from a node that is up and may send it. */
    void apply(final Node from, final DirectBuffer buffer, final int offset)
    {
        final long countedId = CountedCommands.instanceIdOf(buffer, offset);
        if (countedId == 0 || standbys.admit(from, countedId))
        {
            if (countedId != 0)
            {
                standbys.savedGames().count(from, countedId);
            }
            dispatch(from, buffer, offset);
        }
        else if (FrameSchema.templateId(buffer, offset) == InstanceEndedDecoder.TEMPLATE_ID)
        {
            standbys.onDropped(from, countedId);
        }
    }

    private void dispatch(final Node from, final DirectBuffer buffer, final int offset)
    {
        switch (FrameSchema.templateId(buffer, offset))
        {
            case UserEnterDecoder.TEMPLATE_ID -> on(from, userEnter.wrapAndApplyHeader(buffer, offset, header));
            case UserDetachDecoder.TEMPLATE_ID ->
                users.on(from, userDetach.wrapAndApplyHeader(buffer, offset, header));
            case UserLeaveDecoder.TEMPLATE_ID -> users.on(from, userLeave.wrapAndApplyHeader(buffer, offset, header));
            case UserRequestDecoder.TEMPLATE_ID ->
                requests.on(from, userRequest.wrapAndApplyHeader(buffer, offset, header));
            case UserAckDecoder.TEMPLATE_ID -> users.on(from, userAck.wrapAndApplyHeader(buffer, offset, header));
            case InstanceStartedDecoder.TEMPLATE_ID ->
                on(from, instanceStarted.wrapAndApplyHeader(buffer, offset, header));
            case InstanceNotStartedDecoder.TEMPLATE_ID ->
                games.on(from, instanceNotStarted.wrapAndApplyHeader(buffer, offset, header));
            case SeatAcceptedDecoder.TEMPLATE_ID ->
                games.on(from, seatAccepted.wrapAndApplyHeader(buffer, offset, header));
            case SeatDeclinedDecoder.TEMPLATE_ID ->
                games.on(from, seatDeclined.wrapAndApplyHeader(buffer, offset, header));
            case SeatReleasedDecoder.TEMPLATE_ID ->
                games.on(from, seatReleased.wrapAndApplyHeader(buffer, offset, header));
            case InstanceOverDecoder.TEMPLATE_ID ->
                games.on(from, instanceOver.wrapAndApplyHeader(buffer, offset, header));
            case InstanceEndedDecoder.TEMPLATE_ID ->
                games.on(from, instanceEnded.wrapAndApplyHeader(buffer, offset, header));
            case DeclareSamplesDecoder.TEMPLATE_ID ->
                samples.on(from, declareSamples.wrapAndApplyHeader(buffer, offset, header));
            case DeclareGameTypeDecoder.TEMPLATE_ID ->
                descriptions.on(from, declareGameType.wrapAndApplyHeader(buffer, offset, header));
            case DescribeInstanceDecoder.TEMPLATE_ID ->
                descriptions.on(from, describeInstance.wrapAndApplyHeader(buffer, offset, header));
            case ChangeCapacityDecoder.TEMPLATE_ID ->
                nodes.on(from, changeCapacity.wrapAndApplyHeader(buffer, offset, header));
            case ReportDrainDecoder.TEMPLATE_ID ->
                nodes.on(from, reportDrain.wrapAndApplyHeader(buffer, offset, header));
            case RegisterNodeDecoder.TEMPLATE_ID -> on(from, registerNode.wrapAndApplyHeader(buffer, offset, header));
            case DeregisterNodeDecoder.TEMPLATE_ID -> nodes.declareDown(from, RefusalCode.NODE_STOPPED);
            case PlaceMatchDecoder.TEMPLATE_ID ->
                matchmaking.on(from, placeMatch.wrapAndApplyHeader(buffer, offset, header));
            case CommandPartDecoder.TEMPLATE_ID ->
                matchmaking.on(from, commandPart.wrapAndApplyHeader(buffer, offset, header));
            case PutQueueDecoder.TEMPLATE_ID ->
                matchmaking.on(from, putQueue.wrapAndApplyHeader(buffer, offset, header));
            case ChangeQueueDecoder.TEMPLATE_ID ->
                matchmaking.on(from, changeQueue.wrapAndApplyHeader(buffer, offset, header));
            case ChangeRangesDecoder.TEMPLATE_ID ->
                matchmaking.on(from, changeRanges.wrapAndApplyHeader(buffer, offset, header));
            case ReadQueueDecoder.TEMPLATE_ID ->
                matchmaking.on(from, readQueue.wrapAndApplyHeader(buffer, offset, header));
            case ReadResultsDecoder.TEMPLATE_ID ->
                matchmaking.on(from, readResults.wrapAndApplyHeader(buffer, offset, header));
            case EndTicketDecoder.TEMPLATE_ID ->
                matchmaking.on(from, endTicket.wrapAndApplyHeader(buffer, offset, header));
            case StoreTicketDecoder.TEMPLATE_ID ->
                matchmaking.on(storeTicket.wrapAndApplyHeader(buffer, offset, header));
            case ReportResultDecoder.TEMPLATE_ID ->
                matchmaking.on(from, reportResult.wrapAndApplyHeader(buffer, offset, header));
            case DefineLeaderboardDecoder.TEMPLATE_ID ->
                on(from, defineLeaderboard.wrapAndApplyHeader(buffer, offset, header));
            case ReportScoreDecoder.TEMPLATE_ID ->
                leaderboards.on(from, reportScore.wrapAndApplyHeader(buffer, offset, header));
            case ChangeLeaderboardDecoder.TEMPLATE_ID ->
                leaderboards.on(from, changeLeaderboard.wrapAndApplyHeader(buffer, offset, header));
            case ScheduleSeasonDecoder.TEMPLATE_ID ->
                leaderboards.on(scheduleSeason.wrapAndApplyHeader(buffer, offset, header));
            case RestoreScoreDecoder.TEMPLATE_ID ->
                leaderboards.on(restoreScore.wrapAndApplyHeader(buffer, offset, header));
            case ReleaseSeasonDecoder.TEMPLATE_ID ->
                leaderboards.on(releaseSeason.wrapAndApplyHeader(buffer, offset, header));
            case SwitchHooksDecoder.TEMPLATE_ID ->
                stream.hooks().on(switchHooks.wrapAndApplyHeader(buffer, offset, header));
            case OfferStoreDecoder.TEMPLATE_ID -> on(from, offerStore.wrapAndApplyHeader(buffer, offset, header));
            case DeclareCollectionDecoder.TEMPLATE_ID ->
                on(from, declareCollection.wrapAndApplyHeader(buffer, offset, header));
            case DefineAssetDecoder.TEMPLATE_ID ->
                assets.on(from, defineAsset.wrapAndApplyHeader(buffer, offset, header));
            case ReportBalancesDecoder.TEMPLATE_ID ->
                assets.on(reportBalances.wrapAndApplyHeader(buffer, offset, header));
            case RenameUserDecoder.TEMPLATE_ID -> world.on(from, renameUser.wrapAndApplyHeader(buffer, offset, header));
            case RevokeAccountDecoder.TEMPLATE_ID ->
                world.on(from, revokeAccount.wrapAndApplyHeader(buffer, offset, header));
            case AcknowledgeFeedEntryDecoder.TEMPLATE_ID ->
                feed.on(acknowledgeFeedEntry.wrapAndApplyHeader(buffer, offset, header));
            case AcknowledgeFeedDecoder.TEMPLATE_ID ->
                feed.on(acknowledgeFeed.wrapAndApplyHeader(buffer, offset, header));
            case RestateBanDecoder.TEMPLATE_ID -> world.on(restateBan.wrapAndApplyHeader(buffer, offset, header));
            case MuteAccountDecoder.TEMPLATE_ID ->
                mutes.on(from, muteAccount.wrapAndApplyHeader(buffer, offset, header));
            case UnmuteAccountDecoder.TEMPLATE_ID ->
                mutes.on(from, unmuteAccount.wrapAndApplyHeader(buffer, offset, header));
            case MirrorBlocksDecoder.TEMPLATE_ID ->
                friends.on(from, mirrorBlocks.wrapAndApplyHeader(buffer, offset, header));
            case ReportFriendChangeDecoder.TEMPLATE_ID ->
                friends.on(reportFriendChange.wrapAndApplyHeader(buffer, offset, header));
            case RenameGuildDecoder.TEMPLATE_ID ->
                guilds.on(from, renameGuild.wrapAndApplyHeader(buffer, offset, header));
            case OverruleGuildDecoder.TEMPLATE_ID ->
                guilds.on(from, overruleGuild.wrapAndApplyHeader(buffer, offset, header));
            case EndGuildTransferDecoder.TEMPLATE_ID ->
                guilds.on(endGuildTransfer.wrapAndApplyHeader(buffer, offset, header));
            case ReportCrashDecoder.TEMPLATE_ID ->
                crashes.on(from, reportCrash.wrapAndApplyHeader(buffer, offset, header));
            case ReportTraceLineDecoder.TEMPLATE_ID ->
                crashes.on(reportTraceLine.wrapAndApplyHeader(buffer, offset, header));
            case SetRegionDecoder.TEMPLATE_ID -> regions.on(from, setRegion.wrapAndApplyHeader(buffer, offset, header));
            case LocateNodeDecoder.TEMPLATE_ID ->
                standbys.on(from, locateNode.wrapAndApplyHeader(buffer, offset, header));
            case StandbyReadyDecoder.TEMPLATE_ID ->
                standbys.on(from, standbyReady.wrapAndApplyHeader(buffer, offset, header));
            case StandbyFailedDecoder.TEMPLATE_ID ->
                standbys.on(from, standbyFailed.wrapAndApplyHeader(buffer, offset, header));
            case PrimarySilentDecoder.TEMPLATE_ID ->
                standbys.on(from, primarySilent.wrapAndApplyHeader(buffer, offset, header));
            case InstanceBlockedDecoder.TEMPLATE_ID ->
                standbys.on(from, instanceBlocked.wrapAndApplyHeader(buffer, offset, header));
            case SuspendNodeDecoder.TEMPLATE_ID -> standbys.savedGames().onSuspend(from);
            case ResumeInstancesDecoder.TEMPLATE_ID -> standbys.savedGames().onResume(from);
            case InstanceMissingDecoder.TEMPLATE_ID ->
                standbys.savedGames().on(from, instanceMissing.wrapAndApplyHeader(buffer, offset, header));
            case MakeDurableDecoder.TEMPLATE_ID ->
                standbys.savedGames().on(from, makeDurable.wrapAndApplyHeader(buffer, offset, header));
            case DescribeVersionDecoder.TEMPLATE_ID ->
                versions.on(from, describeVersion.wrapAndApplyHeader(buffer, offset, header));
            case VersionLoadedDecoder.TEMPLATE_ID ->
                versions.on(from, versionLoaded.wrapAndApplyHeader(buffer, offset, header));
            case ReportSupplyDecoder.TEMPLATE_ID ->
                versions.on(from, reportSupply.wrapAndApplyHeader(buffer, offset, header));
            case ReportFitDecoder.TEMPLATE_ID -> versions.on(reportFit.wrapAndApplyHeader(buffer, offset, header));
            case RequestTransferDecoder.TEMPLATE_ID ->
                on(from, requestTransfer.wrapAndApplyHeader(buffer, offset, header));
            case SeatHandedOverDecoder.TEMPLATE_ID ->
                on(from, seatHandedOver.wrapAndApplyHeader(buffer, offset, header));
            case HandOverWaitsDecoder.TEMPLATE_ID -> on(from, handOverWaits.wrapAndApplyHeader(buffer, offset, header));
            case RequestGroupTransferDecoder.TEMPLATE_ID ->
                areas.groups().on(from, requestGroupTransfer.wrapAndApplyHeader(buffer, offset, header));
            case CreateForCallerDecoder.TEMPLATE_ID ->
                areas.groups().on(from, createForCaller.wrapAndApplyHeader(buffer, offset, header));
            default ->
            {
                // The schema may have commands that this build does not apply. An exception would crash every replica.
            }
        }
    }

    private void on(final Node from, final RegisterNodeDecoder command)
    {
        nodes.announce(from);
        standbys.savedGames().on(from, command, nodes.takeSavedCommandSeq());
    }

    private void on(final Node from, final InstanceStartedDecoder command)
    {
        areas.on(from, command);
        games.on(from, command);
        standbys.on(from, command);
    }

    private void on(final Node from, final DefineLeaderboardDecoder command)
    {
        if (versions.mayDeclare(from, DefineLeaderboardDecoder.TEMPLATE_ID, command.board()))
        {
            leaderboards.on(from, command);
        }
    }

    private void on(final Node from, final DeclareCollectionDecoder command)
    {
        if (versions.mayDeclare(from, DeclareCollectionDecoder.TEMPLATE_ID, command.collection()))
        {
            world.on(command);
        }
    }

    private void on(final Node from, final RequestTransferDecoder command)
    {
        areas.on(games.userOf(from, command.instanceId(), command.userId(), command.eventSeq()), command);
    }

    private void on(final Node from, final SeatHandedOverDecoder command)
    {
        areas.on(games.userOf(from, command.instanceId(), command.userId(), command.eventSeq()), command);
    }

    private void on(final Node from, final HandOverWaitsDecoder command)
    {
        areas.on(games.userOf(from, command.instanceId(), command.userId(), command.eventSeq()), command);
    }

    private void on(final Node from, final OfferStoreDecoder offer)
    {
        world.on(from, offer);
        stream.on(from, offer);
    }

    /** A command of an older version has a negative accountId. A key names its user, whether visitor or not. */
    private void on(final Node from, final UserEnterDecoder command)
    {
        if (from.isSuspended())
        {
            users.refuseOutdated(from, command);
        }
        else if (command.userId() == 0 && command.accountId() > 0)
        {
            world.on(from, command);
        }
        else
        {
            users.on(from, command);
        }
    }
}
