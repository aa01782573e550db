package io.muster.world.link;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The way from other threads into the agent's thread, and the agent's timers. A task never runs inside another task, so
 * the state that they share needs no locks, and a simulation decides their order.
 */
public final class AgentTasks implements Executor
{
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Queue<Pause> pauses =
        new PriorityQueue<>(Comparator.comparingLong(Pause::dueNs).thenComparingLong(Pause::number));
    private final Runnable wake;
    private long nowNs;
    private long pauseCount;

    private record Pause(long dueNs, long number, CompletableFuture<Void> end)
    {
    }

    /** @param wake wakes the agent's thread. */
    public AgentTasks(final Runnable wake)
    {
        this.wake = wake;
    }

    /** Lets the agent run a task. Any thread may call this method and the next two. */
    @Override
    public void execute(final Runnable task)
    {
        tasks.add(task);
        wake.run();
    }

    /** Lets the agent begin a step, and returns its result. */
    public <T> CompletableFuture<T> enter(final Supplier<CompletableFuture<T>> step)
    {
        return CompletableFuture.supplyAsync(step, this).thenCompose(Function.identity());
    }

    /** Returns a future that ends like one of another thread, but on the agent's. Only the agent may add callbacks. */
    public <T> CompletableFuture<T> adopt(final CompletableFuture<T> foreign)
    {
        return foreign.whenCompleteAsync((result, error) -> {}, this);
    }

    /** Returns the time of the present duty cycle. Only the agent calls this method and the following ones. */
    public long nowNs()
    {
        return nowNs;
    }

    /** Returns a future that completes after a time. */
    public CompletableFuture<Void> pause(final long durationMs)
    {
        final Pause pause =
            new Pause(nowNs + TimeUnit.MILLISECONDS.toNanos(durationMs), pauseCount++, new CompletableFuture<>());
        pauses.add(pause);
        return pause.end;
    }

    /** Runs tasks, and ends the pauses that are over. @return work done. */
    public int poll(final long cycleNs, final int tasksMax)
    {
        nowNs = cycleNs;
        int work = 0;
        for (; work < tasksMax && !tasks.isEmpty(); work++)
        {
            tasks.remove().run();
        }
        for (; !pauses.isEmpty() && pauses.peek().dueNs <= nowNs; work++)
        {
            pauses.remove().end.complete(null);
        }
        return work;
    }
}
