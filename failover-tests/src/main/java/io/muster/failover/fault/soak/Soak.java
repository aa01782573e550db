package io.muster.failover.fault.soak;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.console.load.run.ConcurrentRecorder;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.game.LoseGameNode;
import io.muster.failover.fault.game.LoseServer;
import io.muster.failover.fault.store.StoreFault;
import io.muster.failover.fault.version.DrillVersion;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationClient;
import io.muster.server.release.Release;
import io.muster.world.sql.LocalPostgres;
import org.agrona.CloseHelper;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Each injection is a round of two or three disturbances at once, under a {@link SoakLoad}. */
public final class Soak implements StoreFault
{
    private static final int FRAMES_SHOWN = 6;
    private static final int OPERATIONS_MAX = 20;
    /** A ticket can wait through two rounds. The end of each round checks that the players are back. */
    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(2);
    /** Errors that no other disturbance excuses, such as a backup whose replay has another digest. */
    private static final Set<ErrorCode> WRONG_DATA = Set.of(ErrorCode.REPLICAS_DIFFER, ErrorCode.LOG_CORRUPT);
    /** Low limits, so that the files reach them early in the run. */
    private static final Map<String, String> CAPTURE = Map.of("capture.max", "8m", "capture.roll", "1m");

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, Integer> injected = new TreeMap<>();
    private final SoakLoad load;
    private final int servers;
    private final long seed;
    private final int seconds;
    private int rounds;
    private int ineffective;
    private List<Release> versions;
    private LocalPostgres database;
    private SoakSchedule schedule;
    private ConcurrentRecorder recorder;
    private ResourceWatch resources;

    /** @param servers processes of {@code serve}; 0 for separate nodes. A single server has SQLite. */
    public Soak(final SoakLoad load, final int servers, final long seed, final int seconds)
    {
        this.load = load;
        this.servers = servers;
        this.seed = seed;
        this.seconds = seconds;
    }

    @Override
    public String name()
    {
        return "soak";
    }

    @Override
    public String description()
    {
        return "two or three faults and operations at once, drawn from the seed " + seed;
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return servers == 1 ? Set.of() : Set.of(FaultRequirement.POSTGRESQL);
    }

    @Override
    public int servers()
    {
        return servers;
    }

    @Override
    public boolean takesDatabaseAway()
    {
        return true;
    }

    @Override
    public boolean mayStopNodes()
    {
        return true;
    }

    @Override
    public boolean awaitsPlayers()
    {
        return true;
    }

    @Override
    public List<String> expectedLogLines()
    {
        return Stream.of(LoseGameNode.killed().expectedLogLines(), LoseServer.killed().expectedLogLines(),
            load.expectedLogLines()).flatMap(List::stream).toList();
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        versions = load.prepare(plan);
        plan.withAllKinds().capturing().with(ProcessKind.SESSION, "session.datagrams", "true")
            .with(ProcessKind.MASTER, "master.snapshotInterval", "1m").with(ProcessKind.MASTER, "master.segment", "8m")
            .with(ProcessKind.GAME, "game.durable", "\"" + (servers == 1 ? String.join(",", load.games()) : "") + "\"");
        Stream.of(ProcessKind.SESSION, ProcessKind.GAME, ProcessKind.MATCH)
            .forEach((kind) -> CAPTURE.forEach((name, value) -> plan.with(kind, name, value)));
        if (servers != 1)
        {
            database = new LocalPostgres();
            final String url = "\"" + database.createDatabase("muster") + "\"";
            Stream.of("store", "accounts").forEach((prefix) -> plan.with(ProcessKind.WORLD, prefix + ".url", url)
                .with(ProcessKind.WORLD, prefix + ".passwordFile", "\"" + database.passwordFile() + "\""));
        }
    }

    @Override
    public void setUp(final FaultyCluster cluster)
    {
        DrillVersion.deploy(versions.get(0), Disturbances.direct(cluster));
        load.setUp(cluster);
    }

    @Override
    public void preparePlayers(final PlayerSimulationSettings players)
    {
        StoreFault.super.preparePlayers(players);
        load.preparePlayers(players);
        players.mayLackWorldNodes = true;
        players.gapsSpanReconnects = true;
        players.durationNs = TimeUnit.SECONDS.toNanos(Math.max(1, seconds));
        players.timeoutNs = PATIENCE_NS;
        players.seed = seed;
    }

    @Override
    public void begin(final FaultyCluster cluster, final ConcurrentRecorder recorder)
    {
        this.recorder = recorder;
        load.begin(cluster, seconds);
        schedule = new SoakSchedule(Disturbances.of(servers, database, versions, load.games().get(0)), seed);
        resources = new ResourceWatch(cluster, recorder);
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        rounds++;
        if (servers > 1)
        {
            LoseGameNode.awaitStandbys(cluster, cluster.processes().nodes(ProcessKind.GAME));
        }
        final String evidence = schedule.nextRound().stream()
            .map((entry) -> CompletableFuture.supplyAsync(() -> inject(cluster, entry), threads)).toList().stream()
            .map(CompletableFuture::join).collect(Collectors.joining("; "));
        cluster.awaitAllHealthy();
        awaitReturn(cluster);
        endDrains(cluster);
        return evidence;
    }

    /** An operation may be refused or interrupted by the other disturbances. It must say so with a code. */
    private String inject(final FaultyCluster cluster, final SoakSchedule.Entry entry)
    {
        final String name = entry.disturbance().name();
        Await.delay(entry.delayMs());
        recorder.mark(name);
        try
        {
            final String evidence = entry.disturbance().injection().apply(cluster);
            count(name);
            return name + ": " + evidence;
        }
        catch (final IneffectiveFaultException | CodedException ex)
        {
            if (WRONG_DATA.contains(CodedException.of(ex).error()))
            {
                cluster.addViolation(name + " has found wrong data: " + ex.getMessage());
            }
            count(null);
            return name + " does not count: " + ex.getMessage().lines().findFirst().orElse("");
        }
        catch (final RuntimeException ex)
        {
            cluster.addViolation(name + " has failed without a code: " + ex + " at " +
                Stream.of(ex.getStackTrace()).limit(FRAMES_SHOWN).toList());
            return name + " has failed: " + ex;
        }
    }

    /** @param name null for a disturbance without an effect. */
    private synchronized void count(final String name)
    {
        if (name == null)
        {
            ineffective++;
        }
        else
        {
            injected.merge(name, 1, Integer::sum);
        }
    }

    /** Opens the nodes that an interrupted drain has left closed. Other operations need no operator. */
    private static void endDrains(final FaultyCluster cluster)
    {
        final OperationClient client = new OperationClient(cluster.processes());
        for (final Operation operation : client.find("", OPERATIONS_MAX))
        {
            try
            {
                if (operation.kind().equals("drain") && (operation.isActive() || operation.isDone()))
                {
                    client.cancel(operation.id(), "drill");
                }
            }
            catch (final CodedException ignored)
            {
                // It has ended by itself.
            }
        }
    }

    @Override
    public String end(final FaultyCluster cluster, final ObjectNode json)
    {
        resources.check(json.putObject("resources"), cluster::addViolation);
        final int faults = injected.values().stream().mapToInt(Integer::intValue).sum();
        injected.forEach(json.put("seed", seed).put("servers", servers).put("seconds", seconds)
            .put("rounds", rounds).put("injected", faults).put("withoutEffect", ineffective).putObject("byName")::put);
        return faults + " faults and operations had an effect, in " + rounds + " injections.\n" +
            load.end(cluster, json);
    }

    @Override
    public void release()
    {
        threads.shutdown();
        CloseHelper.closeAll(resources, load, database);
    }
}
