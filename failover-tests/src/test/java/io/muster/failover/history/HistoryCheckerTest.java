package io.muster.failover.history;

import io.muster.codecs.RefusalCode;
import io.muster.failover.history.record.Operation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Lost and duplicated operations, histories without a legal order, and histories that are too short. */
class HistoryCheckerTest
{
    private final ScriptedHistory history = new ScriptedHistory();
    private final ScriptedHistory end = new ScriptedHistory();

    @BeforeEach
    void live()
    {
        history.enter(1, "ann");
        history.enter(2, "bob");
        history.create(1, 50);
        history.join(2, 50, 1);
        history.leave(2, 50);
    }

    private HistoryVerdict judge()
    {
        return new HistoryChecker(history.operations(), ScriptedHistory.SEATS).check(end.operations(), 5, 0);
    }

    private void read(final long user, final long eventSeq)
    {
        final Operation read = end.readUser(user, 0, 0);
        read.eventSeq = eventSeq;
    }

    @Test
    void shouldBeLegalWhenNothingIsMissing()
    {
        read(1, 1);
        read(2, 2);
        assertEquals(HistoryVerdict.LEGAL, judge().verdict(), judge()::toString);
    }

    @Test
    void shouldCountLostOperations()
    {
        read(2, 1);
        assertEquals(1, judge().lost());
        assertEquals("illegal", judge().verdict());
    }

    @Test
    void shouldCountDuplicatedOperations()
    {
        read(2, 3);
        assertEquals(1, judge().duplicated());
        assertEquals("illegal", judge().verdict());
    }

    @Test
    void shouldCountOperationsThatWereAppliedWithoutAReply()
    {
        history.unanswered();
        read(2, 2);
        assertEquals(1, judge().unknownApplied());
        assertEquals(0, judge().duplicated());
    }

    @Test
    void shouldFindAViolationWithoutLogPositions()
    {
        history.joinRefused(2, 50, RefusalCode.INSTANCE_FULL);
        final HistoryVerdict verdict = judge();
        assertTrue(verdict.violations().stream().anyMatch((it) -> it.startsWith("no legal order of instance 50")),
            verdict::toString);
    }

    /** Two users are in the instance. The session node of the first is down as well, so it is never notified. */
    @Test
    void shouldEndTheInstancesOfALostGameNode()
    {
        history.enter(3, "cyd");
        history.enter(4, "dee");
        history.join(3, 50, 1);
        history.create(4, 60);
        history.joinRefused(2, 50, RefusalCode.GAME_NODE_LOST);
        history.joinRefused(2, 50, RefusalCode.INSTANCE_ENDED);
        history.joinRefused(2, 60, RefusalCode.INSTANCE_ENDED);
        history.loseGameNode(3, 50);
        history.create(3, 70);
        history.join(2, 70, 1);
        assertEquals(List.of(), judge().violations());
    }

    @Test
    void shouldFindAnInstanceThatOutlivesItsGameNode()
    {
        history.loseGameNode(1, 50);
        history.join(2, 50, 1);
        final List<String> violations = judge().violations();
        assertTrue(violations.stream().anyMatch((it) -> it.endsWith("the instance has ended")), violations::toString);
        assertTrue(violations.stream().anyMatch((it) -> it.startsWith("no legal order of instance 50")),
            violations::toString);
    }

    @Test
    void shouldBeVoidWhenTooFewOperationsWereAcknowledged()
    {
        final ScriptedHistory little = new ScriptedHistory();
        little.enter(1, "ann");
        assertEquals("void", new HistoryChecker(little.operations(), ScriptedHistory.SEATS).check(List.of(), 5,
            0).verdict());
    }
}
