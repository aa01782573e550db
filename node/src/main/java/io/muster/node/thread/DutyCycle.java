package io.muster.node.thread;

import io.muster.node.watch.WatchedThread;
import org.agrona.collections.ArrayUtil;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.ManyToOneConcurrentLinkedQueue;
import org.agrona.concurrent.NanoClock;

import java.util.Queue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The agents that share a thread with the media driver. Other threads add and remove them while it runs.
 * <p>
 * An agent must not wait for the driver, which does not run meanwhile. A client of Aeron that has to wait calls {@link
 * #runDriver} in between.
 */
final class DutyCycle implements Agent
{
    private static final AgentInvoker[] NONE = {};
    private static final long WAIT_NS = TimeUnit.MICROSECONDS.toNanos(50);
    /** Limits the duty cycles of the driver that send the last messages. */
    private static final int LAST_CYCLES_MAX = 100;

    private final AgentInvoker driver;
    private final DriverSockets sockets;
    private final DriverClients clients;
    private final NanoClock driverClock;
    private final WakeGroup threads;
    private final WakeableIdleStrategy ownIdleStrategy;
    private final WatchedThread watched;
    private final Queue<FutureTask<Void>> tasks = new ManyToOneConcurrentLinkedQueue<>();
    private AgentInvoker[] components = NONE;
    private AgentInvoker[] agents = NONE;
    private volatile Thread thread;

    /**
     * @param driverClock     has the time of the driver's latest cycle.
     * @param threads         of the process.
     * @param ownIdleStrategy belongs to the thread of this duty cycle.
     * @param watched         the same thread. It makes progress while an agent waits for the driver.
     */
    DutyCycle(
        final AgentInvoker driver,
        final DriverSockets sockets,
        final DriverClients clients,
        final NanoClock driverClock,
        final WakeGroup threads,
        final WakeableIdleStrategy ownIdleStrategy,
        final WatchedThread watched)
    {
        this.driver = driver;
        this.sockets = sockets;
        this.clients = clients;
        this.driverClock = driverClock;
        this.threads = threads;
        this.ownIdleStrategy = ownIdleStrategy;
        this.watched = watched;
    }

    @Override
    public void onStart()
    {
        thread = Thread.currentThread();
    }

    /** Runs the driver last, so that it sends what the agents have published. */
    @Override
    public int doWork()
    {
        // A client of Aeron reports each of its keep-alives as work, which must not keep a node from resting.
        final int componentWork = runTasks() + invoke(components);
        final int agentWork = invoke(agents);
        if (agentWork > 0)
        {
            sockets.sleepLimit.onWork();
        }
        final int work = componentWork + agentWork;
        final int driverWork = invokeDriver();
        // Aeron's heartbeats concern no other thread.
        if (work > 0 | sockets.takeMessage())
        {
            threads.wakeOthers(ownIdleStrategy);
        }
        return work + driverWork;
    }

    private static int invoke(final AgentInvoker[] invokers)
    {
        int work = 0;
        for (final AgentInvoker invoker : invokers)
        {
            work += invoker.invoke();
        }
        return work;
    }

    /** Adds a started component of Aeron. It runs before the agents. */
    void addComponent(final AgentInvoker component)
    {
        call(() -> components = ArrayUtil.add(components, component));
    }

    /** Adds a started agent. */
    void add(final AgentInvoker agent)
    {
        call(() -> agents = ArrayUtil.add(agents, agent));
    }

    /** Removes an agent or a component, so that the calling thread can close it. */
    void remove(final AgentInvoker agent)
    {
        call(() ->
        {
            components = ArrayUtil.remove(components, agent);
            agents = ArrayUtil.remove(agents, agent);
        });
    }

    /** Runs the driver while an agent waits for it. Other threads wait a moment, since the driver runs anyway. */
    int runDriver()
    {
        final boolean isOwnThread = Thread.currentThread() == thread;
        final int work = isOwnThread ? invokeDriver() : 0;
        threads.wakeOthersForReply(isOwnThread ? ownIdleStrategy : null);
        if (work == 0)
        {
            LockSupport.parkNanos(WAIT_NS);
        }
        return work;
    }

    /** Runs the remaining tasks, and sends the last messages. */
    @Override
    public void onClose()
    {
        runTasks();
        for (int i = 0; i < LAST_CYCLES_MAX && driver.invoke() > 0; i++)
        {
            Thread.onSpinWait();
        }
    }

    @Override
    public String roleName()
    {
        return "duty-cycle";
    }

    /** Runs a task between two duty cycles. Does not wait for it. */
    FutureTask<Void> execute(final Runnable task)
    {
        final FutureTask<Void> future = new FutureTask<>(task, null);
        tasks.add(future);
        threads.wakeOthers(null);
        return future;
    }

    /** Runs a task between two duty cycles, and waits for its end. */
    private void call(final Runnable task)
    {
        if (Thread.currentThread() == thread)
        {
            task.run();
            return;
        }
        final FutureTask<Void> future = execute(task);
        while (!future.isDone())
        {
            if (thread != null && !thread.isAlive())
            {
                // Has no effect if the thread has run it.
                future.run();
            }
            LockSupport.parkNanos(WAIT_NS);
        }
    }

    private int runTasks()
    {
        int count = 0;
        for (FutureTask<Void> task = tasks.poll(); task != null; task = tasks.poll())
        {
            task.run();
            count++;
        }
        return count;
    }

    private int invokeDriver()
    {
        watched.cycled();
        sockets.poll();
        final int work = driver.invoke();
        sockets.sendHeld(driverClock.nanoTime());
        clients.poll();
        return work;
    }
}
