package io.muster.failover.simulation.runtime;

/**
 * Schedules the duty cycles of one process: without a pause while it has work, and at growing intervals while it is
 * idle. An arriving message starts the next cycle earlier.
 */
public final class DutyCycle
{
    private static final long US = 1_000L;
    private static final long BUSY_NS = 100 * US;
    /** Maximum interval: agents check their deadlines at least this often. */
    private static final long IDLE_MAX_NS = 10_000 * US;

    private final SimulatedProcess process;
    private final SimulationScheduler schedule;
    private final SeededRandom random;
    private final SimulationCounters counters;
    private final long wakeUpNs;
    private final Runnable run = this::run;
    private long idleNs;
    private long dueNs;

    /** @param wakeUpNs maximum time from the arrival of a message to the cycle that handles it. */
    public DutyCycle(
        final SimulatedProcess process, final SimulationScheduler schedule, final SeededRandom random,
            final SimulationCounters counters, final long wakeUpNs)
    {
        this.process = process;
        this.schedule = schedule;
        this.random = random;
        this.counters = counters;
        this.wakeUpNs = wakeUpNs;
    }

    /** Schedules the first cycle. */
    public void start()
    {
        idleNs = wakeUpNs;
        runAfter(random.between(BUSY_NS, wakeUpNs));
        process.onWakeUp(this::wakeUp);
    }

    private void wakeUp()
    {
        if (idleNs > wakeUpNs)
        {
            idleNs = wakeUpNs;
            final long delayNs = random.between(BUSY_NS, wakeUpNs);
            if (schedule.nowNs() + delayNs < dueNs)
            {
                runAfter(delayNs);
            }
        }
    }

    private void runAfter(final long delayNs)
    {
        dueNs = schedule.nowNs() + delayNs;
        schedule.schedule(delayNs, run);
    }

    private void run()
    {
        if (schedule.nowNs() != dueNs)
        {
            return; // A message has brought this cycle forward.
        }
        if (process.cycle(dueNs) > 0)
        {
            counters.event();
            idleNs = wakeUpNs;
            runAfter(BUSY_NS);
        }
        else
        {
            runAfter(random.between(Math.max(BUSY_NS, idleNs / 2), idleNs));
            idleNs = Math.min(IDLE_MAX_NS, 2 * idleNs);
        }
    }
}
