package io.muster.master.engine;

import io.muster.codecs.BeginOperationDecoder;
import io.muster.codecs.CancelOperationDecoder;
import io.muster.codecs.ChangeSettingsDecoder;
import io.muster.codecs.ChangeVersionDecoder;
import io.muster.codecs.CommandBatchDecoder;
import io.muster.codecs.DefineAreaDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.ProbeDecoder;
import io.muster.codecs.RaiseFeatureLevelDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RevokeKeysDecoder;
import io.muster.codecs.UpdateOperationDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.master.engine.area.AreaNeighbours;
import io.muster.master.engine.area.Areas;
import io.muster.master.engine.asset.Assets;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.command.Deadlines;
import io.muster.master.engine.command.DescriptionCommands;
import io.muster.master.engine.command.GameCommands;
import io.muster.master.engine.command.Kicks;
import io.muster.master.engine.command.NodeCommands;
import io.muster.master.engine.command.Samples;
import io.muster.master.engine.command.UserCommands;
import io.muster.master.engine.crash.Crashes;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.VersionDirectory;
import io.muster.master.engine.event.EventObserver;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.feature.Features;
import io.muster.master.engine.feed.Feed;
import io.muster.master.engine.friend.Blocks;
import io.muster.master.engine.friend.Friends;
import io.muster.master.engine.friend.PresenceChanges;
import io.muster.master.engine.friend.PresenceQueries;
import io.muster.master.engine.friend.Presences;
import io.muster.master.engine.guild.Guilds;
import io.muster.master.engine.leaderboard.Leaderboards;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.match.Matchmaking;
import io.muster.master.engine.moderation.Mutes;
import io.muster.master.engine.moderation.Sanctions;
import io.muster.master.engine.operation.LeaderChange;
import io.muster.master.engine.operation.MovedUsers;
import io.muster.master.engine.operation.NodeDrains;
import io.muster.master.engine.operation.OperationCommands;
import io.muster.master.engine.operation.OperationDirectory;
import io.muster.master.engine.operation.OperationReply;
import io.muster.master.engine.party.Parties;
import io.muster.master.engine.region.Regions;
import io.muster.master.engine.role.GameRole;
import io.muster.master.engine.role.MatchRole;
import io.muster.master.engine.role.NodeRoles;
import io.muster.master.engine.role.SessionRole;
import io.muster.master.engine.schema1.Schema1Log;
import io.muster.master.engine.seat.KeptRates;
import io.muster.master.engine.seat.Placement;
import io.muster.master.engine.seat.RoomCodes;
import io.muster.master.engine.seat.SeatAssigner;
import io.muster.master.engine.seat.SeatRequests;
import io.muster.master.engine.settings.ClusterSettings;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.snapshot.SnapshotException;
import io.muster.master.engine.snapshot.SnapshotReader;
import io.muster.master.engine.snapshot.SnapshotSink;
import io.muster.master.engine.snapshot.SnapshotWriter;
import io.muster.master.engine.standby.SavedGames;
import io.muster.master.engine.standby.Standbys;
import io.muster.master.engine.stream.ResultEvents;
import io.muster.master.engine.stream.StreamEvents;
import io.muster.master.engine.suspension.Suspensions;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.Tables;
import io.muster.master.engine.version.Definitions;
import io.muster.master.engine.version.Deployments;
import io.muster.master.engine.version.Versions;
import io.muster.master.engine.world.StoreDirectory;
import io.muster.master.engine.world.World;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.util.List;
import java.util.function.UnaryOperator;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * The master's state machine: a pure function of its log. It uses no clock, no I/O and no randomness. One thread owns
 * it.
 * <p>
 * The private constructor is the composition root: it creates every part, and ends with the features in their order.
 */
public final class Engine
{
    /** Correlation id of the cluster timer that triggers {@link #tick}. */
    public static final long TICK_TIMER_ID = 1;

    /** Maximum length of a query's result, in bytes. */
    public static final int RESULT_BYTES_MAX = 2048;

    private static final long IDS_SKIPPED = 1_000_000;
    private static final Flow OF_OPERATORS = Flow.of("master>master");
    private static final int NO_TEMPLATE = -1;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ChangeSettingsDecoder changeSettings = new ChangeSettingsDecoder();
    private final RevokeKeysDecoder revokeKeys = new RevokeKeysDecoder();
    private final RaiseFeatureLevelDecoder raiseFeatureLevel = new RaiseFeatureLevelDecoder();
    private final DefineAreaDecoder defineArea = new DefineAreaDecoder();
    private final ChangeVersionDecoder changeVersion = new ChangeVersionDecoder();
    private final Features features = new Features();
    private final LogClock clock;
    private final Directories directories;
    private final Events events;
    private final LinkReceiver links;
    private final NodeCommands nodeCommands;
    private final SettingsCommands settingsCommands;
    private final KeyCommands keyCommands;
    private final LevelCommands levelCommands;
    private final OperationCommands operationCommands;
    private final OperationDirectory operations;
    private final LeaderChange leaderChange;
    private final QueryHandler answers;
    private final NodeView nodes;
    private final Mutes mutes;
    private final Parties parties;
    private final Areas areas;
    private final Deployments deployments;
    private final SavedGames savedGames;
    private final UserCommands users;
    private final StoreDirectory store;
    private final Schema1Log schema1;
    private SnapshotReader snapshot;

    /** @param settings in force until the log has its own; equal on all replicas. */
    public Engine(final EngineSettings settings)
    {
        this(settings, FeatureLevel.NEWEST);
    }

    private Engine(final EngineSettings settings, final int supportedLevel)
    {
        clock = new LogClock(settings.silenceMaxMs());
        directories = new Directories(settings, supportedLevel);
        operations = new OperationDirectory(directories.tables(), directories.settings().level());
        events = new Events(directories);

        final Blocks blocks = new Blocks(directories, events, features);
        final Presences presences = new Presences(directories, events, features);
        final PresenceChanges presenceChanges = new PresenceChanges(directories, events);
        final Friends friends = new Friends(directories, events, blocks, presences);
        store = new StoreDirectory(directories.tables(), clock);
        final Feed feed = new Feed(directories, store, events, clock);
        final Placement placement = new Placement(directories, operations, feed::hasRoomForResults);
        final StreamEvents stream = new StreamEvents(directories, events.outboxes(), feed);
        mutes = new Mutes(directories, events, feed, clock);
        final SeatAssigner seats = new SeatAssigner(directories, operations, events, features, clock, store::nextFence);
        final Suspensions suspensions = new Suspensions(directories, events.outboxes(), seats, clock);
        final Standbys standbys = new Standbys(directories, operations, events, seats, suspensions, clock);
        savedGames = standbys.savedGames();
        final RoomCodes codes = new RoomCodes(directories, clock);
        final Kicks kicks = new Kicks(directories, operations, events, clock);
        users = new UserCommands(directories, events, seats, kicks, features, clock);
        final Samples samples = new Samples(directories, events.outboxes(), seats);
        final GameCommands games = new GameCommands(directories, seats, features);
        final NodeRoles roles = new NodeRoles(
            new SessionRole(directories.users(), users::detach),
            new GameRole(directories.instances(), standbys::onPrimaryLost),
            new MatchRole());
        final NodeDrains drains = new NodeDrains(
            directories, operations, events.nodes(), clock, features, seats::endDrained);
        nodeCommands = new NodeCommands(directories, roles, events, drains, features, clock);
        operationCommands = new OperationCommands(operations, drains, clock, directories.settings().level(),
            (request, id) -> switch (request.kind())
            {
                case KICK -> users.kick(request.target(), id);
                case MOVE -> standbys.moves().begin(id, request.target(), Math.max(0, request.toNodeId()));
                default -> games.close(request.target(), id);
            });

        final Matchmaking matchmaking = new Matchmaking(directories, events, placement, seats, blocks, clock,
            store::nextFence, new ResultEvents(directories, stream, feed));
        final Assets assets = new Assets(directories, events);
        final World world = new World(directories, store, events, nodeCommands, users, features, clock);
        final Sanctions sanctions = new Sanctions(world.bans(), mutes, blocks);
        final Guilds guilds = new Guilds(directories, events, assets, feed, sanctions, presences, clock);

        final Leaderboards leaderboards =
            new Leaderboards(directories, events, feed, clock, world::isDeleted, world.bans());
        final SeatRequests seatRequests = new SeatRequests(directories, events, placement, seats, codes, clock, blocks);
        parties = new Parties(directories, events, matchmaking, seatRequests, sanctions, presences, clock);

        areas = new Areas(
            directories, events, placement, new AreaNeighbours(seats, seatRequests, parties, matchmaking), clock);
        final DescriptionCommands descriptions = new DescriptionCommands(directories, nodeCommands, features);
        final Versions versions = new Versions(directories, events, samples, areas::isLayer, clock,
            new Definitions(directories, descriptions, world, leaderboards, assets, matchmaking, areas));
        deployments = versions.deployments();
        final Regions regions = new Regions(directories, events.outboxes(), suspensions);
        final RequestDispatcher requests = new RequestDispatcher(
            directories, events, parties, friends, seatRequests, guilds, areas, versions);
        final CommandDispatcher commands = new CommandDispatcher(nodeCommands, users, requests, games, samples,
            descriptions, leaderboards, mutes, matchmaking, new Crashes(directories, clock), friends, feed, stream,
            world, assets, guilds, standbys, areas, versions, regions);
        links = new LinkReceiver(directories, new Incarnations(clock, directories.settings()), suspensions, roles,
            commands, new FeedAdmission(feed, stream, leaderboards), nodeCommands, events);
        settingsCommands = new SettingsCommands(directories, clock);
        keyCommands = new KeyCommands(users);
        levelCommands = new LevelCommands(directories);
        leaderChange = new LeaderChange(operations);
        answers = new QueryHandler(directories, leaderboards.queries(), clock, new PresenceQueries(directories,
            presences, presenceChanges),
            guilds.queries());
        nodes = new NodeView(directories.nodes(), clock, directories.settings().level());
        schema1 = new Schema1Log(directories, events.mailboxes(), clock, this::applyAtLevel);
        directories.tables().restoreLevel(FeatureLevel.FIRST);

        // This order is the order of events, so it is part of the digest. Append a new feature, and never reorder.
        features.set(
            events.mailboxes(),
            new Deadlines(directories, nodeCommands, suspensions, users, seats, events.games(), clock),
            new MovedUsers(directories, operations, clock),
            matchmaking,
            operationCommands,
            world,
            seats,
            new KeptRates(directories, codes, clock),
            kicks,
            parties,
            mutes,
            blocks,
            presences,
            leaderboards,
            guilds,
            presenceChanges,
            feed,
            stream,
            suspensions, standbys, areas, samples,
            world.bans(), versions, regions);
    }

    /**
     * Creates an engine that is protected against names with colliding hashes.
     *
     * @param settings equal on all replicas.
     * @param nameSeed a secret seed for the hashes of names, which no result depends on.
     */
    public Engine(final EngineSettings settings, final long nameSeed)
    {
        this(settings, nameSeed, FeatureLevel.NEWEST);
    }

    /**
     * Creates an engine like one of another build, for simulations.
     *
     * @param supportedLevel the highest feature level of that build.
     */
    public Engine(final EngineSettings settings, final long nameSeed, final int supportedLevel)
    {
        this(settings, supportedLevel);
        directories.users().seedNames(nameSeed);
    }

    /**
     * Applies one message from the log, header first: a CommandBatch, or an operator's ChangeSettings, RevokeKeys,
     * RaiseFeatureLevel, DefineArea, ChangeVersion, BeginOperation, UpdateOperation, CancelOperation or Probe.
     * Malformed bytes change nothing and never throw.
     *
     * @param timestampMs of the log entry.
     * @param position    of the log after this entry.
     * @return the result. If it {@link ApplyResult#isRefused()}, the node gets LinkRefused.
     * @throws io.muster.master.engine.settings.LaterLevelException if the log requires a later build from here on. Then
     *                                                              nothing was changed.
     */
    public ApplyResult apply(
        final long timestampMs, final long position, final DirectBuffer buffer, final int offset, final int length)
    {
        final ApplyResult outcome = schema1.takes(buffer, offset, length) ?
            schema1.apply(timestampMs, position, buffer, offset) :
            applyAtLevel(timestampMs, position, buffer, offset, length);
        if (outcome.isRefused())
        {
            events.refusals().count(outcome.code());
        }
        return outcome;
    }

    private ApplyResult applyAtLevel(
        final long timestampMs, final long position, final DirectBuffer buffer, final int offset, final int length)
    {
        final FeatureLevel level = directories.settings().level();
        if (!level.isOlder())
        {
            return applyConverted(timestampMs, position, buffer, offset, length);
        }
        final int converted = level.convertEntry(buffer, offset, length);
        // An area's record has the bytes of its definition, with the version of their sender. The earlier build
        // converts nothing, so this build must store the same bytes. A later field of DefineArea needs a condition.
        return templateIdOf(level.entry(), 0, converted) == DefineAreaDecoder.TEMPLATE_ID ?
            on(timestampMs, position, defineArea.wrapAndApplyHeader(buffer, offset, header)) :
            applyConverted(timestampMs, position, level.entry(), 0, converted);
    }

    private ApplyResult applyConverted(
        final long timestampMs, final long position, final DirectBuffer buffer, final int offset, final int length)
    {
        return switch (templateIdOf(buffer, offset, length))
        {
            case CommandBatchDecoder.TEMPLATE_ID -> applyBatch(timestampMs, position, buffer, offset, length);
            case ChangeSettingsDecoder.TEMPLATE_ID ->
                on(timestampMs, position, changeSettings.wrapAndApplyHeader(buffer, offset, header));
            case RevokeKeysDecoder.TEMPLATE_ID ->
                on(timestampMs, position, revokeKeys.wrapAndApplyHeader(buffer, offset, header));
            case RaiseFeatureLevelDecoder.TEMPLATE_ID ->
                on(timestampMs, position, raiseFeatureLevel.wrapAndApplyHeader(buffer, offset, header));
            case BeginOperationDecoder.TEMPLATE_ID, UpdateOperationDecoder.TEMPLATE_ID,
                CancelOperationDecoder.TEMPLATE_ID -> applyOperation(timestampMs, position, buffer, offset);
            case DefineAreaDecoder.TEMPLATE_ID ->
                on(timestampMs, position, defineArea.wrapAndApplyHeader(buffer, offset, header));
            case ChangeVersionDecoder.TEMPLATE_ID ->
                on(timestampMs, position, changeVersion.wrapAndApplyHeader(buffer, offset, header));
            case ProbeDecoder.TEMPLATE_ID -> ApplyResult.APPLIED;
            default -> ApplyResult.MALFORMED;
        };
    }

    /** Returns NO_TEMPLATE for a malformed entry. A batch is checked later, together with its commands. */
    private static int templateIdOf(final DirectBuffer buffer, final int offset, final int length)
    {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH)
        {
            return NO_TEMPLATE;
        }
        final int templateId = FrameSchema.templateId(buffer, offset);
        return templateId == CommandBatchDecoder.TEMPLATE_ID ||
            FRAMES.check(OF_OPERATORS, buffer, offset, length) == RefusalCode.NONE ? templateId : NO_TEMPLATE;
    }

    private ApplyResult applyBatch(
        final long timestampMs, final long position, final DirectBuffer buffer, final int offset, final int length)
    {
        final ApplyResult refusal = links.refusalOf(buffer, offset, length);
        if (refusal.isRefused())
        {
            return refusal;
        }
        beginEntry(timestampMs, position);
        return links.apply(clock.nowMs());
    }

    private ApplyResult on(final long timestampMs, final long position, final ChangeSettingsDecoder command)
    {
        final ApplyResult outcome = settingsCommands.refusalOf(command);
        if (!outcome.isRefused())
        {
            beginEntry(timestampMs, position);
            final int levelBefore = settings().level().inForce();
            final boolean wasStrict = settings().isStrict();
            settingsCommands.apply();
            notifyOfRules(levelBefore, wasStrict);
        }
        return outcome;
    }

    private ApplyResult on(final long timestampMs, final long position, final RevokeKeysDecoder command)
    {
        final ApplyResult outcome = keyCommands.refusalOf(command);
        if (!outcome.isRefused())
        {
            beginEntry(timestampMs, position);
            keyCommands.apply(command);
            nodeCommands.declareOverflowedDown();
        }
        return outcome;
    }

    private ApplyResult on(final long timestampMs, final long position, final RaiseFeatureLevelDecoder command)
    {
        final ApplyResult outcome = levelCommands.refusalOf(command);
        if (!outcome.isRefused())
        {
            beginEntry(timestampMs, position);
            final int levelBefore = settings().level().inForce();
            levelCommands.apply(command);
            settingsCommands.enforce();
            notifyOfRules(levelBefore, settings().isStrict());
        }
        return outcome;
    }

    private ApplyResult on(final long timestampMs, final long position, final DefineAreaDecoder command)
    {
        final ApplyResult outcome = areas.refusalOf(command);
        if (!outcome.isRefused())
        {
            beginEntry(timestampMs, position);
            areas.apply(command);
        }

        return outcome;
    }

    private ApplyResult on(final long timestampMs, final long position, final ChangeVersionDecoder command)
    {
        final ApplyResult outcome = deployments.refusalOf(command);
        if (!outcome.isRefused())
        {
            beginEntry(timestampMs, position);
            deployments.apply(command);
            nodeCommands.declareOverflowedDown();
        }
        return outcome;
    }

    /** The first settings of a new log raise the level too. */
    private void notifyOfRules(final int levelBefore, final boolean wasStrict)
    {
        final boolean isRaised = settings().level().inForce() > levelBefore;
        if (!isRaised && settings().isStrict() == wasStrict)
        {
            return;
        }
        levelCommands.sendRules(events.nodes());
        if (isRaised)
        {
            features.onLevelRaised(levelBefore);
        }
        nodeCommands.declareOverflowedDown();
    }

    private ApplyResult applyOperation(
        final long timestampMs, final long position, final DirectBuffer buffer, final int offset)
    {
        if (!operationCommands.isValid(buffer, offset))
        {
            return ApplyResult.MALFORMED;
        }
        beginEntry(timestampMs, position);
        operationCommands.apply(position);
        nodeCommands.declareOverflowedDown();
        return ApplyResult.APPLIED;
    }

    /** Advances the clock and the position to an entry of the log that is not refused. */
    private void beginEntry(final long timestampMs, final long position)
    {
        if (!schema1.beginEntry(timestampMs, position))
        {
            clock.advance(timestampMs);
        }
        events.outboxes().at(position);
    }

    /**
     * Applies the start of a leader's term, which may end a requested change of the leader.
     *
     * @return false if none was requested. Then nothing changes.
     */
    public boolean onLeader(final long timestampMs, final long position, final int memberId)
    {
        if (leaderChange.operationId() == 0)
        {
            return false;
        }
        beginEntry(timestampMs, position);
        operationCommands.onLeader(memberId);
        return true;
    }

    /**
     * Begins a new history after a restore. Later ids of users and instances are higher than all that the earlier
     * cluster can have given out since the backup. No entry of a log does this.
     */
    public void beginHistory(final long timestampMs, final long position, final long historyId)
    {
        schema1.end();
        beginEntry(timestampMs, position);
        directories.settings().beginHistory(historyId);
        parties.skipIds(IDS_SKIPPED);
        savedGames.onRestore();
        // Their keys are invalid, and their grace time would only begin with the next session node.
        users.graceTimes().endAll();
        for (final Table table : List.of(directories.users().table(), directories.instances().table()))
        {
            table.restoreNextId(table.nextId() + IDS_SKIPPED);
        }
    }

    /** Returns the mutes, which a restore brings up to date. */
    public Mutes mutes()
    {
        return mutes;
    }

    /** Returns a view of the change of the leader that operators have requested. */
    public LeaderChange leaderChange()
    {
        return leaderChange;
    }

    public OperationDirectory operations()
    {
        return operations;
    }

    /** Passes all output to an observer, for simulations. */
    public void observe(final EventObserver observer)
    {
        events.outboxes().observe(observer);
    }

    /** Returns the tables, to be read only. */
    public Tables tables()
    {
        return directories.tables();
    }

    /** Returns the result of the last message about an operation, for its sender. */
    public OperationReply operationReply()
    {
        return operationCommands.reply();
    }

    /** Returns the result of the last ChangeVersion, for its sender. */
    public Deployments deployments()
    {
        return deployments;
    }

    /** Returns the versions of the games, to be read only. */
    public VersionDirectory versions()
    {
        return directories.versions();
    }

    /** Returns the limits and times in force. */
    public ClusterSettings settings()
    {
        return directories.settings();
    }

    /** Replays the log with other limits and times, see {@link ClusterSettings#override}. */
    public void override(final UnaryOperator<EngineSettings> replacement)
    {
        directories.settings().override(replacement);
        settingsCommands.enforce();
    }

    /** Advances the clock and applies everything that is due: leases, grace times and start timeouts. */
    public void tick(final long timestampMs, final long position)
    {
        beginEntry(timestampMs, position);
        features.tick();
        nodeCommands.declareOverflowedDown();
    }

    /** Returns the digest of the whole state: tables, pending events and the clock. */
    public long digest()
    {
        return schema1.isActive() ? schema1.digest() : stateDigest();
    }

    /** Returns a digest without the clock, which an entry that has no effect leaves as it is. */
    public long tablesDigest()
    {
        return directories.digest();
    }

    private long stateDigest()
    {
        return Hash64.of(Hash64.of(clock.timestampMs(), clock.nowMs()), directories.digest());
    }

    /** Returns the first difference from another engine, or null. For tests and replay. */
    public String differenceFrom(final Engine other)
    {
        return differencesFrom(other, 1).stream().findFirst().orElse(null);
    }

    /** Returns the differences from another engine: a sentence for each record, up to a maximum. */
    public List<String> differencesFrom(final Engine other, final int recordsMax)
    {
        return directories.tables().differencesFrom(other.directories.tables(), recordsMax);
    }

    /**
     * Runs a query: FindUser or FindRecords. Changes nothing.
     *
     * @param position the last position applied, which is sent with the result.
     * @param result   receives the result from index 0; it needs {@link #RESULT_BYTES_MAX} bytes.
     * @return bytes written: the result or QueryRefused; 0 if the query is malformed.
     */
    public int query(
        final DirectBuffer query,
        final int offset,
        final int length,
        final long position,
        final MutableDirectBuffer result)
    {
        return answers.handle(query, offset, length, position, result);
    }

    /** Returns the number of records that all queries have read: the cost of queries, not replicated. */
    public long recordsRead()
    {
        return answers.recordsRead();
    }

    /**
     * Begins a snapshot of the present state. The caller writes it with {@link SnapshotWriter#writeNext}, and may apply
     * commands in between. There can be one such snapshot at a time.
     *
     * @param sink receives the records. Commands write to it too: each record that they change, before the change.
     */
    public SnapshotWriter beginSnapshot(final SnapshotSink sink)
    {
        final SnapshotWriter writer = new SnapshotWriter(directories, clock, stateDigest(), sink);
        writer.allowChanges();
        return writer;
    }

    /** Writes a snapshot of the whole state, record by record. */
    public void writeSnapshot(final SnapshotSink sink)
    {
        final SnapshotWriter writer = new SnapshotWriter(directories, clock, stateDigest(), sink);
        while (writer.writeNext())
        {
            // Each step writes one record.
        }
    }

    /**
     * Reads the next record of a snapshot into a new engine.
     *
     * @throws SnapshotException if the snapshot has an unknown format, is truncated or corrupt.
     */
    public void restore(final DirectBuffer record, final int offset, final int length)
    {
        if (snapshot == null)
        {
            snapshot = new SnapshotReader(directories, clock);
        }
        snapshot.read(record, offset, length);
    }

    /**
     * Completes the restore, after the last record.
     *
     * @throws SnapshotException if the snapshot is incomplete.
     */
    public void finishRestore()
    {
        if (snapshot == null)
        {
            throw new SnapshotException.Incomplete("the snapshot is empty");
        }
        final long expected = snapshot.finish();
        settingsCommands.enforce();
        if (expected != stateDigest())
        {
            throw new SnapshotException("the restored state has another digest than the snapshot");
        }
        schema1.finishRestore(snapshot.version());
        events.mailboxes().countReplies();
        snapshot = null;
    }

    /** Returns the ids of the cluster's databases, to be read only. */
    public StoreDirectory store()
    {
        return store;
    }

    /** Returns the bridge to logs of schema 1. */
    public Schema1Log schema1()
    {
        return schema1;
    }

    /** Returns a read-only view of the nodes and their outboxes. */
    public NodeView nodes()
    {
        return nodes;
    }

    /** Returns the number of users, attached or detached. */
    public int users()
    {
        return directories.users().count();
    }

    /** Returns the number of detached users. */
    public int usersDetached()
    {
        return directories.users().countDetached();
    }

    /** Returns the number of records, of 64 bytes each, in the mailboxes of all users. */
    public int mailboxRecords()
    {
        return events.mailboxes().records();
    }

    /** Returns the number of instances, starting or running. */
    public int instances()
    {
        return directories.instances().count();
    }

    /** Returns the number of commands applied since this replica started. Not replicated. */
    public long commandsApplied()
    {
        return links.commandsApplied();
    }

    /** Returns the number of refusals with a code since this replica started. Not replicated. */
    public long refusals(final RefusalCode code)
    {
        return events.refusals().of(code);
    }
}
