package io.muster.master.engine.index;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.fail;

/** Compares all indexes with maps and lists through random operations. */
@Tag("simulation")
class IndexModelTest
{
    private static final int PHASES = 6;
    private static final int STEPS_OF_PHASE = 8_000;
    private static final int STEPS_BETWEEN_CHECKS = 4_000;

    static LongStream seeds()
    {
        return LongStream.rangeClosed(1, Boolean.getBoolean("broad") ? 4 : 1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldAgreeWithMapsAndLists(final long seed)
    {
        final List<RandomIndexRun.Step> steps = draw(new SplittableRandom(seed));
        final int failed = failedAt(steps);
        if (failed >= 0)
        {
            final List<RandomIndexRun.Step> shortest =
                Shrinker.shrink(steps.subList(0, failed), (list) -> failureOf(list) != null);
            fail("seed " + seed + ", steps that fail: " + shortest, failureOf(shortest));
        }
    }

    /** Draws phases in which the table alternately grows and shrinks. */
    private static List<RandomIndexRun.Step> draw(final SplittableRandom random)
    {
        final List<RandomIndexRun.Step> steps = new ArrayList<>();
        for (int i = 0; i < PHASES * STEPS_OF_PHASE; i++)
        {
            steps.add(RandomIndexRun.Step.draw(random, i / STEPS_OF_PHASE % 2 == 0 ? 8 : 2));
        }
        return steps;
    }

    /** Returns the number of steps until a failure, or -1. */
    private static int failedAt(final List<RandomIndexRun.Step> steps)
    {
        final RandomIndexRun life = new RandomIndexRun();
        for (int i = 0; i < steps.size(); i++)
        {
            try
            {
                life.apply(steps.get(i));
                if ((i + 1) % STEPS_BETWEEN_CHECKS == 0)
                {
                    life.check();
                }
            }
            catch (final AssertionError | RuntimeException ex)
            {
                return i + 1;
            }
        }
        return failureOf(steps) == null ? -1 : steps.size();
    }

    /** Returns the failure of a run with these steps, or null. */
    private static Throwable failureOf(final List<RandomIndexRun.Step> steps)
    {
        try
        {
            final RandomIndexRun life = new RandomIndexRun();
            steps.forEach(life::apply);
            life.check();
            life.removeAll();
            return null;
        }
        catch (final AssertionError | RuntimeException ex)
        {
            return ex;
        }
    }
}
