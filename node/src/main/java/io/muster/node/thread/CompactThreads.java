package io.muster.node.thread;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.muster.node.peer.PeerAuthentication;
import io.muster.node.settings.NodeSettings;
import io.muster.node.time.RunClock;
import io.muster.node.watch.ThreadWatch;
import io.muster.node.watch.WatchedThread;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.IoUtil;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.nio.TransportPoller;

import java.nio.MappedByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** One thread for the media driver, the clients' conductors and all agents that never block. */
final class CompactThreads implements NodeThreads
{
    /** Other threads wake a sleeping one, so this only limits what a missed message would cost. It outlasts a tick. */
    private static final long SLEEP_MAX_NS = TimeUnit.MILLISECONDS.toNanos(150);
    /** The same while the node rests. It outlasts a slot. */
    private static final long RESTING_SLEEP_MAX_NS = IdleSlots.SLOT_NS + SLEEP_MAX_NS;
    /** The same for the threads of the driver's clients while the driver is settled. A client times out after 10 s. */
    private static final long SETTLED_SLEEP_MAX_NS = TimeUnit.SECONDS.toNanos(1);

    private static final String ITERATED_SOCKETS_MAX = "64";

    private final NodeSettings settings;
    private final ErrorHandler onFailure;
    private final ThreadWatch watch = new ThreadWatch();
    private final WakeGroup threads = new WakeGroup();
    private final WakeableIdleStrategy dutyIdleStrategy;
    private final WakeGroup driverOnly = new WakeGroup();
    private final WakeGroup clientThreads = new WakeGroup();
    private final DriverSockets sockets;
    private final MediaDriver driver;
    private final MappedByteBuffer driverFile;
    private final DutyCycle dutyCycle;
    private final DriverWait driverWait;
    private final AgentInvoker driverInvoker;
    private final AgentRunner thread;

    CompactThreads(
        final NodeSettings settings,
        final PeerAuthentication authentication,
        final MediaDriver.Context context,
        final ErrorHandler onFailure)
    {
        this.settings = settings;
        this.onFailure = onFailure;
        sockets = new DriverSockets(new SleepLimit(RunClock.INSTANCE, settings.idleMaxNs));
        // The duty cycle wakes the others itself, since most datagrams do not concern them.
        final WakeableIdleStrategy idleStrategy =
            new WakeableIdleStrategy(new WakeGroup(), sockets, sockets.sleepLimit, ANY_WORK);
        dutyIdleStrategy = idleStrategy;
        threads.add(idleStrategy);
        driverOnly.add(idleStrategy);
        // With more than five sockets the driver would ask a selector of its own in each duty cycle.
        System.getProperties().putIfAbsent(TransportPoller.ITERATION_THRESHOLD_PROP_NAME, ITERATED_SOCKETS_MAX);
        driver = MediaDriver.launch(context
            .threadingMode(ThreadingMode.INVOKER)
            .asyncExecutorIdleStrategy(clientIdleStrategy())
            .senderPortManager(new PortReleaser(sockets, context.senderWildcardPortRange(), true))
            .receiverPortManager(new PortReleaser(sockets, context.receiverWildcardPortRange(), false))
            .sendChannelEndpointSupplier((channel, status, own) ->
                new SendingEndpoint(sockets, authentication, channel, status, own))
            .receiveChannelEndpointSupplier((channel, dispatcher, status, own) ->
                new ReceivingEndpoint(sockets, authentication, channel, dispatcher, status, own)));
        driverFile = IoUtil.mapExistingFile(driver.context().cncFile(), "driver");
        final WatchedThread watched = watch.watch(idleStrategy);
        dutyCycle = new DutyCycle(driver.sharedAgentInvoker(), sockets,
            new DriverClients(driverFile, sockets.sleepLimit, clientThreads), driver.context().cachedNanoClock(),
            threads, idleStrategy, watched);
        driverWait = new DriverWait(dutyCycle);
        driverInvoker = new AgentInvoker(onFailure, null, driverWait);
        driverInvoker.start();
        thread = new AgentRunner(watched, onFailure, null, dutyCycle);
        AgentRunner.startOnThread(thread);
    }

    @Override
    public IdleStrategy clientIdleStrategy()
    {
        final WakeableIdleStrategy idleStrategy = new WakeableIdleStrategy(driverOnly, new ParkPause(),
            () -> sockets.sleepLimit.isConnecting() ? SleepLimit.CONNECTING_NS :
            sockets.sleepLimit.isSettled() ? SETTLED_SLEEP_MAX_NS : SLEEP_MAX_NS, ANY_WORK);
        clientThreads.add(idleStrategy);
        return idleStrategy;
    }

    @Override
    public ThreadWatch watch()
    {
        return watch;
    }

    @Override
    public boolean isPortClosed(final String endpoint)
    {
        return sockets.closedPorts.contains(endpoint);
    }

    @Override
    public Aeron.Context clientContext()
    {
        return AeronLauncher.clientContext(settings, onFailure)
            .useConductorAgentInvoker(true)
            .driverAgentInvoker(driverInvoker);
    }

    @Override
    public AutoCloseable run(final AgentInvoker invoker, final AutoCloseable component)
    {
        dutyCycle.addComponent(invoker);
        return closerOf(invoker, component);
    }

    private AutoCloseable closerOf(final AgentInvoker invoker, final AutoCloseable component)
    {
        return () ->
        {
            dutyCycle.remove(invoker);
            component.close();
        };
    }

    @Override
    public AutoCloseable run(final Agent agent)
    {
        return run(agent, onFailure);
    }

    @Override
    public AutoCloseable run(final Agent agent, final ErrorHandler onAgentFailure)
    {
        final AgentInvoker invoker = new AgentInvoker(onAgentFailure, null, agent);
        invoker.start();
        dutyCycle.add(invoker);
        return closerOf(invoker, invoker);
    }

    @Override
    public void execute(final Runnable task)
    {
        dutyCycle.execute(() ->
        {
            try
            {
                task.run();
            }
            catch (final RuntimeException ex)
            {
                onFailure.onError(ex);
            }
        });
    }

    @Override
    public IdleStrategy idleStrategy(final LongSupplier timerNs, final BooleanSupplier hasWork)
    {
        final WakeableIdleStrategy idleStrategy = new WakeableIdleStrategy(threads, new ParkPause(),
            () -> Math.min(sockets.sleepLimit.isResting() ? RESTING_SLEEP_MAX_NS : SLEEP_MAX_NS, timerNs.getAsLong()),
            hasWork);
        threads.add(idleStrategy);
        return idleStrategy;
    }

    @Override
    public void flagReceived(final int streamId, final AtomicBoolean flag)
    {
        execute(() -> sockets.flagReceived(streamId, flag));
    }

    @Override
    public void flagFannedOut(final AtomicBoolean flag)
    {
        execute(() -> sockets.flagFannedOut(flag));
    }

    @Override
    public void deferReceiving(final int streamId, final LongSupplier deferNs)
    {
        execute(() -> sockets.deferReceiving(streamId, deferNs));
    }

    @Override
    public void sleepUntil(final LongSupplier timerNs)
    {
        execute(() -> sockets.sleepLimit.sleepUntil(timerNs));
    }

    @Override
    public AutoCloseable restWhile(final BooleanSupplier isVacant)
    {
        execute(() -> sockets.sleepLimit.restWhile(isVacant));
        return () -> execute(() -> sockets.sleepLimit.remove(isVacant));
    }

    @Override
    public void wake()
    {
        threads.wakeOthers(null);
    }

    @Override
    public void wakeWorkers()
    {
        threads.wakeOthers(dutyIdleStrategy);
    }

    @Override
    public IdleStrategy replyIdleStrategy()
    {
        return driverWait;
    }

    @Override
    public AgentInvoker driverInvoker()
    {
        return driverInvoker;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(thread, driver, sockets);
        IoUtil.unmap(driverFile);
    }
}
