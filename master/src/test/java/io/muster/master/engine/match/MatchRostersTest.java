package io.muster.master.engine.match;

import io.muster.codecs.BackfillSeatDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.CommandPartEncoder;
import io.muster.codecs.DescribeInstanceEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.JoinRoomEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MatchCommandAppliedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.MirrorBlocksEncoder;
import io.muster.codecs.OfferSeatDecoder;
import io.muster.codecs.PlaceMatchEncoder;
import io.muster.codecs.PutQueueEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportResultEncoder;
import io.muster.codecs.ResultRecordDecoder;
import io.muster.codecs.ResultsDecoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.TicketChangedDecoder;
import io.muster.codecs.UserMessageDecoder;
import io.muster.codecs.UserSeatedDecoder;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.Tables;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The players of a matched instance with three seats. The rating key of each user is its id. */
class MatchRostersTest
{
    private static final long QUEUE = Keyword.of("duel");
    private static final long INSTANCE = 1;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TestLog log = new TestLog(TestLog.SETTINGS.with(ClusterSetting.USERS_MAX, 300)
        .with(ClusterSetting.OUTBOX_BYTES_MAX, 1 << 20));
    private final TestNode session = TestNode.session(log, 1).up();
    private final TestNode game = TestNode.game(log, 2, 3, "arena").up();
    private final TestNode match = TestNode.match(log, 3).up();
    private DirectBuffer attributes = new PlayerAttributes().number("skill", 7).joinData(new byte[3]).encode();
    private int users;
    private long generation;

    private void startAtLevel(final int featureLevel)
    {
        log.raiseFeatureLevel(featureLevel);
        match.send((it) -> it.add((buffer, at) -> new PutQueueEncoder()
            .wrapAndApplyHeader(buffer, at, new MessageHeaderEncoder())
            .commandId(-1).queue(QUEUE).timeoutMs(60_000).putDefinition(new byte[1], 0, 1).encodedLength()));
        place(0, enter(), enter());
        game.send((it) -> it.started(INSTANCE).accepted(INSTANCE, 1).accepted(INSTANCE, 2));
    }

    private long enter()
    {
        users++;
        session.send((it) -> it.enter(users, users, String.format(Locale.ROOT, "%032d", users), users));
        return users;
    }

    private void place(final long instanceId, final long... userIds)
    {
        final ExpandableArrayBuffer whole = new ExpandableArrayBuffer();
        final PlaceMatchEncoder place = new PlaceMatchEncoder().wrapAndApplyHeader(whole, 0, new MessageHeaderEncoder())
            .matchId(9).queue(QUEUE).instanceId(instanceId).generation(generation)
            .putGameType(GameTypes.bytesOf("arena"), 0).seatsMax((short)3).isBackfilled(BooleanType.TRUE);
        final PlaceMatchEncoder.PlayersEncoder players = place.playersCount(userIds.length);
        for (final long userId : userIds)
        {
            players.next().userId(userId).putAttributes(attributes, 0, attributes.capacity());
        }
        final int length = place.region("").putParameters(new byte[0], 0, 0).limit();
        IntStream.iterate(0, (from) -> from < length, (from) -> from + 900).forEach((from) -> match.send((it) ->
            it.add((buffer, at) -> new CommandPartEncoder().wrapAndApplyHeader(buffer, at, new MessageHeaderEncoder())
            .commandId(9).isLast(from + 900 < length ? BooleanType.FALSE : BooleanType.TRUE)
            .putPart(whole, from, Math.min(900, length - from)).encodedLength())));
    }

    /** Returns the users that the match nodes get at the next tick, with a minus for former players. */
    private List<Long> published()
    {
        log.advance(100);
        return match.receive(BackfillSeatDecoder.TEMPLATE_ID, (buffer, offset) ->
        {
            final BackfillSeatDecoder seat = new BackfillSeatDecoder().wrapAndApplyHeader(buffer, offset, header);
            generation = seat.generation();
            return seat.isFormer() == BooleanType.TRUE ? -seat.userId() : seat.userId();
        });
    }

    private long fill()
    {
        published();
        place(INSTANCE, enter());
        return users;
    }

    private void replace(final long leaverId)
    {
        session.send((it) -> it.quit(leaverId, 1, INSTANCE));
        final long userId = fill();
        game.send((it) -> it.accepted(INSTANCE, userId));
    }

    /** Reports the ranks 1, 2 and 3 for the seats, and these ranks by user. Returns the rows of the result. */
    private List<String> report(final Map<Long, Integer> ranks, final int... releasedSeats)
    {
        log.addRestoredReplica();
        game.send((it) -> it.add((buffer, at) ->
        {
            final ReportResultEncoder report = new ReportResultEncoder()
                .wrapAndApplyHeader(buffer, at, new MessageHeaderEncoder()).instanceId(INSTANCE);
            report.seatsCount(3).next().rank((short)1).next().rank((short)2).next().rank((short)3);
            final ReportResultEncoder.PlayersEncoder players = report.playersCount(ranks.size());
            ranks.forEach((userId, rank) -> players.next().userId(userId).rank(rank.shortValue()));
            final ReportResultEncoder.ReleasedEncoder released = report.releasedCount(releasedSeats.length);
            IntStream.of(releasedSeats).forEach((seat) -> released.next().seat((short)seat));
            return report.encodedLength();
        }));
        return match.receive(ResultsDecoder.TEMPLATE_ID, (buffer, offset) ->
        {
            final List<String> rows = new ArrayList<>();
            new ResultsDecoder().wrapAndApplyHeader(buffer, offset, header).rows().forEach((row) -> rows.add(
                row.ratingKey() + ": " + row.rank() + " of " + row.players() +
                (row.isReplaced() == BooleanType.TRUE ? " replaced" : "") +
                (row.hasOwnRank() == BooleanType.TRUE ? " own" : "")));
            return rows;
        }).get(0);
    }

    @Test
    void shouldRateAQuitterWhoseSeatWasFilled()
    {
        startAtLevel(5);
        replace(1);

        assertEquals(List.of(-1L, 2L, 3L), published());
        assertEquals(List.of("1: 1 of 3 replaced", "2: 2 of 3", "3: 1 of 3"), report(Map.of()));
    }

    @Test
    void shouldNeedAFileOfRatingsOnceAResultIsDropped()
    {
        startAtLevel(7);
        report(Map.of());
        final Tables tables = log.engine().tables();
        final Table results = tables.get(tables.indexOf(ResultRecordDecoder.TEMPLATE_ID));
        assertFalse(ResultLog.needsRatingFile(tables));

        results.remove(results.find(1));

        assertTrue(ResultLog.needsRatingFile(tables));
    }

    @Test
    void shouldPreferTheRankOfAPlayerToThatOfItsSeat()
    {
        startAtLevel(5);
        replace(1);

        assertEquals(List.of("1: 9 of 2 replaced own", "3: 1 of 2"), report(Map.of(1L, 9, 2L, 0, 404L, 1)));
    }

    @ParameterizedTest
    @CsvSource({ "6, ''", "7, ' own'" })
    void shouldRateAPlayerAsALeaverWhoseSeatIsStillClosing(final int level, final String own)
    {
        startAtLevel(level);

        assertEquals(List.of("1: 1 of 2", "2: 9 of 2" + own), report(Map.of(1L, 1, 2L, 9), 1));
    }

    @Test
    void shouldSkipADeclinedPlayerAndRateNobodyWhoHasNotPlayed()
    {
        startAtLevel(5);
        final long declined = fill();
        game.send((it) -> it.declined(INSTANCE, declined));

        assertEquals(List.of(-declined, 1L, 2L), published());
        final long pending = fill();
        assertEquals(List.of("1: 1 of 2", "2: 2 of 2"), report(Map.of(declined, 1, pending, 1)));
    }

    private void describe(final BooleanType isLocked)
    {
        game.send((it) -> it.add((buffer, at) ->
        {
            final DescribeInstanceEncoder description = new DescribeInstanceEncoder()
                .wrapAndApplyHeader(buffer, at, new MessageHeaderEncoder()).instanceId(INSTANCE).isLocked(isLocked)
                .isUnlisted(BooleanType.FALSE).spectatorsMax(1);
            description.attributesCount(0);
            description.tagsCount(0);
            return description.putLabel(new byte[0], 0, 0).encodedLength();
        }));
    }

    @Test
    void shouldPauseTheBackfillOfALockedRoomAndEndThatOfAGameThatIsOver()
    {
        startAtLevel(5);
        final long late = fill();
        game.send((it) -> it.declined(INSTANCE, late, RefusalCode.INSTANCE_LOCKED));
        describe(BooleanType.TRUE);
        assertEquals(List.of(0L), published());
        assertEquals(List.of(0L), session.receive(TicketChangedDecoder.TEMPLATE_ID, (buffer, offset) ->
            new TicketChangedDecoder().wrapAndApplyHeader(buffer, offset, header).ticketEpoch()).stream().distinct()
            .toList());
        place(INSTANCE, enter());
        assertEquals(List.of(RefusalCode.BACKFILL_STALE), match.receive(MatchCommandAppliedDecoder.TEMPLATE_ID,
            (buffer, offset) -> new MatchCommandAppliedDecoder().wrapAndApplyHeader(buffer, offset, header).code()));

        describe(BooleanType.FALSE);
        assertEquals(List.of(1L, 2L), published());
        game.send((it) -> it.over(INSTANCE, SeatReason.INSTANCE_ENDED));
        assertEquals(List.of(0L), published());
    }

    @Test
    void shouldFillNoSeatWithAnAccountThatAPlayerHasBlocked()
    {
        startAtLevel(5);
        session.send((it) -> it.quit(1, 1, INSTANCE));
        final long blocker = enterAccount(101);
        assertEquals(RefusalCode.NONE, fillWith(blocker));
        game.send((it) -> it.accepted(INSTANCE, blocker));
        final long blocked = enterAccount(102);

        mirrorBlocks(blocker, 102);
        assertEquals(RefusalCode.FRIEND_BLOCKED, fillWith(blocked));
        mirrorBlocks(blocker, 103);
        assertEquals(RefusalCode.NONE, fillWith(blocked));
    }

    private long enterAccount(final long accountId)
    {
        users++;
        session.send((it) -> it.enterAccount(users, accountId, 0, "account-" + accountId));
        return users;
    }

    private RefusalCode fillWith(final long userId)
    {
        published();
        place(INSTANCE, userId);
        return match.receive(MatchCommandAppliedDecoder.TEMPLATE_ID, (buffer, offset) ->
            new MatchCommandAppliedDecoder().wrapAndApplyHeader(buffer, offset, header).code()).get(0);
    }

    private void mirrorBlocks(final long userId, final long blockedId)
    {
        session.send((it) -> it.add((buffer, at) ->
        {
            final MirrorBlocksEncoder command = new MirrorBlocksEncoder()
                .wrapAndApplyHeader(buffer, at, new MessageHeaderEncoder())
                .userId(userId).afterId(0).lastId(Long.MAX_VALUE);
            command.blockedCount(1).next().accountId(blockedId);
            return command.encodedLength();
        }));
    }

    @Test
    void shouldLeaveASpectatorOutOfTheRoster()
    {
        startAtLevel(5);
        describe(BooleanType.FALSE);
        final long spectator = enter();
        final ExpandableArrayBuffer request = new ExpandableArrayBuffer();
        final int length = new JoinRoomEncoder().wrapAndApplyHeader(request, 0, new MessageHeaderEncoder())
            .requestSeq(1).instanceId(INSTANCE).isSpectator(BooleanType.TRUE).putJoinData(new byte[0], 0, 0).limit();
        session.send((it) -> it.request(spectator, 1, request, length));
        game.send((it) -> it.accepted(INSTANCE, spectator));

        assertEquals(List.of(1L, 2L, spectator), session.receive(UserSeatedDecoder.TEMPLATE_ID,
            (buffer, offset) -> new UserSeatedDecoder().wrapAndApplyHeader(buffer, offset, header).userId()));
        assertEquals(List.of(1L, 2L), published());
        assertEquals(List.of("1: 1 of 2", "2: 2 of 2"), report(Map.of(spectator, 1)));
    }

    @Test
    void shouldForgetTheFirstFormerPlayersOfAFullRoster()
    {
        startAtLevel(5);
        while (users < RosterFields.PLAYERS_MAX + 5)
        {
            replace(users);
            game.receive(OfferSeatDecoder.TEMPLATE_ID, (buffer, offset) -> offset);
            session.receive(UserMessageDecoder.TEMPLATE_ID, (buffer, offset) -> offset);
        }

        assertEquals(List.of("1: 1 of 254", "7: 2 of 254 replaced"), report(Map.of()).subList(0, 2));
    }

    @Test
    void shouldKeepResultsBySeatAndEndTheBackfillAtADeclineAtLevelFour()
    {
        startAtLevel(4);
        replace(1);
        assertEquals(List.of(2L, 3L), published());
        final long declined = fill();
        game.send((it) -> it.declined(INSTANCE, declined));

        assertEquals(List.of(0L), published());
        assertEquals(List.of("2: 2 of 2", "3: 1 of 2"), report(Map.of()));
    }

    @ParameterizedTest
    @CsvSource({ "4, 0, 0", "5, 256, 640" })
    void shouldOfferTheLongestTicketWithTheLongestName(final int level, final int joinBytes, final int ticketBytes)
    {
        final int room = 640 - new PlayerAttributes().string("a", "").encode().capacity();
        attributes = new PlayerAttributes().string("a", "x".repeat(room)).joinData(new byte[256]).encode();
        startAtLevel(level);

        assertEquals(List.of(joinBytes, ticketBytes), game.receive(OfferSeatDecoder.TEMPLATE_ID, (buffer, offset) ->
        {
            final OfferSeatDecoder offer = new OfferSeatDecoder().wrapAndApplyHeader(buffer, offset, header);
            offer.skipName();
            return List.of(offer.skipJoinData(), offer.skipTicket());
        }).get(0));
    }
}
