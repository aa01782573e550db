package io.muster.node.thread;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.muster.node.peer.PeerAuthentication;
import io.muster.node.settings.NodeSettings;
import io.muster.node.watch.ThreadWatch;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** A thread for the media driver, for each client's conductor and for each agent. All of them poll. */
final class SpreadThreads implements NodeThreads
{
    private final NodeSettings settings;
    private final ErrorHandler onFailure;
    private final ThreadWatch watch = new ThreadWatch();
    private final Set<String> closedPorts = ConcurrentHashMap.newKeySet();
    private final MediaDriver driver;

    SpreadThreads(
        final NodeSettings settings,
        final PeerAuthentication authentication,
        final MediaDriver.Context context,
        final ErrorHandler onFailure)
    {
        this.settings = settings;
        this.onFailure = onFailure;
        authentication.applyTo(context).sendChannelEndpointSupplier((channel, status, own) ->
            new WatchingSendEndpoint(closedPorts, authentication, channel, status, own));
        driver = MediaDriver.launch(context.sharedIdleStrategy(watch.watch(context.sharedIdleStrategy())));
    }

    @Override
    public ThreadWatch watch()
    {
        return watch;
    }

    @Override
    public boolean isPortClosed(final String endpoint)
    {
        return closedPorts.contains(endpoint);
    }

    @Override
    public Aeron.Context clientContext()
    {
        return AeronLauncher.clientContext(settings, onFailure);
    }

    @Override
    public AutoCloseable run(final AgentInvoker invokerOrNull, final AutoCloseable component)
    {
        return component;
    }

    @Override
    public AutoCloseable run(final Agent agent)
    {
        return run(agent, onFailure);
    }

    @Override
    public AutoCloseable run(final Agent agent, final ErrorHandler onAgentFailure)
    {
        final AgentRunner runner =
            new AgentRunner(watch.watch(idleStrategy(NO_TIMER, ANY_WORK)), onAgentFailure, null, agent);
        AgentRunner.startOnThread(runner);
        return runner;
    }

    @Override
    public void execute(final Runnable task)
    {
        task.run();
    }

    @Override
    public IdleStrategy idleStrategy(final LongSupplier timerNs, final BooleanSupplier hasWork)
    {
        return AeronLauncher.idleStrategy(settings);
    }

    @Override
    public void flagReceived(final int streamId, final AtomicBoolean flag)
    {
        // Polling threads find the message themselves.
    }

    @Override
    public void flagFannedOut(final AtomicBoolean flag)
    {
        // Polling threads find the message themselves.
    }

    @Override
    public void deferReceiving(final int streamId, final LongSupplier deferNs)
    {
        // Polling threads gain nothing by it.
    }

    @Override
    public void sleepUntil(final LongSupplier timerNs)
    {
        // Polling threads find their timers themselves.
    }

    @Override
    public AutoCloseable restWhile(final BooleanSupplier isVacant)
    {
        // A polling thread must not sleep for long, since nobody wakes it.
        return () -> {};
    }

    @Override
    public IdleStrategy clientIdleStrategy()
    {
        return new SleepingMillisIdleStrategy(TimeUnit.NANOSECONDS.toMillis(Aeron.Configuration.idleSleepDurationNs()));
    }

    @Override
    public void wake()
    {
        // Polling threads find the message themselves.
    }

    @Override
    public void wakeWorkers()
    {
        // Polling threads find their work themselves.
    }

    @Override
    public IdleStrategy replyIdleStrategy()
    {
        return AeronLauncher.idleStrategy(settings);
    }

    @Override
    public AgentInvoker driverInvoker()
    {
        return null;
    }

    @Override
    public void close()
    {
        driver.close();
    }
}
