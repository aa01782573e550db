package io.muster.master.engine.leaderboard;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.ChangeGuildEncoder;
import io.muster.codecs.ChangeLeaderboardEncoder;
import io.muster.codecs.DefineLeaderboardEncoder;
import io.muster.codecs.FeedAppendedDecoder;
import io.muster.codecs.FindScoresEncoder;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaderboardChange;
import io.muster.codecs.LeaderboardDeletedDecoder;
import io.muster.codecs.LeaderboardView;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NameGuildEncoder;
import io.muster.codecs.OfferStoreEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReleaseSeasonEncoder;
import io.muster.codecs.ReportScoreEncoder;
import io.muster.codecs.RevokeAccountEncoder;
import io.muster.codecs.ScheduleSeasonEncoder;
import io.muster.codecs.ScoreOperator;
import io.muster.codecs.ScoreOrder;
import io.muster.codecs.ScoresFoundDecoder;
import io.muster.codecs.SeasonClosedDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.leaderboard.LeaderboardLimits;
import io.muster.master.engine.Engine;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LeaderboardsTest
{
    private static final long BOARD = Keyword.of("laps");

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final TestLog log = TestLog.atLevel(FeatureLevel.WORLD);
    private final TestNode game = TestNode.game(log, 11, 4, "arena").up();
    private final TestNode world = TestNode.world(log, 41).up();

    LeaderboardsTest()
    {
        world.send((it) -> it.add((buffer, at) ->
            new OfferStoreEncoder().wrapAndApplyHeader(buffer, at, header).storeId(1).encodedLength()));
    }

    @Test
    void shouldRankAsAModelDoesAlsoAfterARestore()
    {
        define(ScoreOperator.BEST, "");
        final Random random = new Random(1);
        final Comparator<long[]> order = Comparator.<long[]>comparingLong((it) -> -it[1])
            .thenComparingLong((it) -> it[2]).thenComparingLong((it) -> it[3]);
        final Map<Long, long[]> model = new HashMap<>();
        for (int i = 0; i < 1_500; i++)
        {
            final long[] score = { 1 + random.nextInt(300), random.nextInt(9) - 4, random.nextInt(3) - 1 << 30, i };
            model.merge(score[0], score, BinaryOperator.minBy(order));
            score(game, 0, score[0], score[1], (int)score[2]);
        }
        final List<String> expected =
            model.values().stream().sorted(order).map((it) -> it[0] + "=" + it[1] + "/" + it[2]).toList();

        assertEquals(expected, entries(log.engine(), 0));
        assertEquals(expected, entries(log.addRestoredReplica(), 0));
    }

    @Test
    void shouldAddARepeatedScoreOnceAndRefuseASumBeyondTheRange()
    {
        define(ScoreOperator.SUM, "");
        score(game, 0, 7, 5, 1);
        game.resend();
        score(world, 99, 7, 10, 1);
        score(world, 99, 7, 10, 1);
        score(game, 0, 7, LeaderboardLimits.VALUE_MAX, 0);

        assertEquals(List.of("7=15/2"), entries(log.engine(), 0));
        assertEquals(1, log.engine().refusals(RefusalCode.SCORE_OUT_OF_RANGE));
    }

    @Test
    void shouldCloseASeasonOnceAtItsBoundaryAndRemoveItAfterTheRelease()
    {
        define(ScoreOperator.LAST, "daily");
        final long endsMs = log.timestampMs() + 500;
        world.send((it) -> it.add((buffer, at) -> new ScheduleSeasonEncoder().wrapAndApplyHeader(buffer, at, header)
            .seasonId(1).endsMs(endsMs).revision(1).encodedLength()));
        log.advance(499);
        score(game, 0, 7, 1, 0);
        log.advance(1);
        score(game, 0, 8, 2, 0);
        log.advanceByOneTick(TimeUnit.DAYS.toMillis(3));

        assertEquals(List.of(endsMs), world.receive(SeasonClosedDecoder.TEMPLATE_ID, (buffer, at) ->
            new SeasonClosedDecoder().wrapAndApplyHeader(buffer, at, new MessageHeaderDecoder()).endsMs()));
        assertEquals(List.of("7=1/0"), entries(log.engine(), 1));

        world.send((it) -> it.add((buffer, at) ->
            new ReleaseSeasonEncoder().wrapAndApplyHeader(buffer, at, header).seasonId(1).encodedLength()));
        log.advance(100);
        assertEquals(List.of(), entries(log.engine(), 1));
        assertEquals(List.of("8=2/0"), entries(log.engine(), 2));
    }

    @Test
    void shouldRemoveAStruckEntryAndADeletedAccount()
    {
        define(ScoreOperator.BEST, "");
        LongStream.of(7, 8, 9).forEach((account) -> score(game, 0, account, 1, 0));
        world.send((it) -> it.add((buffer, at) -> new ChangeLeaderboardEncoder().wrapAndApplyHeader(buffer, at, header)
            .key(5).board(BOARD).accountId(7).change(LeaderboardChange.STRIKE).encodedLength()));
        world.send((it) -> it.add((buffer, at) -> new RevokeAccountEncoder().wrapAndApplyHeader(buffer, at, header)
            .commandId(1).accountId(8).keyEpoch(1).code(RefusalCode.OWNER_DELETED).encodedLength()));
        score(game, 0, 8, 2, 0);

        assertEquals(List.of("9=1/0"), entries(log.engine(), 0));
    }

    @Test
    void shouldLeaveTheErasureOfADeletedLeaderboardInTheFeed()
    {
        define(ScoreOperator.BEST, "");
        final long archiveId = log.timestampMs() + 1;

        world.send((it) -> it.add((buffer, at) -> new ChangeLeaderboardEncoder().wrapAndApplyHeader(buffer, at, header)
            .key(5).board(BOARD).change(LeaderboardChange.DELETE).encodedLength()));

        assertEquals(List.of(archiveId), world.receive(FeedAppendedDecoder.TEMPLATE_ID, (buffer, at) ->
        {
            final UnsafeBuffer entry = new UnsafeBuffer(0, 0);
            new FeedAppendedDecoder().wrapAndApplyHeader(buffer, at, new MessageHeaderDecoder()).wrapMessage(entry);
            return new LeaderboardDeletedDecoder().wrapAndApplyHeader(entry, 0, new MessageHeaderDecoder()).archiveId();
        }));
    }

    @Test
    void shouldPageThroughTheMembersOfAGuildWithTheirRanksInTheWholeSeason()
    {
        define(ScoreOperator.BEST, "");
        LongStream.rangeClosed(1, 5).forEach((account) -> score(game, 0, account, 10 * account, 0));
        foundGuild(2, 5, 6, 4);

        assertEquals(List.of("5 at 1", "4 at 2", "more", "2 at 4"), guildPages(6));
        assertEquals(List.of(), guildPages(3), "an account without a guild");
    }

    /** The first account founds an open guild, and the others join it. */
    private void foundGuild(final long... accountIds)
    {
        final TestNode session = TestNode.session(log, 1).up();
        final UnsafeBuffer request = new UnsafeBuffer(new byte[256]);
        for (int i = 0; i < accountIds.length; i++)
        {
            final long userId = i + 1;
            final long accountId = accountIds[i];
            final int length = i == 0 ?
                new NameGuildEncoder().wrapAndApplyHeader(request, 0, header).guildId(0).nameKeyHigh(1).nameKeyLow(1)
                    .admission(GuildAdmission.OPEN).name("owls").folded("owls").limit() :
                new ChangeGuildEncoder().wrapAndApplyHeader(request, 0, header).guildId(log.timestampMs())
                    .accountId(0).action(GuildAction.APPLY).rank((short)0).reason("").limit();
            session.send((it) ->
                it.enterAccount(userId, accountId, 0, "player" + userId).request(userId, 1, request, length));
        }
    }

    /** Reads the guild of an account in pages of two entries. */
    private List<String> guildPages(final long accountId)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
        final UnsafeBuffer result = new UnsafeBuffer(new byte[Engine.RESULT_BYTES_MAX]);
        final FindScoresEncoder query = new FindScoresEncoder().wrapAndApplyHeader(buffer, 0, header).board(BOARD)
            .accountId(accountId).entriesMax((short)2).view(LeaderboardView.GUILD);
        query.accountsCount(0);
        final ScoresFoundDecoder found = new ScoresFoundDecoder();
        final List<String> lines = new ArrayList<>();
        do
        {
            log.engine().query(buffer, 0, query.limit(), 1, result);
            found.wrapAndApplyHeader(result, 0, new MessageHeaderDecoder()).entries().forEach((entry) ->
            {
                lines.add(entry.accountId() + " at " + entry.rank());
                query.afterValue(entry.value()).afterSubValue(entry.subValue()).afterSequence(entry.sequence());
            });
        }
        while (found.hasMore() == BooleanType.TRUE && lines.add("more"));
        return lines;
    }

    @Test
    void shouldKeepThePartsThatAnOperatorHasNotNamedFromLevel6()
    {
        put(1, "0 0 * * 1", "1:coins=1", BooleanType.TRUE, BooleanType.TRUE);
        put(2, "0 0 * * 2", "1:coins=2", BooleanType.TRUE, BooleanType.FALSE);
        assertDefined("0 0 * * 2", "1:coins=2");
        log.raiseFeatureLevel(Capability.LOSSLESS_TABLES.level());

        put(3, "0 0 * * 3", "1:coins=2", BooleanType.FALSE, BooleanType.TRUE);
        put(4, "0 0 * * 2", "1:coins=4", BooleanType.TRUE, BooleanType.FALSE);
        assertDefined("0 0 * * 3", "1:coins=4");
        put(5, "0 0 * * 5", "1:coins=2", BooleanType.FALSE, BooleanType.TRUE);
        assertDefined("0 0 * * 5", "1:coins=4");
    }

    @Test
    void shouldTakeAllPartsOfANewLeaderboard()
    {
        log.raiseFeatureLevel(Capability.LOSSLESS_TABLES.level());

        put(1, "0 0 * * 1", "1:coins=1", BooleanType.TRUE, BooleanType.TRUE);

        assertDefined("0 0 * * 1", "1:coins=1");
    }

    private void put(
        final long key,
        final String schedule,
        final String rewards,
        final BooleanType keepsSchedule,
        final BooleanType keepsRewards)
    {
        world.send((it) -> it.add((buffer, at) -> new DefineLeaderboardEncoder().wrapAndApplyHeader(buffer, at, header)
            .key(key).board(BOARD).scoreOperator(ScoreOperator.BEST).order(ScoreOrder.DESCENDING)
            .subOrder(ScoreOrder.ASCENDING).keepsSchedule(keepsSchedule).keepsZone(BooleanType.TRUE)
            .keepsRewards(keepsRewards).schedule(schedule).zone("UTC").rewards(rewards).encodedLength()));
    }

    private void assertDefined(final String schedule, final String rewards)
    {
        final String row = QueryResult.of(log.engine(), new FindRecordsBuilder("leaderboards"), 0).rows.get(0);
        assertTrue(Stream.of(schedule, "UTC", rewards).allMatch(row::contains), row);
    }

    private void define(final ScoreOperator operator, final String schedule)
    {
        game.send((it) -> it.add((buffer, at) -> new DefineLeaderboardEncoder().wrapAndApplyHeader(buffer, at, header)
            .board(BOARD).scoreOperator(operator).order(ScoreOrder.DESCENDING).subOrder(ScoreOrder.ASCENDING)
            .schedule(schedule).zone("UTC").rewards("").encodedLength()));
    }

    private void score(final TestNode from, final long key, final long accountId, final long value, final int subValue)
    {
        from.send((it) -> it.add((buffer, at) -> new ReportScoreEncoder().wrapAndApplyHeader(buffer, at, header)
            .key(key).board(BOARD).accountId(accountId).value(value).subValue(subValue).encodedLength()));
    }

    /** Reads all pages of a season. A refusal gives no entries. */
    private List<String> entries(final Engine engine, final int season)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
        final UnsafeBuffer result = new UnsafeBuffer(new byte[Engine.RESULT_BYTES_MAX]);
        final FindScoresEncoder query = new FindScoresEncoder().wrapAndApplyHeader(buffer, 0, header).board(BOARD)
            .season(season).entriesMax((short)100).view(LeaderboardView.TOP);
        query.accountsCount(0);
        final List<String> entries = new ArrayList<>();
        boolean hasMore = true;
        while (hasMore && engine.query(buffer, 0, query.limit(), 1, result) > 0 &&
            FrameSchema.templateId(result, 0) == ScoresFoundDecoder.TEMPLATE_ID)
        {
            final ScoresFoundDecoder found =
                new ScoresFoundDecoder().wrapAndApplyHeader(result, 0, new MessageHeaderDecoder());
            for (final ScoresFoundDecoder.EntriesDecoder entry : found.entries())
            {
                entries.add(entry.accountId() + "=" + entry.value() + "/" + entry.subValue());
                assertEquals(entries.size(), entry.rank());
                query.afterValue(entry.value()).afterSubValue(entry.subValue()).afterSequence(entry.sequence());
            }
            hasMore = found.hasMore() == BooleanType.TRUE;
        }
        return entries;
    }
}
