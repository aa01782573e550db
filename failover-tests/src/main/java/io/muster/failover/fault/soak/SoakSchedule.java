package io.muster.failover.fault.soak;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Draws the rounds of a soak. The same seed gives the same rounds. */
final class SoakSchedule
{
    /** Shorter than most faults and than a restart, so that the disturbances of a round overlap. */
    private static final int DELAY_MAX_MS = 1_500;

    private final List<Disturbance> all;
    private final Random random;

    /** @param delayMs after the beginning of the round. */
    record Entry(Disturbance disturbance, int delayMs)
    {
    }

    SoakSchedule(final List<Disturbance> all, final long seed)
    {
        this.all = all;
        random = new Random(seed);
    }

    /** Returns two or three disturbances of different parts. */
    List<Entry> nextRound()
    {
        final List<Disturbance> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, random);
        final int count = random.nextBoolean() ? 2 : 3;
        final List<Entry> round = new ArrayList<>();
        for (final Disturbance next : shuffled)
        {
            if (round.size() < count && round.stream().noneMatch((entry) -> entry.disturbance.part() == next.part()))
            {
                round.add(new Entry(next, random.nextInt(DELAY_MAX_MS)));
            }
        }
        return round;
    }
}
