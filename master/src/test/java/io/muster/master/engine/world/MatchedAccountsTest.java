package io.muster.master.engine.world;

import io.muster.codecs.BackfillSeatDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OfferSeatDecoder;
import io.muster.codecs.PlaceMatchEncoder;
import io.muster.codecs.PutQueueEncoder;
import io.muster.codecs.ReadResultsEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportResultEncoder;
import io.muster.codecs.ResultsDecoder;
import io.muster.codecs.TicketEndedDecoder;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.codecs.UserMessageDecoder;
import io.muster.codecs.match.TextHash;
import io.muster.master.engine.EventText;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.settings.FeatureLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class MatchedAccountsTest
{
    private static final long ANN = 77;
    private static final long QUEUE = Keyword.of("duel");

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TestLog log = new TestLog();
    private final TestNode session = TestNode.session(log, 1).up();
    private final TestNode game = TestNode.game(log, 2, 3, "arena").up();
    private final TestNode match = TestNode.match(log, 3).up();
    private final long fence = log.timestampMs() * 1_024;

    /** Places an account and a visitor in an instance that asks for more players. */
    private void placeAtLevel(final int featureLevel)
    {
        log.raiseFeatureLevel(featureLevel);
        session.send((it) -> it.enterAccount(11, ANN, 0, "ann").enter(12, 902, "bob", ANN));
        match.send((it) -> it.add((buffer, at) -> new PutQueueEncoder()
            .wrapAndApplyHeader(buffer, at, new MessageHeaderEncoder())
            .commandId(-1).queue(QUEUE).timeoutMs(60_000).putDefinition(new byte[1], 0, 1).encodedLength()));
        place(0);
        log.advance(100);
        log.addRestoredReplica();
    }

    private void place(final long eventSeq)
    {
        match.send((it) -> it.add((buffer, at) ->
        {
            final PlaceMatchEncoder place = new PlaceMatchEncoder()
                .wrapAndApplyHeader(buffer, at, new MessageHeaderEncoder()).matchId(9).queue(QUEUE)
                .putGameType(GameTypes.bytesOf("arena"), 0).seatsMax((short)4).isBackfilled(BooleanType.TRUE);
            final PlaceMatchEncoder.PlayersEncoder players = place.playersCount(2);
            List.of(1, 2).forEach(
                (userId) -> players.next().userId(userId).eventSeq(eventSeq).putAttributes(new byte[0], 0, 0));
            return place.region("").putParameters(new byte[0], 0, 0).encodedLength();
        }));
    }

    @Test
    void shouldNameTheAccountInItsSeatAndForBackfill()
    {
        placeAtLevel(FeatureLevel.WORLD);
        assertEquals(
            List.of("OfferSeat 1 user 1 seat 0 ann account 77 fence " + fence, "OfferSeat 1 user 2 seat 1 bob"),
            game.receive(OfferSeatDecoder.TEMPLATE_ID, EventText::of));
        assertEquals(List.of(List.of(ANN, 0L), List.of(0L, ANN)),
            match.receive(BackfillSeatDecoder.TEMPLATE_ID, (buffer, offset) ->
            {
                final BackfillSeatDecoder seat = new BackfillSeatDecoder().wrapAndApplyHeader(buffer, offset, header);
                return List.of(seat.accountId(), seat.ratingKey());
            }));
    }

    @Test
    void shouldGiveAResultWithAnAccountAnIdThatFollowsTheClock()
    {
        placeAtLevel(FeatureLevel.WORLD);
        play(1);

        final long resultId = log.timestampMs() * 1_024;
        assertEquals(List.of(List.of(ANN, 0L, resultId, 0L, ANN, resultId)),
            match.receive(ResultsDecoder.TEMPLATE_ID, (buffer, offset) ->
            {
                final List<Long> fields = new ArrayList<>();
                new ResultsDecoder().wrapAndApplyHeader(buffer, offset, header).rows()
                    .forEach((row) -> fields.addAll(List.of(row.accountId(), row.ratingKey(), row.resultId())));
                return fields;
            }));
    }

    @ParameterizedTest
    @CsvSource({ "7, false", "8, true" })
    void shouldTellTheVisitorsOfOneNameApart(final int featureLevel, final boolean areApart)
    {
        placeAtLevel(featureLevel);
        play(1);
        final int entered = session.receive(UserEnteredDecoder.TEMPLATE_ID, (buffer, offset) ->
            new UserEnteredDecoder().wrapAndApplyHeader(buffer, offset, header).clientTag()).getLast();
        final int seated = match.receive(BackfillSeatDecoder.TEMPLATE_ID, (buffer, offset) ->
            new BackfillSeatDecoder().wrapAndApplyHeader(buffer, offset, header).clientTag()).get(1);

        assertEquals(areApart ? 1 + Math.floorMod(TextHash.mix(902), 65_534) : 65_535, entered);
        assertEquals(entered, seated);
    }

    private void play(final long instanceId)
    {
        game.send((it) -> it.started(instanceId).accepted(instanceId, 1).accepted(instanceId, 2).add((buffer, at) ->
        {
            final ReportResultEncoder report = new ReportResultEncoder()
                .wrapAndApplyHeader(buffer, at, new MessageHeaderEncoder()).instanceId(instanceId);
            report.seatsCount(2).next().rank((short)1).next().rank((short)2);
            report.playersCount(0);
            report.releasedCount(0);
            return report.encodedLength();
        }));
        game.send((it) -> it.ended(instanceId));
    }

    /** The last release sends 32 rows at once. */
    @ParameterizedTest
    @CsvSource({ "4, 32", "5, 26", "7, 26", "8, 24" })
    void shouldSendAsManyRowsAsFitIntoAnEvent(final int featureLevel, final int rows)
    {
        placeAtLevel(featureLevel);
        for (int instanceId = 1; instanceId <= 17; instanceId++)
        {
            play(instanceId);
            place(3L * instanceId);
        }
        match.receive(ResultsDecoder.TEMPLATE_ID, (buffer, offset) -> offset);

        match.send((it) -> it.add((buffer, at) ->
            new ReadResultsEncoder().wrapAndApplyHeader(buffer, at, new MessageHeaderEncoder()).encodedLength()));

        assertEquals(List.of(rows), match.receive(ResultsDecoder.TEMPLATE_ID,
            (buffer, offset) -> new ResultsDecoder().wrapAndApplyHeader(buffer, offset, header).rows().count()));
    }

    /** A ticket that waited again would get a new instance, which would decline it again. */
    @Test
    void shouldEndTheTicketOfAPlayerWhomTheHostDeclinesAlthoughTheInstanceIsOpen()
    {
        placeAtLevel(FeatureLevel.WORLD);
        session.receive(UserMessageDecoder.TEMPLATE_ID, (buffer, offset) -> offset);
        game.send((it) -> it.declined(1, 1, RefusalCode.SAVE_PENDING).declined(1, 2));

        assertEquals(List.of("user 1 SAVE_PENDING"), session.receive(UserMessageDecoder.TEMPLATE_ID, (buffer, offset) ->
        {
            final UserMessageDecoder event = new UserMessageDecoder().wrapAndApplyHeader(buffer, offset, header);
            final int at = event.limit() + UserMessageDecoder.messageHeaderLength();
            return "user " + event.userId() + " " +
                new TicketEndedDecoder().wrapAndApplyHeader(buffer, at, header).code();
        }));
    }
}
