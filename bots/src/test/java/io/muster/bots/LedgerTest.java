package io.muster.bots;

import io.muster.codecs.CreateEncoder;
import io.muster.codecs.DescribeUserEncoder;
import io.muster.codecs.LoginEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PartyChangedEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedEncoder;
import io.muster.codecs.ResumeEncoder;
import io.muster.codecs.SeatClosedEncoder;
import io.muster.codecs.SeatGrantedEncoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.UserDescribedEncoder;
import io.muster.codecs.WelcomeEncoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Contradictions that a ledger must detect, and sequences of frames that are correct. */
class LedgerTest
{
    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(15);
    private static final long USER = 7;
    private static final long INSTANCE = 9;

    private final Ledger ledger = new Ledger("ada", new PlayerMetrics(), GRACE_NS, true);
    private final LedgerCounts counts = ledger.counts;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[512]);
    private long nowNs = 1;

    LedgerTest()
    {
        sent(LoginEncoder.TEMPLATE_ID, 0);
        welcome(USER, 0, 0, 0);
        sent(CreateEncoder.TEMPLATE_ID, 1);
        granted(1, 1);
    }

    @Test
    void shouldAcceptConsistentMessages()
    {
        sent(DescribeUserEncoder.TEMPLATE_ID, 1);
        described(1, 1, INSTANCE);
        closed(2);
        sent(ResumeEncoder.TEMPLATE_ID, 0);
        welcome(USER, 1, 2, 0);

        expect(0, 0, 0);
        assertEquals(2, counts.commandsAcknowledged);
        assertEquals(2, counts.checks);
    }

    @Test
    void shouldCountADuplicateEvent()
    {
        granted(1, 1);
        closed(2);
        closed(2);

        expect(0, 2, 0);
    }

    @Test
    void shouldAllowAnEventAgainOnlyIfItArrivedAfterTheResume()
    {
        sent(ResumeEncoder.TEMPLATE_ID, 0);
        closed(2);
        welcome(USER, 1, 2, 0);
        closed(2);
        final long inMove = counts.eventsDuplicated;

        sent(ResumeEncoder.TEMPLATE_ID, 0);
        welcome(USER, 1, 2, 0);
        closed(2);

        assertEquals(List.of(0L, 1L), List.of(inMove, counts.eventsDuplicated));
    }

    @Test
    void shouldAllowOneReplyForEachRepetitionOfARequest()
    {
        sent(CreateEncoder.TEMPLATE_ID, 1);
        granted(1, 1);
        expect(0, 0, 0);

        granted(1, 1);

        expect(0, 1, 0);
    }

    @Test
    void shouldAllowRepeatedEventsAfterALoginOnly()
    {
        sent(LoginEncoder.TEMPLATE_ID, 0);
        welcome(USER, 1, 1, INSTANCE);
        granted(1, 1);
        expect(0, 0, 0);

        sent(ResumeEncoder.TEMPLATE_ID, 0);
        welcome(USER, 1, 1, INSTANCE);
        granted(1, 1);

        expect(0, 1, 0);
    }

    @Test
    void shouldAllowSkippedEventsUpToAWelcomeOnly()
    {
        sent(ResumeEncoder.TEMPLATE_ID, 0);
        welcome(USER, 1, 4, 0);
        closed(3);
        closed(5);
        expect(0, 0, 0);

        closed(8);

        expect(0, 0, 2);
    }

    @Test
    void shouldAllowAGapThatALaterStateOfThePartyReplaces()
    {
        partyChanged(2, 13);
        closed(4);
        expect(0, 0, 1);

        partyChanged(5, 15);

        expect(0, 0, 0);
        assertEquals(List.of(), ledger.sentences());
    }

    @Test
    void shouldCountAGapIfThePartyHasSkippedNoState()
    {
        partyChanged(2, 13);
        partyChanged(4, 14);

        expect(0, 0, 1);
        assertEquals(List.of("ada: event 4 arrived instead of event 3"), ledger.sentences());
    }

    @Test
    void shouldAllowAGapBeforeASeatThatReplacesAnother()
    {
        granted(0, 3);
        expect(0, 0, 0);

        closed(4);
        granted(0, 6);

        expect(0, 0, 1);
    }

    @Test
    void shouldAllowNoReplacementAfterTheReplyToALaterRequest()
    {
        closed(3);
        sent(CreateEncoder.TEMPLATE_ID, 2);
        granted(2, 4);
        partyChanged(5, 15);

        expect(0, 0, 1);
        assertEquals(List.of("ada: event 3 arrived instead of event 2"), ledger.sentences());
    }

    /** The number of an event that the ledger does not know would be a gap. */
    @ParameterizedTest
    @MethodSource("eventsOfTheMaster")
    void shouldKnowEachEvent(final Class<?> type) throws Exception
    {
        final Object encoder = type.getConstructor().newInstance();
        frame.setMemory(0, frame.capacity(), (byte)0);
        type.getMethod("wrapAndApplyHeader", MutableDirectBuffer.class, int.class, MessageHeaderEncoder.class)
            .invoke(encoder, frame, 0, header);
        type.getMethod("eventSeq", long.class).invoke(encoder, 2L);
        ledger.onReceived(FrameSchema.templateId(frame, 0), frame, nowNs);
        closed(3);

        expect(0, 0, 0);
    }

    static List<Class<?>> eventsOfTheMaster() throws ClassNotFoundException
    {
        final Flow flow = Flow.of("master>player");
        final List<Class<?>> encoders = new ArrayList<>();
        for (int id = 0; id <= Character.MAX_VALUE; id++)
        {
            if (FRAMES.flowOf(id) != null && flow.admits(FRAMES.flowOf(id)))
            {
                encoders.add(Class.forName("io.muster.codecs." + FRAMES.nameOf(id) + "Encoder"));
            }
        }
        encoders.removeIf((type) -> Stream.of(type.getMethods()).noneMatch((it) -> it.getName().equals("eventSeq")));
        return encoders;
    }

    @Test
    void shouldCountEachLostRequestOnce()
    {
        sent(DescribeUserEncoder.TEMPLATE_ID, 1);
        sent(ResumeEncoder.TEMPLATE_ID, 0);
        welcome(USER, 0, 1, INSTANCE);
        sent(DescribeUserEncoder.TEMPLATE_ID, 1);
        described(0, 1, INSTANCE);

        expect(1, 0, 0);
    }

    @Test
    void shouldDetectALostSeat()
    {
        sent(DescribeUserEncoder.TEMPLATE_ID, 1);
        described(1, 1, 0);

        expect(1, 0, 0);
    }

    @Test
    void shouldCompareARepeatedQueryWithTheStateAtItsFirstAttempt()
    {
        sent(CreateEncoder.TEMPLATE_ID, 2);
        sent(DescribeUserEncoder.TEMPLATE_ID, 1);
        granted(2, 2);
        sent(DescribeUserEncoder.TEMPLATE_ID, 1);
        described(1, 1, INSTANCE);

        expect(0, 0, 0);
    }

    @Test
    void shouldDetectAUserDeletedWithinTheGraceTime()
    {
        nowNs += GRACE_NS - 1;
        replaceUser();

        expect(1, 0, 0);
    }

    @Test
    void shouldAcceptAUserDeletedAfterTheGraceTime()
    {
        nowNs += GRACE_NS;
        replaceUser();

        expect(0, 0, 0);
    }

    private void replaceUser()
    {
        sent(ResumeEncoder.TEMPLATE_ID, 0);
        received(RefusedEncoder.TEMPLATE_ID, new RefusedEncoder().wrapAndApplyHeader(frame, 0, header)
            .requestSeq(0).queryId(0).eventSeq(0).code(RefusalCode.USER_UNKNOWN).sentence("").encodedLength());
        sent(LoginEncoder.TEMPLATE_ID, 0);
        welcome(USER + 1, 0, 0, 0);
    }

    private void expect(final long lost, final long duplicated, final long missed)
    {
        assertEquals(lost, counts.commandsAcknowledgedLost, () -> ledger.sentences().toString());
        assertEquals(duplicated, counts.eventsDuplicated, () -> ledger.sentences().toString());
        assertEquals(missed, counts.eventsMissed, () -> ledger.sentences().toString());
    }

    private void sent(final int templateId, final long seq)
    {
        ledger.onSent(templateId, seq, nowNs);
    }

    private void welcome(final long userId, final long requestSeq, final long eventSeq, final long instanceId)
    {
        received(WelcomeEncoder.TEMPLATE_ID, new WelcomeEncoder().wrapAndApplyHeader(frame, 0, header)
            .userId(userId).requestSeq(requestSeq).eventSeq(eventSeq).instanceId(instanceId).heartbeatMs(1_000)
            .seat((short)0).putKey(new byte[1], 0, 1).encodedLength());
    }

    private void granted(final long requestSeq, final long eventSeq)
    {
        received(SeatGrantedEncoder.TEMPLATE_ID, new SeatGrantedEncoder().wrapAndApplyHeader(frame, 0, header)
            .requestSeq(requestSeq).eventSeq(eventSeq).instanceId(INSTANCE).seat((short)0).seatsMax((short)2)
            .encodedLength());
    }

    private void closed(final long eventSeq)
    {
        received(SeatClosedEncoder.TEMPLATE_ID, new SeatClosedEncoder().wrapAndApplyHeader(frame, 0, header)
            .requestSeq(0).eventSeq(eventSeq).instanceId(INSTANCE).reason(SeatReason.INSTANCE_ENDED).text("")
            .encodedLength());
    }

    private void partyChanged(final long eventSeq, final long revision)
    {
        received(PartyChangedEncoder.TEMPLATE_ID, new PartyChangedEncoder().wrapAndApplyHeader(frame, 0, header)
            .eventSeq(eventSeq).partyId(1).revision(revision).encodedLength());
    }

    private void described(final long requestSeq, final long eventSeq, final long instanceId)
    {
        received(UserDescribedEncoder.TEMPLATE_ID, new UserDescribedEncoder().wrapAndApplyHeader(frame, 0, header)
            .queryId(1).position(1).userId(USER).requestSeq(requestSeq).eventSeq(eventSeq).instanceId(instanceId)
            .seat((short)0).encodedLength());
    }

    private void received(final int templateId, final int encodedLength)
    {
        ledger.onReceived(
            templateId, new UnsafeBuffer(frame, 0, MessageHeaderEncoder.ENCODED_LENGTH + encodedLength), nowNs);
    }
}
