package io.muster.world;

import io.muster.codecs.AccountMuteChangedDecoder;
import io.muster.codecs.AccountRevokedDecoder;
import io.muster.codecs.AppendEventsDecoder;
import io.muster.codecs.AssetDefinedDecoder;
import io.muster.codecs.AuthenticateDecoder;
import io.muster.codecs.BanWantedDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CallForEngineDecoder;
import io.muster.codecs.CallRanDecoder;
import io.muster.codecs.CallServiceDecoder;
import io.muster.codecs.ChangeFriendDecoder;
import io.muster.codecs.ChangePasswordDecoder;
import io.muster.codecs.CheckChatDecoder;
import io.muster.codecs.CheckInviteeDecoder;
import io.muster.codecs.CheckNameDecoder;
import io.muster.codecs.CheckTicketDecoder;
import io.muster.codecs.CollectionDeclaredDecoder;
import io.muster.codecs.ConfirmCredentialDecoder;
import io.muster.codecs.CountChatDecoder;
import io.muster.codecs.CreatedForCallerDecoder;
import io.muster.codecs.DeleteAccountDecoder;
import io.muster.codecs.DeleteDocumentDecoder;
import io.muster.codecs.DescribeAccountDecoder;
import io.muster.codecs.EndTokenDecoder;
import io.muster.codecs.FeedAppendedDecoder;
import io.muster.codecs.FetchChatDecoder;
import io.muster.codecs.FindProfileDecoder;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildChangedDecoder;
import io.muster.codecs.GuildOverruledDecoder;
import io.muster.codecs.LeaderboardChangedDecoder;
import io.muster.codecs.LeaderboardDeletedDecoder;
import io.muster.codecs.LinkCredentialDecoder;
import io.muster.codecs.ListDocumentsDecoder;
import io.muster.codecs.ListGuildDocumentsDecoder;
import io.muster.codecs.ListLeaderboardsDecoder;
import io.muster.codecs.LoadFriendsDecoder;
import io.muster.codecs.LogOutEverywhereDecoder;
import io.muster.codecs.LoginNotedDecoder;
import io.muster.codecs.LossNotedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MutesAppliedDecoder;
import io.muster.codecs.NodeEndNotedDecoder;
import io.muster.codecs.ParkedScoresStruckDecoder;
import io.muster.codecs.ParkedScoresWantedDecoder;
import io.muster.codecs.PlayerCallDecoder;
import io.muster.codecs.PostChatDecoder;
import io.muster.codecs.ReadBalancesDecoder;
import io.muster.codecs.ReadDocumentDecoder;
import io.muster.codecs.ReadGuildAuditDecoder;
import io.muster.codecs.ReadGuildBalancesDecoder;
import io.muster.codecs.ReadGuildDocumentDecoder;
import io.muster.codecs.ReadLeaderboardDecoder;
import io.muster.codecs.ReadLedgerDecoder;
import io.muster.codecs.ReadNoticesDecoder;
import io.muster.codecs.ReadOwnerDecoder;
import io.muster.codecs.ReadProfilesDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RenameAccountDecoder;
import io.muster.codecs.ReportMessageDecoder;
import io.muster.codecs.ResultNotedDecoder;
import io.muster.codecs.ScoreParkedDecoder;
import io.muster.codecs.ScoreRefusalNotedDecoder;
import io.muster.codecs.SeasonClosedDecoder;
import io.muster.codecs.SeasonUnscheduledDecoder;
import io.muster.codecs.ServicesOfferedDecoder;
import io.muster.codecs.StoreChatMarkDecoder;
import io.muster.codecs.Trigger;
import io.muster.codecs.UnlinkCredentialDecoder;
import io.muster.codecs.UserRenamedDecoder;
import io.muster.codecs.VerifyEmailDecoder;
import io.muster.codecs.WatchChatsDecoder;
import io.muster.codecs.WriteDocumentDecoder;
import io.muster.codecs.WriteGuildDocumentDecoder;
import io.muster.codecs.WriteOwnerDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.world.Owners;
import io.muster.world.account.AccountMessages;
import io.muster.world.asset.Assets;
import io.muster.world.asset.LedgerReads;
import io.muster.world.asset.ReportingStore;
import io.muster.world.chat.Chat;
import io.muster.world.chat.ChatPackets;
import io.muster.world.debt.Debts;
import io.muster.world.document.DeclaredCollections;
import io.muster.world.document.NodeRequests;
import io.muster.world.document.PlayerReads;
import io.muster.world.document.PlayerWrites;
import io.muster.world.feed.FeedEntry;
import io.muster.world.feed.FeedLane;
import io.muster.world.feed.FeedReader;
import io.muster.world.friend.FriendCalls;
import io.muster.world.friend.FriendLists;
import io.muster.world.guild.GuildCalls;
import io.muster.world.guild.GuildFeed;
import io.muster.world.guild.GuildOperations;
import io.muster.world.leaderboard.LeaderboardChanges;
import io.muster.world.leaderboard.Leaderboards;
import io.muster.world.leaderboard.ParkedScores;
import io.muster.world.leaderboard.RefusedScores;
import io.muster.world.link.Caller;
import io.muster.world.link.Outbox;
import io.muster.world.moderation.MuteCommands;
import io.muster.world.moderation.ReportCalls;
import io.muster.world.moderation.ReportQueue;
import io.muster.world.profile.MissingAccounts;
import io.muster.world.profile.ProfileCalls;
import io.muster.world.service.ServiceEnvironment;
import io.muster.world.service.Services;
import io.muster.world.store.Store;
import io.muster.world.stream.EventPublisher;
import io.muster.world.stream.GameEvents;
import io.muster.world.stream.MasterEvents;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * The features of a world node, and the switches that call them. Owned by the agent's thread. A world node may
 * allocate, so each message gets a decoder of its own.
 */
public final class WorldFeatures
{
    private static final Flow CALLS = Flow.of("player>world");

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final DeclaredCollections collections = new DeclaredCollections();
    private final Store store;
    private final Outbox outbox;
    private final AccountMessages accounts;
    private final EventPublisher events;
    private final MasterEvents masterEvents;
    private final GameEvents gameEvents;
    private final FeedReader feed;
    private final Debts debts;
    private final RefusedScores refusedScores;
    private final Leaderboards leaderboards;
    private final Chat chat;
    private final ChatPackets chatPackets;
    private final MuteCommands mutes;
    private final ReportQueue reports;
    private final ReportCalls reportCalls;
    private final NodeRequests nodeRequests;
    private final LedgerReads ledgerReads;
    private final Assets assets;
    private final PlayerReads playerReads;
    private final PlayerWrites playerWrites;
    private final GuildCalls guildCalls;
    private final GuildOperations guildOperations;
    private final GuildFeed guildFeed;
    private final FriendCalls friends;
    private final ProfileCalls profiles;
    private final MissingAccounts missing;
    private final Services services;

    /** Creates the features without accounts, for a simulation. */
    public WorldFeatures(final Outbox outbox, final Store store)
    {
        this(outbox, store, AccountMessages.NONE);
    }

    public WorldFeatures(final Outbox outbox, final Store store, final AccountMessages accounts)
    {
        this(outbox, store, accounts, EventPublisher.OFF,
            new ServiceEnvironment(0, System::currentTimeMillis, new SecureRandom()), (warning) -> {});
    }

    public WorldFeatures(
        final Outbox outbox,
        final Store database,
        final AccountMessages accounts,
        final EventPublisher events,
        final ServiceEnvironment environment,
        final Consumer<String> warnings)
    {
        store = new ReportingStore(database, outbox, (owner) -> services().onChanged(owner));
        this.outbox = outbox;
        this.accounts = accounts;
        this.events = events;
        masterEvents = new MasterEvents(events);
        gameEvents = new GameEvents(events, outbox);
        feed = new FeedReader(this::laneOf, this::onFeed, events::stored, outbox, warnings);
        debts = new Debts(store, accounts.profiles(), warnings);
        refusedScores = new RefusedScores(events, warnings);
        final LeaderboardChanges scores = new LeaderboardChanges(outbox);
        services = new Services(
            store, outbox, new Services.Neighbours(accounts.profiles(), events, debts, scores), environment, warnings);
        leaderboards = Leaderboards.of(store, outbox, accounts.profiles(), debts, scores, services.hooks()::onRanked);
        chat = new Chat(store, outbox, environment.clock());
        chatPackets = new ChatPackets(chat, outbox, new FriendLists(store), accounts.profiles(),
            (accountId, text) -> services.hooks().checkText(Trigger.CHAT, accountId, text));
        mutes = new MuteCommands(outbox, events);
        reports = new ReportQueue(store, events);
        reportCalls = new ReportCalls(reports, chat, outbox);
        nodeRequests = new NodeRequests(store, outbox, services::withWork, services::onStored, services::beforeSeat,
            accounts.profiles()::missingAmong);
        playerReads = new PlayerReads(store, outbox, collections, accounts.profiles());
        ledgerReads = new LedgerReads(store, outbox);
        assets = new Assets(outbox);
        guildCalls = new GuildCalls(store, outbox, playerReads);
        guildOperations = new GuildOperations(store, outbox);
        guildFeed = new GuildFeed(store, outbox, debts, warnings);
        playerWrites = new PlayerWrites(store, outbox, collections);
        friends = new FriendCalls(store, accounts.profiles(), outbox);
        profiles = new ProfileCalls(accounts.profiles(), outbox);
        missing = new MissingAccounts(accounts.profiles(), outbox);
    }

    /** True if the node has a sink for events. */
    boolean hasSinks()
    {
        return events.isOn();
    }

    /** The master has accepted the store of this incarnation. */
    void onAccepted()
    {
        accounts.onAccepted();
        services.onAccepted();
        missing.restartScan();
    }

    /** Returns the store through which every change of an account must pass. */
    Store store()
    {
        return store;
    }

    public Services services()
    {
        return services;
    }

    /** Returns the channels, for the pages of operators. */
    public Chat chat()
    {
        return chat;
    }

    public MuteCommands mutes()
    {
        return mutes;
    }

    public ReportQueue reports()
    {
        return reports;
    }

    /** Continues what waits for a time or for another thread. @return work done. */
    int poll(final long nowNs)
    {
        chatPackets.onTime(nowNs);
        reportCalls.onTime(nowNs);
        missing.poll(nowNs);
        return feed.poll(nowNs) + events.poll(nowNs);
    }

    public Leaderboards leaderboards()
    {
        return leaderboards;
    }

    public Debts debts()
    {
        return debts;
    }

    private FeedLane laneOf(final FeedEntry entry)
    {
        final DirectBuffer message = entry.message();
        return switch (FrameSchema.templateId(message, 0))
        {
            case GuildChangedDecoder.TEMPLATE_ID ->
                GuildFeed.laneOf(new GuildChangedDecoder().wrapAndApplyHeader(message, 0, header));
            case ScoreParkedDecoder.TEMPLATE_ID ->
                ParkedScores.laneOf(new ScoreParkedDecoder().wrapAndApplyHeader(message, 0, header));
            case ParkedScoresStruckDecoder.TEMPLATE_ID ->
                FeedLane.of(new ParkedScoresStruckDecoder().wrapAndApplyHeader(message, 0, header).owner());
            case LeaderboardDeletedDecoder.TEMPLATE_ID -> FeedLane.of(
                Owners.ofBoard(new LeaderboardDeletedDecoder().wrapAndApplyHeader(message, 0, header).archiveId(), 0));
            case BanWantedDecoder.TEMPLATE_ID ->
                FeedLane.of(new BanWantedDecoder().wrapAndApplyHeader(message, 0, header).accountId());
            case LoginNotedDecoder.TEMPLATE_ID -> !services.hooks().has(Trigger.LOGGED_IN) ? FeedLane.EVENTS :
                FeedLane.of(Math.max(0, new LoginNotedDecoder().wrapAndApplyHeader(message, 0, header).accountId()));
            case ResultNotedDecoder.TEMPLATE_ID -> !services.hooks().has(Trigger.MATCH_ENDED) ? FeedLane.EVENTS :
                FeedLane.of(Owners.ofService(
                "result " + new ResultNotedDecoder().wrapAndApplyHeader(message, 0, header).instanceId()));
            default -> FeedLane.EVENTS;
        };
    }

    /** Applies an entry of the master's feed. {@link FeedReader} describes the future. */
    private CompletableFuture<?> onFeed(final FeedEntry entry)
    {
        final DirectBuffer message = entry.message();
        return switch (FrameSchema.templateId(message, 0))
        {
            case LoginNotedDecoder.TEMPLATE_ID ->
                on(entry, new LoginNotedDecoder().wrapAndApplyHeader(message, 0, header));
            case ResultNotedDecoder.TEMPLATE_ID ->
                on(entry, new ResultNotedDecoder().wrapAndApplyHeader(message, 0, header));
            case NodeEndNotedDecoder.TEMPLATE_ID ->
                masterEvents.on(entry, new NodeEndNotedDecoder().wrapAndApplyHeader(message, 0, header));
            case LossNotedDecoder.TEMPLATE_ID ->
                masterEvents.on(entry, new LossNotedDecoder().wrapAndApplyHeader(message, 0, header));
            case GuildChangedDecoder.TEMPLATE_ID ->
                on(entry, new GuildChangedDecoder().wrapAndApplyHeader(message, 0, header));
            case ScoreParkedDecoder.TEMPLATE_ID -> leaderboards.seasons().parked()
                .on(entry, new ScoreParkedDecoder().wrapAndApplyHeader(message, 0, header));
            case ParkedScoresStruckDecoder.TEMPLATE_ID -> leaderboards.seasons().parked()
                .on(entry, new ParkedScoresStruckDecoder().wrapAndApplyHeader(message, 0, header));
            case ScoreRefusalNotedDecoder.TEMPLATE_ID ->
                refusedScores.on(entry, new ScoreRefusalNotedDecoder().wrapAndApplyHeader(message, 0, header));
            case LeaderboardDeletedDecoder.TEMPLATE_ID ->
                leaderboards.seasons().on(new LeaderboardDeletedDecoder().wrapAndApplyHeader(message, 0, header));
            case BanWantedDecoder.TEMPLATE_ID ->
                on(new BanWantedDecoder().wrapAndApplyHeader(message, 0, header));
            case AccountMuteChangedDecoder.TEMPLATE_ID ->
                mutes.on(entry, new AccountMuteChangedDecoder().wrapAndApplyHeader(message, 0, header));
            default -> CompletableFuture.completedFuture(null);
        };
    }

    /** The lane of the guild does not wait for the database of accounts. */
    private CompletableFuture<?> on(final FeedEntry entry, final GuildChangedDecoder change)
    {
        if (change.action() == GuildAction.INVITE)
        {
            missing.removeSoon(change.accountId());
        }
        return change.action() != GuildAction.DISBAND ? guildFeed.apply(entry) :
            services.hooks().onDisbanded(change.guildId(), change.accountId())
            .thenCompose((ignored) -> guildFeed.apply(entry));
    }

    private CompletableFuture<?> on(final BanWantedDecoder score)
    {
        return CompletableFuture.allOf(
            accounts.restateBan(score.accountId()), missing.remove(List.of(score.accountId())));
    }

    private CompletableFuture<?> on(final FeedEntry entry, final LoginNotedDecoder login)
    {
        if (login.isOfKnownUser() != BooleanType.TRUE)
        {
            masterEvents.on(entry, login);
        }
        return withEvent(services.hooks().on(entry, login), Trigger.LOGGED_IN);
    }

    private CompletableFuture<?> on(final FeedEntry entry, final ResultNotedDecoder result)
    {
        masterEvents.on(entry, result);
        return withEvent(services.hooks().on(entry, result.sbeRewind()), Trigger.MATCH_ENDED);
    }

    /** Only the lane of events waits for the event by itself. */
    private CompletableFuture<?> withEvent(final CompletableFuture<Void> stored, final Trigger hook)
    {
        return services.hooks().has(hook) ? CompletableFuture.allOf(stored, events.stored()) : stored;
    }

    DeclaredCollections collections()
    {
        return collections;
    }

    public Assets assets()
    {
        return assets;
    }

    GuildOperations guildOperations()
    {
        return guildOperations;
    }

    /** Handles an event of the master. @return false if no feature knows it. */
    boolean onEvent(final DirectBuffer buffer, final int offset)
    {
        switch (FrameSchema.templateId(buffer, offset))
        {
            case FeedAppendedDecoder.TEMPLATE_ID ->
                feed.on(new FeedAppendedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case LeaderboardChangedDecoder.TEMPLATE_ID ->
                leaderboards.changes().on(new LeaderboardChangedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case CreatedForCallerDecoder.TEMPLATE_ID ->
                services.on(new CreatedForCallerDecoder().wrapAndApplyHeader(buffer, offset, header));
            case SeasonUnscheduledDecoder.TEMPLATE_ID ->
                leaderboards.seasons().on(new SeasonUnscheduledDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ParkedScoresWantedDecoder.TEMPLATE_ID -> leaderboards.seasons().parked()
                .on(new ParkedScoresWantedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case SeasonClosedDecoder.TEMPLATE_ID ->
                leaderboards.seasons().on(new SeasonClosedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case MutesAppliedDecoder.TEMPLATE_ID ->
                mutes.on(new MutesAppliedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case GuildOverruledDecoder.TEMPLATE_ID ->
                guildOperations.on(new GuildOverruledDecoder().wrapAndApplyHeader(buffer, offset, header));
            case UserRenamedDecoder.TEMPLATE_ID ->
                accounts.on(new UserRenamedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case AccountRevokedDecoder.TEMPLATE_ID ->
                accounts.on(new AccountRevokedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case AssetDefinedDecoder.TEMPLATE_ID ->
                assets.on(new AssetDefinedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case CollectionDeclaredDecoder.TEMPLATE_ID ->
                collections.on(new CollectionDeclaredDecoder().wrapAndApplyHeader(buffer, offset, header));
            default ->
            {
                return false;
            }
        }
        return true;
    }

    /** Handles a well-formed packet of another node. @return false if no feature knows it. */
    boolean onPacket(final DirectBuffer buffer, final int offset)
    {
        switch (FrameSchema.templateId(buffer, offset))
        {
            case WriteOwnerDecoder.TEMPLATE_ID ->
                nodeRequests.on(new WriteOwnerDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ReadOwnerDecoder.TEMPLATE_ID ->
                nodeRequests.on(new ReadOwnerDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ReadLedgerDecoder.TEMPLATE_ID ->
                ledgerReads.on(new ReadLedgerDecoder().wrapAndApplyHeader(buffer, offset, header));
            case AppendEventsDecoder.TEMPLATE_ID ->
                gameEvents.on(new AppendEventsDecoder().wrapAndApplyHeader(buffer, offset, header));
            case PostChatDecoder.TEMPLATE_ID ->
                chatPackets.on(new PostChatDecoder().wrapAndApplyHeader(buffer, offset, header));
            case CountChatDecoder.TEMPLATE_ID ->
                chatPackets.on(new CountChatDecoder().wrapAndApplyHeader(buffer, offset, header));
            case FetchChatDecoder.TEMPLATE_ID ->
                chatPackets.on(new FetchChatDecoder().wrapAndApplyHeader(buffer, offset, header));
            case StoreChatMarkDecoder.TEMPLATE_ID ->
                chatPackets.on(new StoreChatMarkDecoder().wrapAndApplyHeader(buffer, offset, header));
            case WatchChatsDecoder.TEMPLATE_ID ->
                chatPackets.on(new WatchChatsDecoder().wrapAndApplyHeader(buffer, offset, header));
            case CheckChatDecoder.TEMPLATE_ID ->
                chatPackets.on(new CheckChatDecoder().wrapAndApplyHeader(buffer, offset, header));
            case AuthenticateDecoder.TEMPLATE_ID ->
                accounts.on(new AuthenticateDecoder().wrapAndApplyHeader(buffer, offset, header));
            case CheckNameDecoder.TEMPLATE_ID ->
                accounts.on(new CheckNameDecoder().wrapAndApplyHeader(buffer, offset, header));
            case CheckInviteeDecoder.TEMPLATE_ID ->
                missing.on(new CheckInviteeDecoder().wrapAndApplyHeader(buffer, offset, header));
            case LoadFriendsDecoder.TEMPLATE_ID ->
                friends.on(new LoadFriendsDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ServicesOfferedDecoder.TEMPLATE_ID ->
                services.on(new ServicesOfferedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case CallRanDecoder.TEMPLATE_ID ->
                services.on(new CallRanDecoder().wrapAndApplyHeader(buffer, offset, header));
            case CallForEngineDecoder.TEMPLATE_ID ->
                services.on(new CallForEngineDecoder().wrapAndApplyHeader(buffer, offset, header));
            case CheckTicketDecoder.TEMPLATE_ID ->
                services.on(new CheckTicketDecoder().wrapAndApplyHeader(buffer, offset, header));
            case PlayerCallDecoder.TEMPLATE_ID ->
            {
                return on(new PlayerCallDecoder().wrapAndApplyHeader(buffer, offset, header));
            }
            default ->
            {
                return false;
            }
        }
        return true;
    }

    private boolean on(final PlayerCallDecoder packet)
    {
        final DirectBuffer call = new UnsafeBuffer(0, 0);
        packet.wrapMessage(call);
        if (FRAMES.check(CALLS, call, 0, call.capacity()) != RefusalCode.NONE)
        {
            return false;
        }
        final long callId = call.getLong(MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
        onCall(new Caller(packet.nodeId(), packet.connectionId(), callId, packet.accountId(), packet.networkHigh(),
            packet.networkLow(), packet.keyEpoch(), packet.guildId(), packet.guildPermissions(),
            Math.max(0, packet.mutedUntilMs()), Math.max(0, packet.guildMutedUntilMs()),
            Math.max(0, packet.credentialId())), call);
        return true;
    }

    private void onCall(final Caller caller, final DirectBuffer call)
    {
        switch (FrameSchema.templateId(call, 0))
        {
            case ReadDocumentDecoder.TEMPLATE_ID ->
                playerReads.on(caller, new ReadDocumentDecoder().wrapAndApplyHeader(call, 0, header));
            case ListDocumentsDecoder.TEMPLATE_ID ->
                playerReads.on(caller, new ListDocumentsDecoder().wrapAndApplyHeader(call, 0, header));
            case ChangeFriendDecoder.TEMPLATE_ID ->
                friends.on(caller, new ChangeFriendDecoder().wrapAndApplyHeader(call, 0, header));
            case ListLeaderboardsDecoder.TEMPLATE_ID -> leaderboards.calls().onList(caller);
            case ReadLeaderboardDecoder.TEMPLATE_ID ->
                leaderboards.calls().on(caller, new ReadLeaderboardDecoder().wrapAndApplyHeader(call, 0, header));
            case ReadBalancesDecoder.TEMPLATE_ID ->
                playerReads.on(caller, new ReadBalancesDecoder().wrapAndApplyHeader(call, 0, header));
            case ReadGuildDocumentDecoder.TEMPLATE_ID ->
                guildCalls.on(caller, new ReadGuildDocumentDecoder().wrapAndApplyHeader(call, 0, header));
            case ListGuildDocumentsDecoder.TEMPLATE_ID ->
                guildCalls.on(caller, new ListGuildDocumentsDecoder().wrapAndApplyHeader(call, 0, header));
            case ReadGuildBalancesDecoder.TEMPLATE_ID ->
                guildCalls.on(caller, new ReadGuildBalancesDecoder().wrapAndApplyHeader(call, 0, header));
            case WriteGuildDocumentDecoder.TEMPLATE_ID ->
                guildCalls.on(caller, new WriteGuildDocumentDecoder().wrapAndApplyHeader(call, 0, header));
            case ReadGuildAuditDecoder.TEMPLATE_ID ->
                guildCalls.on(caller, new ReadGuildAuditDecoder().wrapAndApplyHeader(call, 0, header));
            case WriteDocumentDecoder.TEMPLATE_ID ->
                playerWrites.on(caller, new WriteDocumentDecoder().wrapAndApplyHeader(call, 0, header));
            case DeleteDocumentDecoder.TEMPLATE_ID ->
                playerWrites.on(caller, new DeleteDocumentDecoder().wrapAndApplyHeader(call, 0, header));
            case CallServiceDecoder.TEMPLATE_ID ->
                services.on(caller, new CallServiceDecoder().wrapAndApplyHeader(call, 0, header));
            case ReadNoticesDecoder.TEMPLATE_ID ->
                services.on(caller, new ReadNoticesDecoder().wrapAndApplyHeader(call, 0, header));
            case ReportMessageDecoder.TEMPLATE_ID ->
                reportCalls.on(caller, new ReportMessageDecoder().wrapAndApplyHeader(call, 0, header));
            case ReadProfilesDecoder.TEMPLATE_ID ->
                profiles.on(caller, new ReadProfilesDecoder().wrapAndApplyHeader(call, 0, header));
            case FindProfileDecoder.TEMPLATE_ID ->
                profiles.on(caller, new FindProfileDecoder().wrapAndApplyHeader(call, 0, header));
            case DescribeAccountDecoder.TEMPLATE_ID, LinkCredentialDecoder.TEMPLATE_ID,
                ConfirmCredentialDecoder.TEMPLATE_ID, RenameAccountDecoder.TEMPLATE_ID, EndTokenDecoder.TEMPLATE_ID,
                UnlinkCredentialDecoder.TEMPLATE_ID, ChangePasswordDecoder.TEMPLATE_ID, VerifyEmailDecoder.TEMPLATE_ID,
                LogOutEverywhereDecoder.TEMPLATE_ID, DeleteAccountDecoder.TEMPLATE_ID -> accounts.onCall(caller, call);
            default -> outbox.refuse(caller, RefusalCode.TEMPLATE_UNKNOWN);
        }
    }
}
