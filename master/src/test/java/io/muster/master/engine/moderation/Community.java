package io.muster.master.engine.moderation;

import io.muster.codecs.AnswerPartyInvitationEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangeGuildEncoder;
import io.muster.codecs.ChangeLeaderboardEncoder;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.CreatePartyEncoder;
import io.muster.codecs.DefineAreaEncoder;
import io.muster.codecs.DefineGuildRankEncoder;
import io.muster.codecs.DefineLeaderboardEncoder;
import io.muster.codecs.DescribeGuildEncoder;
import io.muster.codecs.FindScoresEncoder;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.GuildChangedDecoder;
import io.muster.codecs.GuildOverruledDecoder;
import io.muster.codecs.GuildPermission;
import io.muster.codecs.InviteToPartyEncoder;
import io.muster.codecs.JoinRoomByFilterEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LayerPolicy;
import io.muster.codecs.LeaderboardChange;
import io.muster.codecs.LeaderboardView;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.MirrorBlocksEncoder;
import io.muster.codecs.MuteAccountEncoder;
import io.muster.codecs.NameGuildEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.ReleaseSeasonEncoder;
import io.muster.codecs.RenameGuildEncoder;
import io.muster.codecs.ReportScoreEncoder;
import io.muster.codecs.RestateBanEncoder;
import io.muster.codecs.RestoreScoreEncoder;
import io.muster.codecs.RevokeAccountEncoder;
import io.muster.codecs.ScoreOperator;
import io.muster.codecs.ScoreOrder;
import io.muster.codecs.ScoresFoundDecoder;
import io.muster.codecs.ShareWithPartyEncoder;
import io.muster.codecs.TravelEncoder;
import io.muster.codecs.UserMessageDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.world.FriendLimits;
import io.muster.master.engine.BatchBuilder;
import io.muster.master.engine.Engine;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.event.EventObserver;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import io.muster.master.engine.mailbox.MailboxMessage;
import io.muster.master.engine.settings.EngineSettings;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** An engine with a leaderboard, in which the accounts 1 to 4 are logged in as the users 1 to 4. */
final class Community
{
    static final long FOR_EVER = Long.MAX_VALUE;
    static final long VISITOR = 9;
    static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

    private static final long BOARD = Keyword.of("cup");

    final TestLog log;
    final TestNode game;
    final TestNode session;
    final TestNode world;
    long guildId;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[512]);
    private long requestSeq;
    private int keyEpoch;

    Community(final int level)
    {
        this(level, TestLog.SETTINGS);
    }

    Community(final int level, final EngineSettings settings)
    {
        log = new TestLog(settings.with(ClusterSetting.MUTES_MAX, 2)
            .with(ClusterSetting.SILENCE_MAX_MS, 40 * DAY_MS).with(ClusterSetting.LEASE_MS, 80 * DAY_MS));
        log.raiseFeatureLevel(level);
        session = TestNode.session(log, 1).up();
        world = TestNode.world(log, 3).up();
        game = TestNode.game(log, 2, 6, "arena").up();
        LongStream.rangeClosed(1, 4).forEach(this::logIn);
        command(world, new DefineLeaderboardEncoder().wrapAndApplyHeader(blank(), 0, header).board(BOARD)
            .scoreOperator(ScoreOperator.BEST).order(ScoreOrder.DESCENDING).subOrder(ScoreOrder.ASCENDING)
            .schedule("").zone("UTC").rewards("").limit());
    }

    void logIn(final long id)
    {
        session.send((it) -> it.enterAccount(id, id, keyEpoch, "player" + id));
    }

    /** Logs a visitor in under the name of account 9. @return its user. */
    long logInVisitor()
    {
        session.send((it) -> it.enter(VISITOR, 1, "player" + VISITOR, -VISITOR));

        return userOf(VISITOR);
    }

    void logOut(final long id)
    {
        session.send((it) -> it.leave(userOf(id), id));
    }

    /** Returns the present user of an account. */
    long userOf(final long id)
    {
        return Long.parseLong(rows("users", "id").get(rows("users", "name").indexOf("player" + id)));
    }

    /** @param untilMs 0 lifts the ban. */
    void ban(final long id, final long untilMs)
    {
        revoke(id, ++keyEpoch, untilMs == 0 ? RefusalCode.ACCOUNT_LOGGED_OUT : RefusalCode.ACCOUNT_BANNED, untilMs);
    }

    void delete(final long id)
    {
        revoke(id, ++keyEpoch, RefusalCode.OWNER_DELETED, 0);
    }

    void revoke(final long id, final int epoch, final RefusalCode code, final long untilMs)
    {
        command(world, new RevokeAccountEncoder().wrapAndApplyHeader(blank(), 0, header)
            .accountId(id).keyEpoch(epoch).code(code).banUntilMs(untilMs).limit());
    }

    void restate(final long id, final int epoch)
    {
        command(world, new RestateBanEncoder().wrapAndApplyHeader(blank(), 0, header)
            .accountId(id).keyEpoch(epoch).untilMs(FOR_EVER).limit());
    }

    /** Mutes an account for a day. */
    void mute(final long id, final long channelId)
    {
        command(world, new MuteAccountEncoder().wrapAndApplyHeader(blank(), 0, header)
            .accountId(id).channelId(channelId).untilMs(log.timestampMs() + DAY_MS).reason("").channelName("").limit());
    }

    void block(final long id, final long blockedId)
    {
        final MirrorBlocksEncoder blocks =
            new MirrorBlocksEncoder().wrapAndApplyHeader(blank(), 0, header).userId(id).lastId(Long.MAX_VALUE);
        blocks.blockedCount(1).next().accountId(blockedId);
        command(session, blocks.limit());
    }

    /** Sends the list of a user without blocks, or the notice that the store has not sent the list. */
    void mirrorNoBlocks(final long userId, final boolean isLoaded)
    {
        final MirrorBlocksEncoder blocks = new MirrorBlocksEncoder().wrapAndApplyHeader(blank(), 0, header)
            .userId(userId).lastId(isLoaded ? Long.MAX_VALUE : 0).total(isLoaded ? 0 : FriendLimits.BLOCKS_NOT_LOADED);
        blocks.blockedCount(0);
        command(session, blocks.limit());
    }

    /** Gives each account a score that ranks it by its id. */
    void score(final long... ids)
    {
        LongStream.of(ids).forEach((id) -> command(world, new ReportScoreEncoder()
            .wrapAndApplyHeader(blank(), 0, header).board(BOARD).accountId(id).value(100 - id).limit()));
    }

    /** Like {@link #score}, but a full table parks the scores. */
    void scoreInGame(final long... ids)
    {
        LongStream.of(ids).forEach((id) -> command(game, new ReportScoreEncoder()
            .wrapAndApplyHeader(blank(), 0, header).board(BOARD).accountId(id).value(100 - id).limit()));
    }

    /** Returns the only parked score to the master. @param revision the number of the season's entries in the feed. */
    void restoreScore(final long id, final long revision)
    {
        command(world, new RestoreScoreEncoder().wrapAndApplyHeader(blank(), 0, header).seasonId(1).revision(revision)
            .number(1).lastNumber(1).accountId(id).value(100 - id).sequence(id).limit());
    }

    void changeBoard(final LeaderboardChange change, final long id)
    {
        command(world, new ChangeLeaderboardEncoder().wrapAndApplyHeader(blank(), 0, header)
            .board(BOARD).accountId(id).change(change).limit());
    }

    void releaseFirstSeason()
    {
        command(world, new ReleaseSeasonEncoder().wrapAndApplyHeader(blank(), 0, header).seasonId(1).limit());
    }

    /** Returns the accounts of the first season as account 1 sees them, whose ranks must count up from 1. */
    List<Long> ranked(final LeaderboardView view)
    {
        final UnsafeBuffer result = new UnsafeBuffer(new byte[Engine.RESULT_BYTES_MAX]);
        final FindScoresEncoder query = new FindScoresEncoder().wrapAndApplyHeader(blank(), 0, header)
            .board(BOARD).season(1).accountId(1).entriesMax((short)9).view(view);
        query.accountsCount(2).next().accountId(1).next().accountId(2);
        log.engine().query(frame, 0, query.limit(), 1, result);
        final List<Long> ids = new ArrayList<>();
        new ScoresFoundDecoder().wrapAndApplyHeader(result, 0, new MessageHeaderDecoder()).entries().forEach((it) ->
        {
            ids.add(it.accountId());
            assertEquals(ids.size(), it.rank());
        });

        return ids;
    }

    /** Account 1 founds an open guild, and the others join it. */
    void found(final long... others)
    {
        assertEquals(RefusalCode.NONE, name(1, 0, "owls"));
        guildId = Long.parseLong(rows("guilds", "id").get(0));
        LongStream.of(others).forEach((id) -> assertEquals(RefusalCode.NONE, change(id, GuildAction.APPLY, 0)));
    }

    RefusalCode name(final long id, final long guild, final String name)
    {
        return request(id, new NameGuildEncoder().wrapAndApplyHeader(blank(), 0, header).guildId(guild)
            .nameKeyHigh(name.hashCode()).admission(GuildAdmission.OPEN).name(name).folded(name).limit());
    }

    RefusalCode describe(final GuildAdmission admission, final String text)
    {
        return request(1, new DescribeGuildEncoder().wrapAndApplyHeader(blank(), 0, header).guildId(guildId)
            .admission(admission).description(text).limit());
    }

    RefusalCode nameOfficers(final String name)
    {
        return defineOfficers(name, GuildPermission.KICK);
    }

    RefusalCode defineOfficers(final String name, final GuildPermission permission)
    {
        final DefineGuildRankEncoder rank =
            new DefineGuildRankEncoder().wrapAndApplyHeader(blank(), 0, header).guildId(guildId).rank((short)1);
        rank.permissionsCount(1).next().permission(permission);

        return request(1, rank.name(name).limit());
    }

    /** Sends a change with a reason. SET_RANK makes an officer. */
    RefusalCode change(final long id, final GuildAction action, final long otherId)
    {
        return request(id, new ChangeGuildEncoder().wrapAndApplyHeader(blank(), 0, header).guildId(guildId)
            .accountId(otherId).action(action).rank((short)1).reason("words").limit());
    }

    void demote(final long id)
    {
        request(1, new ChangeGuildEncoder().wrapAndApplyHeader(blank(), 0, header).guildId(guildId)
            .accountId(id).action(GuildAction.SET_RANK).rank((short)2).reason("").limit());
    }

    RefusalCode overrule(final String name)
    {
        command(world, new RenameGuildEncoder().wrapAndApplyHeader(blank(), 0, header).guildId(guildId)
            .nameKeyHigh(name.hashCode()).clearsTexts(BooleanType.TRUE).name(name).folded(name).limit());

        return world.receive(GuildOverruledDecoder.TEMPLATE_ID, (buffer, at) ->
            new GuildOverruledDecoder().wrapAndApplyHeader(buffer, at, new MessageHeaderDecoder()).code()).get(0);
    }

    /** Returns the texts that an action sends to the members of the guild. */
    List<String> textsOf(final Runnable action)
    {
        final List<String> texts = new ArrayList<>();
        log.engine().observe(new EventObserver()
        {
            @Override
            public void onEvent(final int nodeId, final DirectBuffer event, final int length)
            {
                if (FrameSchema.templateId(event, 0) == GuildChangedDecoder.TEMPLATE_ID)
                {
                    texts.add(
                        new GuildChangedDecoder().wrapAndApplyHeader(event, 0, new MessageHeaderDecoder()).text());
                }
            }

            @Override
            public void onUserMessage(final long userId, final MailboxMessage message)
            {
            }
        });
        action.run();

        return List.copyOf(texts);
    }

    /** Account 1 founds a party, and account 2 joins it. */
    void formParty()
    {
        request(1, new CreatePartyEncoder().wrapAndApplyHeader(blank(), 0, header).limit());
        assertEquals(RefusalCode.NONE, bringIntoParty(2));
    }

    RefusalCode bringIntoParty(final long id)
    {
        request(1, new InviteToPartyEncoder().wrapAndApplyHeader(blank(), 0, header).userId(id).name("").limit());

        return request(id, new AnswerPartyInvitationEncoder().wrapAndApplyHeader(blank(), 0, header)
            .partyId(1).isAccepted(BooleanType.TRUE).limit());
    }

    RefusalCode share(final int bytes)
    {
        return request(1, new ShareWithPartyEncoder().wrapAndApplyHeader(blank(), 0, header)
            .putShared(new byte[bytes], 0, bytes).limit());
    }

    RefusalCode joinOrCreate(final long id, final BooleanType isForParty)
    {
        return refusalOf((it) -> it.createRoom(id, ++requestSeq, "arena", "",
            (room) -> room.joinsExisting(BooleanType.TRUE).isForParty(isForParty)));
    }

    RefusalCode enterFirstRoom(final long id, final boolean isSpectator)
    {
        return refusalOf((it) -> it.joinRoom(id, ++requestSeq, 1, 0, isSpectator));
    }

    RefusalCode joinByFilter(final long id)
    {
        final JoinRoomByFilterEncoder join =
            new JoinRoomByFilterEncoder().wrapAndApplyHeader(blank(), 0, header).gameType("arena");
        join.conditionsCount(0);

        return request(id, join.putJoinData(new byte[0], 0, 0).limit());
    }

    RefusalCode sendWrongCode(final long id)
    {
        return refusalOf((it) -> it.joinRoom(id, ++requestSeq, 0, Keyword.of("wrong"), false));
    }

    /** Creates a room, which the game ends at once. */
    RefusalCode createAndEnd(final long id)
    {
        final RefusalCode code = refusalOf((it) -> it.create(id, ++requestSeq, "arena", 0));
        rows("instances", "id").stream().map(Long::valueOf)
            .forEach((room) -> game.send((it) -> it.started(room).accepted(room, id).ended(room)));

        return code;
    }

    RefusalCode travelToFirstRoom(final long id)
    {
        return request(id, new TravelEncoder().wrapAndApplyHeader(blank(), 0, header).instanceId(1)
            .putJoinData(new byte[0], 0, 0).limit());
    }

    RefusalCode enterTown(final long id)
    {
        final DefineAreaEncoder town = new DefineAreaEncoder().wrapAndApplyHeader(blank(), 0, header)
            .area(Keyword.of("town")).gameType("arena").capacity((short)4).layersMax(1).policy(LayerPolicy.FILL);
        town.attributesCount(0);
        log.apply(frame, town.limit());

        return request(id, new TravelEncoder().wrapAndApplyHeader(blank(), 0, header).area(Keyword.of("town"))
            .putJoinData(new byte[0], 0, 0).limit());
    }

    List<String> rows(final String table, final String column)
    {
        return QueryResult.of(log.engine(), new FindRecordsBuilder(table).columns(column), 0).rows;
    }

    private UnsafeBuffer blank()
    {
        frame.setMemory(0, frame.capacity(), (byte)0);

        return frame;
    }

    private void command(final TestNode from, final int length)
    {
        from.send((it) -> it.add((buffer, at) ->
        {
            buffer.putBytes(at, frame, 0, length);

            return length - MessageHeaderEncoder.ENCODED_LENGTH;
        }));
    }

    private RefusalCode request(final long id, final int length)
    {
        return refusalOf((it) -> it.request(id, ++requestSeq, frame, length));
    }

    private RefusalCode refusalOf(final Consumer<BatchBuilder> request)
    {
        session.send(request);

        return session.receive(UserMessageDecoder.TEMPLATE_ID, (buffer, at) ->
        {
            final UnsafeBuffer message = new UnsafeBuffer(0, 0);
            new UserMessageDecoder().wrapAndApplyHeader(buffer, at, new MessageHeaderDecoder()).wrapMessage(message);

            return FrameSchema.templateId(message, 0) != RefusedDecoder.TEMPLATE_ID ? RefusalCode.NONE :
                new RefusedDecoder().wrapAndApplyHeader(message, 0, new MessageHeaderDecoder()).code();
        }).stream().filter((it) -> it != RefusalCode.NONE).findFirst().orElse(RefusalCode.NONE);
    }
}
