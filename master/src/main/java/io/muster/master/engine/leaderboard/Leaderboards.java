package io.muster.master.engine.leaderboard;

import io.muster.codecs.BanWantedEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.ChangeLeaderboardDecoder;
import io.muster.codecs.DefineLeaderboardDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaderboardChangedEncoder;
import io.muster.codecs.LeaderboardDeletedEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReleaseSeasonDecoder;
import io.muster.codecs.ReportScoreDecoder;
import io.muster.codecs.RestoreScoreDecoder;
import io.muster.codecs.ScheduleSeasonDecoder;
import io.muster.codecs.ScoreOperator;
import io.muster.codecs.ScoreOrder;
import io.muster.codecs.ScoreRefusalNotedEncoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.feature.Feature;
import io.muster.master.engine.feed.Feed;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.log.RefusalCounts;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.world.Bans;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.LongPredicate;

/**
 * Applies the commands about leaderboards. The link of a game node delivers each score once. A command of an operator
 * may be repeated through another world node, so it has a key, and a reply.
 */
public final class Leaderboards implements Feature
{
    private final LeaderboardChangedEncoder reply = new LeaderboardChangedEncoder();
    private final LeaderboardDeletedEncoder deleted = new LeaderboardDeletedEncoder();
    private final ScoreRefusalNotedEncoder refusal = new ScoreRefusalNotedEncoder();
    private final BanWantedEncoder banWanted = new BanWantedEncoder();
    private final BoardDirectory boards;
    private final SeasonDirectory seasons;
    private final ScoreDirectory scores;
    private final AppliedKeys keys;
    private final AppliedKeys serviceKeys;
    private final SeasonCycle cycle;
    private final ParkedScores parked;
    private final FeatureLevel level;
    private final LeaderboardQueries queries;
    private final OutboxWriter outboxes;
    private final RefusalCounts refusals;
    private final Feed feed;
    private final LogClock clock;
    private final LongPredicate isDeleted;
    private final Bans bans;
    /** Closing a season sends events, so the reply has a buffer of its own until it is sent. */
    private final UnsafeBuffer replyBuffer =
        new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + LeaderboardChangedEncoder.BLOCK_LENGTH]);

    /**
     * @param directories receives the tables.
     * @param isDeleted   true for an account that was deleted lately, and for which a game may still score.
     */
    public Leaderboards(
        final Directories directories,
        final Events events,
        final Feed feed,
        final LogClock clock,
        final LongPredicate isDeleted,
        final Bans bans)
    {
        boards = new BoardDirectory(directories.tables(), directories.samples());
        seasons = new SeasonDirectory(directories.tables(), boards);
        scores = new ScoreDirectory(directories.tables(), seasons);
        keys = new AppliedKeys(directories.tables(), AppliedKeys.OF_OPERATORS);
        serviceKeys = new AppliedKeys(directories.tables(), AppliedKeys.OF_SERVICES);
        outboxes = events.outboxes();
        refusals = events.refusals();
        cycle = new SeasonCycle(boards, seasons, scores, directories.nodes(), outboxes, feed, clock);
        parked = new ParkedScores(seasons, scores, cycle, feed, outboxes, clock);
        level = directories.settings().level();
        queries = new LeaderboardQueries(boards, seasons, scores, directories.guildMembers());
        this.feed = feed;
        this.clock = clock;
        this.isDeleted = isDeleted;
        this.bans = bans;
    }

    public LeaderboardQueries queries()
    {
        return queries;
    }

    /** True if so many scores park nothing, even if each is a new entry. */
    public boolean hasRoomFor(final int newScores)
    {
        return scores.slab.count() + newScores <= scores.slab.recordsMax();
    }

    @Override
    public void tick()
    {
        cycle.tick();
        parked.tick();
    }

    /** A closed season keeps the entry, because a repeated attempt to store the season must find the same ranks. */
    @Override
    public void onAccountDeleted(final long accountId)
    {
        for (int board = boards.slab.next(0); board != Slab.NONE; board = boards.slab.next(board + 1))
        {
            final int season = cycle.advance(board);
            final int entry = scores.find(season, accountId);
            parked.strike(season, accountId);
            if (entry != Slab.NONE)
            {
                scores.remove(entry);
            }
        }
    }

    /** The ranks of a closed season are final, so an entry that is withheld at the end of its season never returns. */
    @Override
    public void onBanChanged(final long accountId, final boolean isBanned)
    {
        for (int board = boards.slab.next(0); board != Slab.NONE; board = boards.slab.next(board + 1))
        {
            scores.setWithheld(cycle.advance(board), accountId, isBanned);
        }
    }

    @Override
    public void onBanSet(final long accountId, final boolean isBanned)
    {
        for (int board = boards.slab.next(0); board != Slab.NONE; board = boards.slab.next(board + 1))
        {
            parked.setWithheld(cycle.advance(board), accountId, isBanned);
        }
    }

    @Override
    public boolean needsBanOf(final long accountId)
    {
        int board = boards.slab.next(0);
        while (board != Slab.NONE && scores.find(seasons.runningOf(board), accountId) == Slab.NONE &&
            seasons.parkedOf(seasons.runningOf(board)) == 0)
        {
            board = boards.slab.next(board + 1);
        }

        return board != Slab.NONE;
    }

    public void on(final Node from, final DefineLeaderboardDecoder command)
    {
        if (begin(from, command.key()))
        {
            end(from, command.key(), define(command, from.kind() == NodeKind.GAME));
        }
    }

    /** Defines a leaderboard of a version. One that an operator has changed stays as it is. */
    public void declare(final DefineLeaderboardDecoder declaration)
    {
        reply.wrapAndApplyHeader(replyBuffer, 0, outboxes.header());
        define(declaration, true);
    }

    /** Returns the number of leaderboards that can be added; {@link Integer#MAX_VALUE} if this one exists. */
    public int roomFor(final DefineLeaderboardDecoder declaration)
    {
        return boards.byName(declaration.board()) == Slab.NONE ?
            Math.min(boards.slab.room(), seasons.slab.room()) : Integer.MAX_VALUE;
    }

    /** True if a leaderboard exists with another operator or order. */
    public boolean conflictsWith(final DefineLeaderboardDecoder declaration)
    {
        final int board = boards.byName(declaration.board());
        return board != Slab.NONE && !boards.hasRulesOf(board, declaration);
    }

    private RefusalCode define(final DefineLeaderboardDecoder command, final boolean isOfGame)
    {
        if (!Keyword.isKeyword(command.board()) || !isOrder(command.orderRaw()) || !isOrder(command.subOrderRaw()) ||
            command.scoreOperatorRaw() < ScoreOperator.BEST.value() ||
            command.scoreOperatorRaw() > ScoreOperator.SUM.value())
        {
            return RefusalCode.FRAME_MALFORMED;
        }
        int board = boards.byName(command.board());
        final boolean isNew = board == Slab.NONE;
        if (isNew)
        {
            if (boards.slab.isFull() || seasons.slab.isFull())
            {
                return RefusalCode.LEADERBOARDS_FULL;
            }
            board = boards.add(command, clock.timestampMs());
            seasons.open(board, 1, clock.timestampMs());
        }
        else if (!boards.hasRulesOf(board, command))
        {
            return RefusalCode.LEADERBOARD_CONFLICT;
        }
        else if (isOfGame && boards.slab.get(board, BoardDirectory.IS_DECLARED) == 0)
        {
            return RefusalCode.NONE;
        }

        describe(cycle.advance(board), Slab.NONE);
        boards.slab.put(board, BoardDirectory.IS_DECLARED, isOfGame ? 1 : 0);
        if (boards.setTexts(board, command, !isNew))
        {
            cycle.schedule(board);
        }
        return RefusalCode.NONE;
    }

    private static boolean isOrder(final short order)
    {
        return order == ScoreOrder.DESCENDING.value() || order == ScoreOrder.ASCENDING.value();
    }

    public void on(final Node from, final ReportScoreDecoder command)
    {
        if (begin(from, command.key()))
        {
            final RefusalCode code = score(command);
            if (isOfPlay(command) && isAnnounced(code))
            {
                feed.append(refusal.wrapAndApplyHeader(feed.scratch(), 0, feed.header()).board(command.board())
                    .accountId(command.accountId()).value(command.value()).subValue(command.subValue())
                    .instanceId(command.instanceId()).tick(command.tick()).code(code).limit());
            }
            final boolean isOfService = command.key() != 0 && isOfPlay(command);
            if (isOfService && code == RefusalCode.NONE)
            {
                serviceKeys.add(command.key());
            }
            end(from, isOfService ? 0 : command.key(), code);
        }
    }

    /** True for a score of a game or a service, and false for that of an operator. */
    private boolean isOfPlay(final ReportScoreDecoder command)
    {
        return command.key() == 0 || level.has(Capability.SERVICES) && command.isOfService() == BooleanType.TRUE;
    }

    /** A game gets no reply, so a world node tells the studio. Nothing is owed to a deleted account. */
    private boolean isAnnounced(final RefusalCode code)
    {
        return code != RefusalCode.NONE && code != RefusalCode.ACCOUNT_UNKNOWN &&
            level.has(Capability.LOSSLESS_TABLES) && feed.hasSpareRoom();
    }

    private RefusalCode score(final ReportScoreDecoder command)
    {
        final int board = boards.byName(command.board());
        if (board == Slab.NONE)
        {
            return RefusalCode.LEADERBOARD_UNKNOWN;
        }
        if (!ScoreDirectory.isAccount(command.accountId()) || isDeleted.test(command.accountId()))
        {
            return RefusalCode.ACCOUNT_UNKNOWN;
        }
        final int season = cycle.advance(board);
        final boolean isFirst = scores.find(season, command.accountId()) == Slab.NONE;
        RefusalCode code =
            scores.apply(season, boards.slab.get(board, BoardDirectory.OPERATOR), command, clock.timestampMs());
        if (code == RefusalCode.SCORES_FULL && isOfPlay(command) && level.has(Capability.LOSSLESS_TABLES))
        {
            code = parked.park(season, command);
        }
        if (bans.has(command.accountId()))
        {
            scores.setWithheld(season, command.accountId(), true);
            parked.setWithheld(season, command.accountId(), true);
        }
        else if (isFirst && code == RefusalCode.NONE && bans.mayLack(command.accountId()) && feed.hasSpareRoom())
        {
            feed.append(
                banWanted.wrapAndApplyHeader(feed.scratch(), 0, feed.header()).accountId(command.accountId()).limit());
        }
        if (code == RefusalCode.NONE && !isOfPlay(command))
        {
            describe(season, scores.find(season, command.accountId()));
        }
        return code;
    }

    public void on(final RestoreScoreDecoder command)
    {
        final int season = parked.accept(command);
        if (season == Slab.NONE)
        {
            return;
        }

        final RefusalCode code = scores.restore(season, command);
        if (bans.has(command.accountId()))
        {
            scores.setWithheld(season, command.accountId(), true);
        }
        if (code != RefusalCode.NONE)
        {
            refusals.count(code);
        }
    }

    public void on(final Node from, final ChangeLeaderboardDecoder command)
    {
        if (begin(from, command.key()))
        {
            final int board = boards.byName(command.board());
            end(from, command.key(), board == Slab.NONE ? RefusalCode.LEADERBOARD_UNKNOWN : change(board, command));
        }
    }

    private RefusalCode change(final int board, final ChangeLeaderboardDecoder command)
    {
        final int season = cycle.advance(board);
        return switch (command.change())
        {
            case STRIKE -> strike(season, command.accountId());
            case CLOSE -> close(board, season);
            case DELETE -> delete(board, season);
            default -> RefusalCode.FRAME_MALFORMED;
        };
    }

    /** The master does not know whose scores are parked, so any account can be struck while there are some. */
    private RefusalCode strike(final int season, final long accountId)
    {
        final int entry = scores.find(season, accountId);
        if (entry == Slab.NONE && seasons.parkedOf(season) == 0)
        {
            return RefusalCode.SCORE_UNKNOWN;
        }
        if (!parked.strike(season, accountId))
        {
            return RefusalCode.FEED_FULL;
        }
        describe(season, entry);
        if (entry != Slab.NONE)
        {
            scores.remove(entry);
        }
        return RefusalCode.NONE;
    }

    private RefusalCode close(final int board, final int season)
    {
        if (seasons.slab.isFull())
        {
            return RefusalCode.LEADERBOARDS_FULL;
        }
        describe(season, Slab.NONE);
        cycle.close(board, Math.max(clock.timestampMs(), seasons.slab.get(season, SeasonDirectory.STARTS_MS)));
        return RefusalCode.NONE;
    }

    /** A closed season must be stored first, or its rewards would be granted in part. */
    private RefusalCode delete(final int board, final int season)
    {
        if (seasons.closedOf(board, 0) != Slab.NONE)
        {
            return RefusalCode.LEADERBOARD_BUSY;
        }
        if (!feed.hasRoom(1, MessageHeaderEncoder.ENCODED_LENGTH + LeaderboardDeletedEncoder.BLOCK_LENGTH))
        {
            return RefusalCode.FEED_FULL;
        }
        describe(season, Slab.NONE);
        seasons.slab.put(season, SeasonDirectory.STATE, SeasonDirectory.RELEASED);
        feed.append(deleted.wrapAndApplyHeader(feed.scratch(), 0, feed.header())
            .archiveId(boards.slab.get(board, BoardDirectory.ARCHIVE_ID)).limit());
        boards.remove(board);
        return RefusalCode.NONE;
    }

    public void on(final ScheduleSeasonDecoder command)
    {
        cycle.on(command);
    }

    public void on(final ReleaseSeasonDecoder command)
    {
        cycle.on(command);
    }

    /** Starts the reply to a command. @return false if the key was applied before; then the reply is sent. */
    private boolean begin(final Node from, final long key)
    {
        replyBuffer.setMemory(0, replyBuffer.capacity(), (byte)0);
        reply.wrapAndApplyHeader(replyBuffer, 0, outboxes.header()).key(key);
        if (keys.contains(key) || serviceKeys.contains(key))
        {
            reply.isRepeated(BooleanType.TRUE);
            sendReply(from);
            return false;
        }
        return true;
    }

    private void describe(final int season, final int entry)
    {
        reply.season((int)seasons.slab.get(season, SeasonDirectory.NUMBER));
        if (entry != Slab.NONE)
        {
            reply.rank(scores.rank(entry)).value(scores.value(entry)).subValue(scores.subValue(entry))
                .instanceId(scores.slab.get(entry, ScoreDirectory.INSTANCE))
                .tick((int)scores.slab.get(entry, ScoreDirectory.TICK));
        }
    }

    private void end(final Node from, final long key, final RefusalCode code)
    {
        if (code != RefusalCode.NONE)
        {
            refusals.count(code);
        }
        else if (key != 0)
        {
            keys.add(key);
        }
        reply.code(code);
        sendReply(from);
    }

    private void sendReply(final Node to)
    {
        if (to.kind() == NodeKind.WORLD)
        {
            outboxes.scratch().putBytes(0, replyBuffer, 0, reply.limit());
            outboxes.send(to, reply.limit());
        }
    }
}
