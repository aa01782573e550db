package io.muster.game.report;

import io.muster.game.progress.SlowestInstances;
import io.muster.game.progress.SlowestInstances.SlowInstance;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Formats the ten instances of a node with the slowest recent ticks, for its status page. */
public final class TickReport
{
    private final List<SlowestInstances> workers;

    public TickReport(final List<SlowestInstances> workers)
    {
        this.workers = List.copyOf(workers);
    }

    /** Returns a line with id, game type and durations in microseconds of each instance, the slowest first. */
    public String status()
    {
        return slowest().stream()
            .map((it) -> it.instanceId() + " " + it.gameType() + " p50=" + us(it.p50Ns()) + "us p99=" + us(it.p99Ns()) +
                "us max=" + us(it.maxNs()) + "us")
            .collect(Collectors.joining(", "));
    }

    private List<SlowInstance> slowest()
    {
        return workers.stream()
            .flatMap((worker) -> worker.read().stream())
            .sorted(Comparator.comparingLong(SlowInstance::totalNs).reversed())
            .limit(SlowestInstances.COUNT)
            .toList();
    }

    private static long us(final long ns)
    {
        return TimeUnit.NANOSECONDS.toMicros(ns);
    }
}
