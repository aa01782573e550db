package io.muster.node.thread;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.muster.node.peer.PeerAuthentication;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.ThreadMode;
import io.muster.node.watch.ThreadWatch;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The media driver of a process and the threads that run agents, as {@code node.threads} demands. Closing it stops the
 * driver, so agents and clients must be closed before.
 */
public interface NodeThreads extends AutoCloseable
{
    /** For agents without timers of their own. */
    LongSupplier NO_TIMER = () -> Long.MAX_VALUE;

    /** For agents that are woken after any work of another thread. */
    BooleanSupplier ANY_WORK = () -> true;

    /** Launches the media driver of a node. */
    static NodeThreads launch(
        final NodeSettings settings, final PeerAuthentication authentication, final ErrorHandler onFailure)
    {
        return launch(settings, authentication, AeronLauncher.driverContext(settings, onFailure), onFailure);
    }

    /** Launches a media driver. @param onFailure ends the process; receives exceptions of agents too. */
    static NodeThreads launch(
        final NodeSettings settings,
        final PeerAuthentication authentication,
        final MediaDriver.Context driver,
        final ErrorHandler onFailure)
    {
        return settings.threads == ThreadMode.COMPACT ?
            new CompactThreads(settings, authentication, driver, onFailure) :
            new SpreadThreads(settings, authentication, driver, onFailure);
    }

    /** Returns the watch over the threads that run agents. */
    ThreadWatch watch();

    /**
     * True if the receiver of a publication has replied before, and its machine now refuses datagrams. Its process has
     * probably ended. But a firewall can hide or imitate this sign, so it may only shorten a timeout. Thread-safe.
     *
     * @param endpoint {@code host:port}, as in the channel of the publication.
     */
    boolean isPortClosed(String endpoint);

    /** Returns the context of a client that agents of {@link #run} and the main thread may use. */
    Aeron.Context clientContext();

    /**
     * Runs the duty cycle of a started component of Aeron, if it has no thread of its own.
     *
     * @param invokerOrNull of the component.
     * @return closes the component. A client must be closed after the agents that use it.
     */
    AutoCloseable run(AgentInvoker invokerOrNull, AutoCloseable component);

    /** Runs an agent that never blocks. @return stops and closes the agent. */
    AutoCloseable run(Agent agent);

    /** As the other method. @param onAgentFailure of the agent's node, which may share these threads with others. */
    AutoCloseable run(Agent agent, ErrorHandler onAgentFailure);

    /** Runs a task that starts a component, on the thread that will run it. Does not wait for the end of the task. */
    void execute(Runnable task);

    /**
     * Returns an idle strategy for an agent with a thread of its own.
     *
     * @param timerNs the longest sleep that the agent's timers permit; queried by its thread before each sleep.
     * @param hasWork true if the agent must be woken; queried by the other threads after their work.
     */
    IdleStrategy idleStrategy(LongSupplier timerNs, BooleanSupplier hasWork);

    /** Sets a flag for {@link #idleStrategy} whenever the driver has received a message of a stream. */
    void flagReceived(int streamId, AtomicBoolean flag);

    /** Sets a flag for {@link #idleStrategy} whenever the driver has sent a message to several receivers. */
    void flagFannedOut(AtomicBoolean flag);

    /**
     * Lets the messages of a stream wait in their socket while the driver's thread sleeps, instead of waking it.
     *
     * @param deferNs the time for which they may wait from now on; queried by the driver's thread before each sleep.
     */
    void deferReceiving(int streamId, LongSupplier deferNs);

    /**
     * Lets the driver's thread sleep until the next timer of its agents, as long as the streams need no attention.
     *
     * @param timerNs the time until that timer, or 0 if it is not known; queried by that thread before each sleep.
     */
    void sleepUntil(LongSupplier timerNs);

    /**
     * Lets the driver's thread sleep until the next of the {@link IdleSlots}, once its agents have had no work for a
     * second. Their timers are then late by up to a slot, and the other threads sleep for longer too.
     *
     * @param isVacant true if the node has nothing that needs exact timers; queried by that thread before each sleep.
     * @return removes the condition. All conditions must hold, so each node that shares these threads gives one.
     */
    AutoCloseable restWhile(BooleanSupplier isVacant);

    /** Returns an idle strategy for the conductor of a client that has a thread of its own. */
    IdleStrategy clientIdleStrategy();

    /** Wakes sleeping threads. Called by threads without such an idle strategy, after they have written a message. */
    void wake();

    /** Wakes only the sleeping threads that can tell that they have work, such as a worker whose tick may run. */
    void wakeWorkers();

    /** Returns an idle strategy for loops in which any thread waits for a reply of another one or of the driver. */
    IdleStrategy replyIdleStrategy();

    /** Returns an agent to invoke while a thread waits for a reply of the media driver, or null if it has a thread. */
    AgentInvoker driverInvoker();

    @Override
    void close();
}
