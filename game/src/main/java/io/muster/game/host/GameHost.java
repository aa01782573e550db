package io.muster.game.host;

import io.muster.game.GameType;
import io.muster.game.call.ServiceHost;
import io.muster.game.call.ServiceTools;
import io.muster.game.guard.StepLimits;
import io.muster.game.instance.InstanceCounters;
import io.muster.game.instance.InstanceHost;
import io.muster.game.instance.RestoreChecks;
import io.muster.game.runner.ServiceSet;
import io.muster.game.store.StoreClient;
import io.muster.game.version.VersionLibrary;
import io.muster.game.version.VersionReports;
import io.muster.game.version.VersionSource;
import io.muster.game.worker.WorkerAgent;
import io.muster.game.worker.WorkerChannel;
import io.muster.node.status.Counters;
import org.agrona.concurrent.NanoClock;

import java.util.ArrayList;
import java.util.List;

/**
 * Creates and connects the game agent and the workers of a node. Starts no thread and reads no clock but the given one.
 * A node runs each agent on its own thread, while tests and simulations call {@link #doWork}.
 */
public final class GameHost implements AutoCloseable
{
    private final List<WorkerAgent> workers = new ArrayList<>();
    private final List<InstanceHost> hosts = new ArrayList<>();
    private final InstanceCounters counted;
    private final StepLimits stepLimits;
    private final GameAgent agent;

    public GameHost(
        final GameSettings settings,
        final List<GameType> types,
        final NanoClock clock,
        final Counters counters,
        final HostEnvironment environment)
    {
        this(settings, types, new VersionLibrary(types), VersionSource.NONE, clock, counters, environment,
            ServiceTools.inline(0, ServiceSet.NONE));
    }

    /** @param library has the types, and receives the versions that the source loads. */
    public GameHost(
        final GameSettings settings,
        final List<GameType> types,
        final VersionLibrary library,
        final VersionSource source,
        final NanoClock clock,
        final Counters counters,
        final HostEnvironment environment,
        final ServiceTools services)
    {
        counted = new InstanceCounters(counters);
        stepLimits = new StepLimits(clock, settings.stepMaxNs, settings.stuckMaxNs);
        final List<WorkerChannel> channels = new ArrayList<>();
        for (int i = 0; i < settings.workers; i++)
        {
            final WorkerChannel channel =
                WorkerChannel.ofBytes(settings.controlRingBytes, settings.packetRingBytes, environment.saves());
            channels.add(channel);
            final InstanceHost host = new InstanceHost(settings.limits, stepLimits, channel.commands(),
                channel.toPlayers(), environment.journals().get(), new StoreClient(environment.store(), i),
                environment.events().newRecorder(), counted, environment.reports());
            host.useEngines(environment.engines());
            hosts.add(host);
            workers.add(new WorkerAgent(i, services.nodeId(), clock, channel, library, host, environment.loader(),
                environment.secrets(), counters));
        }
        final VersionReports versions =
            new VersionReports(library, source, settings.types.isBlank(), environment.reports()::onError);
        agent = new GameAgent(services.nodeId(), clock, channels, types, settings, environment,
            new HostCounters(counters, counted), stepLimits, versions,
            new ServiceHost(services, versions, environment.reports()));
        hosts.forEach((host) -> host.paceBy(agent.backlogs));
    }

    /** Lets all instances try restores. To be called before the workers run. */
    public void checkRestores(final RestoreChecks checks)
    {
        hosts.forEach((host) -> host.checkRestores(checks));
    }

    public GameAgent agent()
    {
        return agent;
    }

    public List<WorkerAgent> workers()
    {
        return workers;
    }

    /** Returns the budget for the threads of the workers. */
    public StepLimits stepLimits()
    {
        return stepLimits;
    }

    /** Returns the counters of all workers. */
    public InstanceCounters counted()
    {
        return counted;
    }

    /**
     * Runs one duty cycle of each agent on the calling thread, the game agent first. Returns the amount of work done.
     */
    public int doWork()
    {
        int work = agent.doWork();
        for (int i = 0; i < workers.size(); i++)
        {
            work += workers.get(i).doWork();
        }
        return work;
    }

    /** Stops all instances and closes the ports. Only for agents that run by {@link #doWork}. */
    @Override
    public void close()
    {
        workers.forEach(WorkerAgent::onClose);
        agent.onClose();
    }
}
