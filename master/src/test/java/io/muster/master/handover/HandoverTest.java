package io.muster.master.handover;

import io.muster.codecs.BeginOperationEncoder;
import io.muster.codecs.Capability;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OperationKind;
import io.muster.codecs.TargetKind;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.witness.Witness;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** The steps of the leader, which is replica 0. Replica 2 is promoted. */
class HandoverTest
{
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int TARGET = 2;

    /** Counts the elections that it should start, and starts none. */
    private static final class IneffectiveTrigger implements ElectionStarter
    {
        private int fired;

        @Override
        public boolean fire(final long termId)
        {
            fired++;
            return true;
        }

        @Override
        public void close()
        {
        }
    }

    /** Far ahead, because {@link NominationDelay} compares the expiry of a choice with the real clock. */
    private final long beginNs = System.nanoTime() + TimeUnit.HOURS.toNanos(1);
    private final TestLog log = TestLog.atLevel(Capability.REPEATED_HANDOVERS.level());
    private final Witness witness = new Witness(new int[]{1, TARGET}, true);
    private final IneffectiveTrigger trigger = new IneffectiveTrigger();
    private final NominationDelay delay = new NominationDelay();
    private final Handover handover = new Handover(0, delay, witness, trigger);

    @BeforeEach
    void promote()
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
        final int length = new BeginOperationEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .operationKey(1).target(TARGET).timeoutMs(5_000).kind(OperationKind.PROMOTE)
            .targetKind(TargetKind.MASTER).requestedBy("ada").reason("").parameters("").encodedLength();
        assertEquals(ApplyResult.APPLIED, log.apply(buffer, MessageHeaderEncoder.ENCODED_LENGTH + length));
        poll(0);
    }

    private void poll(final long afterNs)
    {
        handover.poll(true, true, log.engine().leaderChange(), beginNs + afterNs);
    }

    private void apply(final int replica)
    {
        witness.onPeerApplied(replica, log.position(), log.engine().digest());
    }

    @Test
    void shouldStartTheElectionOnceAllReplicasKnowTheChoice()
    {
        apply(TARGET);
        poll(1);
        assertEquals(0, trigger.fired);

        apply(1);
        poll(2);
        poll(3);

        assertEquals(1, trigger.fired);
        delay.relativeTo(() -> TimeUnit.MILLISECONDS.toNanos(150));
        assertEquals(10.0, delay.nextDouble());
    }

    @Test
    void shouldNotWaitForAnotherReplicaThatIsDown()
    {
        apply(TARGET);
        poll(SECOND_NS);

        assertEquals(1, trigger.fired);
    }

    @Test
    void shouldNeverStartAnElectionThatTheTargetDoesNotKnowOf()
    {
        apply(1);
        poll(4 * SECOND_NS);

        assertEquals(0, trigger.fired);
    }

    @Test
    void shouldNotStartAnElectionDuringASnapshot()
    {
        apply(1);
        apply(TARGET);

        handover.poll(true, false, log.engine().leaderChange(), beginNs + 1);

        assertEquals(0, trigger.fired);
    }

    /** The choice expires five seconds after its last renewal. */
    @Test
    void shouldKeepTheChoiceDuringALongSnapshot()
    {
        delay.reset();
        handover.poll(true, false, log.engine().leaderChange(), beginNs);

        delay.relativeTo(() -> TimeUnit.MILLISECONDS.toNanos(150));
        assertEquals(10.0, delay.nextDouble());
    }

    @Test
    void shouldRenewTheChoiceAfterALongWaitForTheTarget()
    {
        delay.reset();
        apply(TARGET);
        poll(6 * SECOND_NS);

        delay.relativeTo(() -> TimeUnit.MILLISECONDS.toNanos(150));
        assertEquals(10.0, delay.nextDouble());
    }

    /** Its new term is not in the log yet, so the operation still runs. */
    @Test
    void shouldNotRepeatTheRequestForALeaderThatWasElectedAgain()
    {
        apply(1);
        apply(TARGET);
        poll(1);
        handover.poll(false, true, log.engine().leaderChange(), beginNs + 3 * SECOND_NS);

        poll(3 * SECOND_NS + 1);

        assertEquals(1, trigger.fired);
    }

    @Test
    void shouldHandOverAgainAfterALostElectionOnceTheTargetFollows()
    {
        apply(1);
        apply(TARGET);
        poll(1);
        log.changeLeader(0);
        handover.onTerm(1, log.position());
        apply(1);
        poll(SECOND_NS);
        poll(3 * SECOND_NS);
        assertEquals(1, trigger.fired);

        apply(TARGET);
        poll(3 * SECOND_NS + 1);

        assertEquals(2, trigger.fired);
    }

    /** A busy leader sees its election late. If none ever begins, the operation times out. */
    @Test
    void shouldRequestTheElectionAgainWhenNoneBegins()
    {
        apply(1);
        apply(TARGET);
        poll(1);
        poll(SECOND_NS);
        assertEquals(1, trigger.fired);

        poll(2 * SECOND_NS);

        assertEquals(2, trigger.fired);
    }

    @Test
    void shouldKeepLeadingAndFailTheOperationIfNoElectionEverBegins()
    {
        apply(1);
        apply(TARGET);
        LongStream.rangeClosed(1, 60).forEach((second) -> poll(second * SECOND_NS));
        assertEquals(30, trigger.fired);

        log.advance(5_100);
        poll(61 * SECOND_NS);
        poll(70 * SECOND_NS);

        assertFalse(handover.isActive());
        assertEquals(30, trigger.fired);
    }
}
