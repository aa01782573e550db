package io.muster.world.service;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Futures that the agent completes after some time, so that a simulation controls them. Thread-safe. */
final class Pauses
{
    private final Queue<Pause> waiting = new PriorityQueue<>(
        Comparator.comparingLong(Pause::dueNs).thenComparingLong(Pause::number));

    private volatile long nowNs;
    private long count;

    private record Pause(long dueNs, long number, CompletableFuture<Void> end)
    {
    }

    /** Returns the time of the agent's last duty cycle. */
    long nowNs()
    {
        return nowNs;
    }

    synchronized CompletableFuture<Void> of(final long durationMs)
    {
        final Pause pause =
            new Pause(nowNs + TimeUnit.MILLISECONDS.toNanos(durationMs), count++, new CompletableFuture<>());
        waiting.add(pause);
        return pause.end;
    }

    int poll(final long cycleNs)
    {
        nowNs = cycleNs;
        int ended = 0;
        for (Pause due = takeDue(); due != null; due = takeDue(), ended++)
        {
            due.end.complete(null);
        }
        return ended;
    }

    private synchronized Pause takeDue()
    {
        return !waiting.isEmpty() && waiting.peek().dueNs <= nowNs ? waiting.remove() : null;
    }
}
