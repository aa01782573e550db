package io.muster.master.engine;

import io.muster.master.engine.command.ApplyResult;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class IncarnationTest
{
    /** The endpoints of a registration follow from this id. */
    private static final int ELSEWHERE = 7;

    private final TestLog log = new TestLog();
    private final BatchBuilder batch = new BatchBuilder();

    @Test
    void shouldRefuseAnIncarnationThatCannotBeAStartTime()
    {
        log.advance(100);

        assertEquals(ApplyResult.REGISTRATION_MALFORMED, register(Long.MAX_VALUE));
        assertEquals(ApplyResult.REGISTRATION_MALFORMED, register(log.timestampMs() + 2 * Incarnations.AHEAD_MAX_MS));
        assertEquals(ApplyResult.APPLIED, register(log.timestampMs()));
    }

    @Test
    void shouldForgetAnIncarnationAMinuteAfterTheEndOfItsNode()
    {
        log.advance(100);
        assertEquals(ApplyResult.APPLIED, register(log.timestampMs() + Incarnations.AHEAD_MAX_MS));
        log.advance(TestLog.SETTINGS.leaseMs() + Incarnations.FORGET_MS - 100);
        assertEquals(ApplyResult.INCARNATION_STALE, register(1));

        log.addRestoredReplica();
        log.advance(100);

        assertEquals(ApplyResult.NODE_UNKNOWN, log.apply(batch.start(1, 1, 2, 0).enter(11, 901, "ann")));
        assertEquals(ApplyResult.APPLIED, register(1));
        assertEquals(ApplyResult.APPLIED, log.apply(batch.start(1, 1, 2, 0).enter(11, 901, "ann")));
    }

    @Test
    void shouldRefuseAnotherProcessWhileANodeIsRunning()
    {
        final TestNode session = TestNode.session(log, 1).up();
        final TestNode game = TestNode.game(log, 2, 3, "arena").up();
        session.exchange((it) -> it.enter(11, 901, "ann"));

        log.advance(TestLog.SETTINGS.leaseMs() / 2 - 100);
        assertEquals(ApplyResult.NODE_ID_IN_USE, log.apply(batch.start(1, 5, 1, 0).registerSession(ELSEWHERE)));
        assertEquals(0, log.engine().usersDetached());
        assertEquals(List.of(), game.receive());

        log.advance(100);
        assertEquals(ApplyResult.APPLIED, log.apply(batch.start(1, 5, 1, 0).registerSession(ELSEWHERE)));
        assertEquals(1, log.engine().usersDetached());
    }

    @Test
    void shouldReplaceANodeAtTheSameEndpointAtOnce()
    {
        TestNode.session(log, 1).up();

        assertEquals(ApplyResult.APPLIED, register(2));
    }

    private ApplyResult register(final long incarnation)
    {
        return log.apply(batch.start(1, incarnation, 1, 0).registerSession(1));
    }
}
