package io.muster.failover.simulation.node;

import io.muster.failover.simulation.game.LedgerGameType;
import io.muster.failover.simulation.game.SentBeforeClosedArrives;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.game.GameType;
import io.muster.game.call.ServiceTools;
import io.muster.game.engine.EngineLink;
import io.muster.game.engine.EngineServers;
import io.muster.game.host.GameAgent;
import io.muster.game.host.GameHost;
import io.muster.game.host.GameSettings;
import io.muster.game.host.HostEnvironment;
import io.muster.game.journal.Journal;
import io.muster.game.report.HostListener;
import io.muster.game.runner.ServiceSet;
import io.muster.game.saved.SaveAgent;
import io.muster.game.saved.SaveChannel;
import io.muster.game.saved.SavedJars;
import io.muster.game.store.StoreAgent;
import io.muster.game.store.StoreChannel;
import io.muster.game.store.StoreEnvironment;
import io.muster.game.stream.EventSender;
import io.muster.game.version.LoadedVersion;
import io.muster.game.version.VersionLibrary;
import io.muster.game.version.VersionSource;
import io.muster.game.worker.WorkerAgent;
import io.muster.node.error.ErrorCode;
import io.muster.node.link.NodeRegistration;
import io.muster.node.link.NodeRegistration.GameTypeOffer;
import io.muster.node.play.LocalPeers;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import org.agrona.DirectBuffer;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;

/** A game node: the real {@link GameAgent}, {@link WorkerAgent}s and spool on simulated ports and a simulated disk. */
public final class SimulatedGameNode extends SimulatedNode
{
    /** Small, so that segments are reclaimed, and a long outage fills the spool. */
    private static final long SPOOL_BYTES_MAX = 128 * 1024;
    private static final int LOAD_MS_MAX = 300;
    private static final int SAVES_SEGMENT_BYTES = 16 * 1024;
    /** The games are on the class path, so this directory is never created. */
    private static final SavedJars NO_JARS = new SavedJars(Path.of("simulated-jars"));

    private final LocalPeers local = new LocalPeers();
    private final SimulatedSpoolDisk disk = new SimulatedSpoolDisk();
    private final SimulatedSpoolDisk savesDisk = new SimulatedSpoolDisk();
    private final Set<String> durableTypes = new HashSet<>();
    private final Set<String> closedPorts = new HashSet<>();
    /** The last duty cycles of the processes that were killed. */
    private final Set<Long> killedCycles = new HashSet<>();
    private final List<GameType> types;
    private final Map<String, String> values;
    private Counters counters;
    private SimulatedPlayPort packets;
    private GameHost host;
    private StoreChannel channel;
    private StoreAgent spool;
    private SaveAgent saves;
    private LongFunction<LoadedVersion> versions;
    private ServiceSet services = ServiceSet.NONE;
    private GameSettings settings;
    private long cycles;

    /** @param capacity number of instances that the master may place here. */
    public SimulatedGameNode(
        final int nodeId,
        final SimulationContext context,
        final SeededRandom random,
        final int capacity,
        final List<? extends GameType> types)
    {
        super(nodeId, context, random, new NodeRegistration(
            capacity, "node:" + nodeId, "play:" + nodeId, new NodeRegistration.GamePart(offersOf(types))));
        this.types = List.copyOf(types);
        values = Map.of(
            "game.instancesMax", String.valueOf(capacity),
            "game.inputsMax", "16",
            "game.outputsMax", "16k",
            "game.linger", SentBeforeClosedArrives.OUTPUTS_WAIT_MS + "ms",
            "game.eventRing", "64k",
            "game.controlRing", "256k",
            "game.packetRing", "256k");
        settings = new GameSettings(Settings.of(null, values));
    }

    private static List<GameTypeOffer> offersOf(final List<? extends GameType> types)
    {
        return types.stream().map((type) -> new GameTypeOffer(type.name(), type.seatsMin(), type.seatsMax())).toList();
    }

    @Override
    public void setRegion(final String region)
    {
        final Map<String, String> all = new HashMap<>(values);
        all.put("node.region", region);
        settings = new GameSettings(Settings.of(null, all));
    }

    @Override
    void startAgents()
    {
        counters = new Counters();
        packets = new SimulatedPlayPort(this);
        channel = new StoreChannel();
        final SaveChannel saveChannel = new SaveChannel(() -> {}, this::checkResume, durableTypes);
        saves = new SaveAgent(saveChannel, savesDisk, NO_JARS, SAVES_SEGMENT_BYTES, schedule()::nowNs, counters);
        if (saveChannel.hasRecovered())
        {
            channel.beginResume();
        }
        if (types.stream().anyMatch(GameType::usesStore))
        {
            spool = new StoreAgent(channel, new StoreEnvironment(
                nodeId(), disk, SPOOL_BYTES_MAX, schedule()::nowNs, this::epochMs, (sentence) -> {}), counters);
        }
        final VersionLibrary library = new VersionLibrary(types);
        saveChannel.recovered().stream().filter((game) -> game.version != 0)
            .forEach((game) -> library.add(versions.apply(game.version)));
        final VersionSource source = new SlowSource();
        host = new GameHost(settings, types, library, source, schedule()::nowNs, counters, new HostEnvironment(
            (listener) -> new SimulatedMasterPort(this, listener), packets, Runnable::run, Journal::off, channel,
            saveChannel, new EventSender(nodeId(), settings.eventRingBytes, this::epochMs),
            new Random(nodeId() + epochMs()), new GameFailureReports(), EngineServers.none(nodeId())),
            ServiceTools.inline(nodeId(), services));
        host.workers().forEach((worker) -> worker.join(local));
        host.workers().forEach((worker) -> worker.watchPorts(closedPorts::contains));
    }

    /** Lets the port of another game node seem closed or open to this node, whatever the state of that node is. */
    public void setPortClosed(final int peerId, final boolean isClosed)
    {
        if (isClosed)
        {
            closedPorts.add("play:" + peerId);
        }
        else
        {
            closedPorts.remove("play:" + peerId);
        }
    }

    /** Fills the window to a node, so that packets wait in this node. With 0, all windows have room. */
    public void fillWindowTo(final int otherNodeId)
    {
        packets.fullNodeId = otherNodeId;
    }

    /** Forms a front node with a session node: players move there, and the workers borrow their sockets. */
    public void formFrontNode(final SimulatedSessionNode sessionNode)
    {
        local.setSessionNodeId(sessionNode.nodeId());
        sessionNode.loans.lendTo(nodeId(), local);
    }

    /** Holds the ticks of this node while a condition is true, as a saturated session node in its process does. */
    public void saturateWhile(final BooleanSupplier isSaturated)
    {
        local.pace.setSessionBehind(isSaturated);
    }

    /** Sets the services that the node runs from its next start on. */
    public void serve(final ServiceSet newServices)
    {
        services = newServices;
    }

    /**
     * Every simulated game is deterministic until the end of the faults changes its rules. A restore may fail, since it
     * calls an init that throws on purpose.
     */
    private void checkResume(final String sentence)
    {
        final boolean areRulesChanged =
            types.stream().anyMatch((type) -> type instanceof LedgerGameType ledger && ledger.isFaultless());
        if (sentence.matches(ErrorCode.GAME_NOT_RESUMED.code() + " .*(read it|spool" +
            (areRulesChanged ? "" : "|deterministic") + ").*"))
        {
            throw new InvariantViolation("SavedGameResumes", sentence);
        }
    }

    @Override
    int runAgents(final long nowNs)
    {
        cycles++;
        int worked = 0;
        for (final WorkerAgent worker : host.workers())
        {
            worked += worker.doWork();
        }
        // The disk of saved games is sometimes a cycle late, so that a kill can catch steps that are not synced.
        worked += saves.hasTask() && random().perMille(300) ? 1 : saves.doWork();
        return worked + (spool == null ? 0 : spool.doWork()) + host.agent().doWork();
    }

    @Override
    boolean prepareStop()
    {
        host.agent().saveGames();
        return host.agent().areGamesSaved();
    }

    @Override
    void closeAgents()
    {
        host.agent().onClose();
        host.workers().forEach(WorkerAgent::onClose);
        saves.onClose();
        if (spool != null)
        {
            spool.onClose();
            spool = null;
        }
    }

    @Override
    void onKilled()
    {
        packets.close();
        if (random().perMille(500))
        {
            savesDisk.losePower(random());
        }
        if (spool != null)
        {
            killedCycles.add(cycles);
            spool = null;
            if (random().perMille(500))
            {
                disk.losePower(random());
            }
        }
    }

    /** Returns the carrier of the calls of engine servers in the present process. */
    public EngineLink engines()
    {
        return host.agent().engines;
    }

    /** Returns the agent of the spool; null if no game uses the store, and while the process is stopped. */
    public StoreAgent spool()
    {
        return spool;
    }

    /** True if the process runs, and no write waits in it. */
    public boolean isSpoolEmpty()
    {
        return spool != null && channel.isSettled() && counters.value("spool_writes") == 0;
    }

    /** Returns the number of duty cycles of all processes so far. */
    public long cycles()
    {
        return cycles;
    }

    /** True if the process was killed after a duty cycle, and so before the next one has synced its writes. */
    public boolean wasKilledBeforeSync(final long cycle)
    {
        return killedCycles.contains(cycle);
    }

    /** Number of instances that run here or wait for their last acknowledgements. */
    public long instances()
    {
        return counters.value("instances");
    }

    /** Number of instances here that ask for a standby and have none ready. */
    public long instancesAlone()
    {
        return counters.value("instances_alone");
    }

    /** Returns the shortest time for which a real thread of a worker would now sleep. */
    public long workerSleepNs()
    {
        return host.workers().stream().mapToLong(WorkerAgent::timerNs).min().orElseThrow();
    }

    /** Marks a game type that has no snapshots, and so would not start if it were durable. */
    public interface WithoutSnapshots
    {
    }

    /** Makes later instances durable, except those without snapshots and those whose writes no copy can repeat. */
    public void makeDurable()
    {
        types.stream().filter((type) -> !type.usesStore() || type.wantsStandby())
            .filter((type) -> !(type instanceof WithoutSnapshots)).forEach((type) -> durableTypes.add(type.name()));
    }

    /** Sets the source of the versions that the master may list. The name of each is also its checksum. */
    public void loadVersions(final LongFunction<LoadedVersion> byName)
    {
        versions = byName;
    }

    /** Lets the disk of saved games fail, or work again. */
    public void setSavesFailing(final boolean isFailing)
    {
        savesDisk.isFailing = isFailing;
    }

    /** Returns a counter of the present process. */
    public long counter(final String name)
    {
        return counters.value(name);
    }

    /** Number of players with a seat here. */
    public long seatsTaken()
    {
        return counters.value("seats_taken");
    }

    @Override
    protected void onAnswer(final int memberId, final DirectBuffer answer, final int length)
    {
        throw new IllegalStateException("a game node sends no queries");
    }

    @Override
    public void onPacket(final int fromNodeId, final DirectBuffer packet)
    {
        packets.onPacket(fromNodeId, packet);
    }

    /** Takes some time for each version, and fails now and then as if no master had replied. */
    private final class SlowSource implements VersionSource
    {
        @Override
        public CompletableFuture<LoadedVersion> load(final long name)
        {
            final CompletableFuture<LoadedVersion> result = new CompletableFuture<>();
            final Runnable end = !random().perMille(50) ? () -> result.complete(versions.apply(name)) :
                () -> result.completeExceptionally(ErrorCode.VERSION_NOT_STORED.exception("no master replies"));
            schedule().schedule(TimeUnit.MILLISECONDS.toNanos(random().below(LOAD_MS_MAX)), end);
            return result;
        }

        @Override
        public CompletableFuture<LoadedVersion> publish(final LoadedVersion version)
        {
            throw new IllegalStateException("a simulated node has no jar");
        }
    }

    /** An exception of a game ends its instance, but a violation of its ledger ends the simulation. */
    private static final class GameFailureReports implements HostListener
    {
        @Override
        public void onError(final Throwable failure)
        {
            if (failure.getCause() instanceof InvariantViolation broken)
            {
                throw broken;
            }
        }

        @Override
        public void onWorkerStuck(final int worker, final long instanceId)
        {
            throw new IllegalStateException("a worker that runs in every cycle is reported as stuck");
        }

        @Override
        public void onWorkerReturned(final int worker)
        {
        }

        @Override
        public void onInstancesAbandoned(final int worker, final int instances)
        {
            throw new IllegalStateException("a worker has too many pending events");
        }
    }
}
