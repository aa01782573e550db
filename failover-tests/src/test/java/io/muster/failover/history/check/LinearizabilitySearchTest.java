package io.muster.failover.history.check;

import io.muster.failover.history.check.NameModel.NameCall;
import io.muster.failover.history.check.SeatsModel.SeatAction;
import io.muster.failover.history.check.SeatsModel.SeatCall;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The search agrees with a brute-force search, and finds one altered result among many. */
@Tag("simulation")
class LinearizabilitySearchTest
{
    private static final long SEED = Long.getLong("seed", 1);
    private static final int HISTORIES = Boolean.getBoolean("broad") ? 100_000 : 10_000;
    private static final int CALLS_MAX = 7;
    private static final int TIME_MAX = 14;

    /** A register that is written and read. */
    private record RegisterModel() implements SequentialModel<Integer, Integer>
    {
        @Override
        public Integer initialState()
        {
            return 0;
        }

        /** Writes a positive number, or reads the negative of the number. */
        @Override
        public Integer step(final Integer state, final Integer operation, final boolean isCompleted)
        {
            return operation > 0 ? operation : state == -operation ? state : null;
        }
    }

    @Test
    void shouldAgreeWithBruteForceOnARegister()
    {
        shouldAgree(new RegisterModel(), (random) -> random.nextInt(2) == 0 ? random.nextInt(3) + 1 :
            -random.nextInt(4));
    }

    @Test
    void shouldAgreeWithBruteForceOnAName()
    {
        shouldAgree(new NameModel(), (random) ->
            new NameCall(random.nextInt(3) != 0, random.nextInt(3) + 1, random.nextInt(3) == 0));
    }

    @Test
    void shouldAgreeWithBruteForceOnSeats()
    {
        final SeatAction[] acts = { SeatAction.TAKE, SeatAction.TAKE, SeatAction.GIVE_UP, SeatAction.FIND_FULL,
            SeatAction.FIND_ENDED, SeatAction.FIND_NONE };
        shouldAgree(new SeatsModel(2), (random) ->
            new SeatCall(acts[random.nextInt(acts.length)], random.nextInt(3) + 1));
    }

    private static <S, T> void shouldAgree(
        final SequentialModel<S, T> model, final Function<SplittableRandom, T> operations)
    {
        final SplittableRandom random = new SplittableRandom(SEED);
        int legal = 0;
        for (int i = 0; i < HISTORIES; i++)
        {
            final List<Call<T>> calls = calls(random, operations);
            final boolean isLegal = BruteForce.isLegal(model, calls);
            assertEquals(isLegal, LinearizabilitySearch.isLegal(model, calls), () -> "-Dseed=" + SEED + ": " + calls);
            legal += isLegal ? 1 : 0;
        }
        final int found = legal;
        assertTrue(legal > HISTORIES / 20 && legal < HISTORIES - HISTORIES / 20, () -> "too few of a kind: " + found);
    }

    private static <T> List<Call<T>> calls(
        final SplittableRandom random, final Function<SplittableRandom, T> operations)
    {
        final List<Call<T>> calls = new ArrayList<>();
        for (int i = random.nextInt(CALLS_MAX) + 1; i > 0; i--)
        {
            final long invokedNs = random.nextInt(TIME_MAX);
            final T operation = operations.apply(random);
            calls.add(random.nextInt(100) < 15 ? Call.pending(operation, invokedNs) :
                Call.completed(operation, invokedNs, invokedNs + 1 + random.nextInt(TIME_MAX - (int)invokedNs)));
        }
        return calls;
    }

    @Test
    void shouldFindOneAlteredReadAmongThousands()
    {
        final SplittableRandom random = new SplittableRandom(SEED);
        for (int i = 0; i < 20; i++)
        {
            final List<Call<Integer>> calls = registerCalls(random, 2_000);
            assertTrue(LinearizabilitySearch.isLegal(new RegisterModel(), calls), "-Dseed=" + SEED);

            alterRead(random, calls);
            assertFalse(LinearizabilitySearch.isLegal(new RegisterModel(), calls), "-Dseed=" + SEED);
        }
    }

    /** Four concurrent clients; each value is written once, and each call takes effect in the middle of its time. */
    private static List<Call<Integer>> registerCalls(final SplittableRandom random, final int count)
    {
        final List<Call<Integer>> calls = new ArrayList<>();
        int value = 0;
        for (int i = 0; i < count; i++)
        {
            final boolean isRead = random.nextBoolean();
            value = isRead ? value : i + 1;
            final long doneNs = 10L * i;
            calls.add(Call.completed(isRead ? -value : value,
                doneNs - random.nextInt(20) - 1, doneNs + random.nextInt(20) + 1));
        }
        return calls;
    }

    private static void alterRead(final SplittableRandom random, final List<Call<Integer>> calls)
    {
        int index = random.nextInt(calls.size());
        while (calls.get(index).operation() >= 0)
        {
            index = (index + 1) % calls.size();
        }
        final Call<Integer> read = calls.get(index);
        calls.set(index, Call.completed(-1_000_000, read.invokedNs(), read.returnedNs()));
    }

    @Test
    void shouldFindTheIllegalKeyWithoutWaitingForTheOthers()
    {
        final SplittableRandom random = new SplittableRandom(SEED);
        final List<LinearizabilitySearch<Integer, Integer>> keys = new ArrayList<>();
        for (int i = 0; i < 50; i++)
        {
            final List<Call<Integer>> calls = registerCalls(random, 500);
            if (i == 31)
            {
                alterRead(random, calls);
            }
            keys.add(new LinearizabilitySearch<>(new RegisterModel(), calls));
        }
        assertEquals(31, LinearizabilitySearch.searchAll(keys, 64, 1 << 30), "-Dseed=" + SEED);
    }

    @Test
    void shouldBeUndecidedWhenThereAreTooFewSteps()
    {
        final LinearizabilitySearch<Integer, Integer> key =
            new LinearizabilitySearch<>(new RegisterModel(), registerCalls(new SplittableRandom(SEED), 2_000));
        assertEquals(-1, LinearizabilitySearch.searchAll(List.of(key), 1, 2));
        assertEquals(LinearizabilitySearch.Verdict.UNDECIDED, key.verdict());
        assertEquals(LinearizabilitySearch.Verdict.LEGAL, key.search(Long.MAX_VALUE));
    }
}
