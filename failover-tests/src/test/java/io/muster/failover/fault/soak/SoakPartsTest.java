package io.muster.failover.fault.soak;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SoakPartsTest
{
    private final List<Disturbance> all = Disturbances.of(0, null, List.of(), "arena");

    @Test
    void shouldDrawTheSameRoundsFromASeed()
    {
        assertEquals(rounds(7), rounds(7));
        assertNotEquals(rounds(7), rounds(8));
    }

    @Test
    void shouldOverlapTwoOrThreePartsAndUseEveryDisturbance()
    {
        assertEquals(Set.of(2L, 3L), rounds(1).stream()
            .map((round) -> round.stream().map((entry) -> entry.disturbance().part()).distinct().count())
            .collect(Collectors.toSet()));
        assertEquals(Set.copyOf(all),
            rounds(1).stream().flatMap(List::stream).map(SoakSchedule.Entry::disturbance).collect(Collectors.toSet()));
    }

    @Test
    void shouldTellALeakFromGarbageAndFromACacheThatFills()
    {
        assertTrue(isUnbounded((second) -> 100 + second + second % 7 * 50));
        assertFalse(isUnbounded((second) -> 100 + second % 70 * 50));
        assertFalse(isUnbounded((second) -> Math.min(300, 3 * second)));
        assertFalse(isUnbounded((second) -> Math.min(second, 260) + second / 100.0));
    }

    @Test
    void shouldTakeNoSingleSegmentForATrend()
    {
        IntStream.range(0, 4 * Growth.SAMPLES_MIN).forEach((added) -> assertFalse(
            isUnbounded((second) -> 1_000 + second / 10.0 + (second < added ? 0 : 8_000)), () -> "at " + added));
        assertTrue(isUnbounded((second) -> 8_000 * (1 + second / 100)));
    }

    private List<List<SoakSchedule.Entry>> rounds(final long seed)
    {
        return Stream.generate(new SoakSchedule(all, seed)::nextRound).limit(100).toList();
    }

    private static boolean isUnbounded(final IntToDoubleFunction samples)
    {
        final Growth growth = new Growth();
        IntStream.range(0, 4 * Growth.SAMPLES_MIN).mapToDouble(samples).forEach(growth::add);
        return growth.isUnbounded();
    }
}
