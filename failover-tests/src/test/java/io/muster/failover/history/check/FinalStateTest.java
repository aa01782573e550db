package io.muster.failover.history.check;

import org.junit.jupiter.api.Test;

import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Lost, duplicated and unacknowledged operations. */
class FinalStateTest
{
    @Test
    void shouldFindNothingWhenEveryOperationWasAppliedOnce()
    {
        assertEquals(new FinalState(0, 0, 0), FinalState.of(Map.of("a", 1L, "b", 2L), Map.of(), Map.of("a", 1L, "b",
            2L)));
    }

    @Test
    void shouldCountLostOperations()
    {
        assertEquals(new FinalState(2, 0, 0), FinalState.of(Map.of("a", 1L, "b", 2L), Map.of(), Map.of("b", 1L)));
    }

    @Test
    void shouldCountDuplicatedOperations()
    {
        assertEquals(new FinalState(0, 1, 0), FinalState.of(Map.of("a", 1L), Map.of(), Map.of("a", 2L)));
    }

    @Test
    void shouldAcceptOperationsWithoutAReplyAppliedOrNot()
    {
        final Map<String, Long> unanswered = Map.of("a", 1L, "b", 1L, "c", 1L);
        assertEquals(new FinalState(0, 1, 2), FinalState.of(Map.of("a", 1L), unanswered, Map.of("a", 2L, "b", 2L)));
    }
}
