package io.muster.benchmarks.connections;

import io.muster.benchmarks.LoadDriver;
import io.muster.benchmarks.OpenResources;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.BackoffIdleStrategy;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Opens connections, and measures the memory and the latency of their session node, idle and while players join. */
final class ConnectionsBenchmark
{
    /** Long, because a busy machine may need minutes to start the cluster. Failed processes are noticed at once. */
    private static final long STANDSTILL_MAX_NS = TimeUnit.MINUTES.toNanos(5);
    private static final long CHECK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int WARM_UP_SECONDS_MAX = 30;
    /** With more connections the interval is longer, so that heartbeats do not take a whole processor. */
    private static final int HEARTBEATS_PER_SECOND = 10_000;
    private static final int HEARTBEAT_SECONDS_MIN = 2;

    private final LoadDriver driver = new LoadDriver(new BackoffIdleStrategy(
        10, 5, TimeUnit.MICROSECONDS.toNanos(1), TimeUnit.MICROSECONDS.toNanos(500)), WARM_UP_SECONDS_MAX);
    private final ConnectionsOptions options;
    private final ConnectionsResult result;
    private ConnectionsCluster cluster;

    ConnectionsBenchmark(final ConnectionsOptions options)
    {
        this.options = options;
        result = new ConnectionsResult(options);
    }

    /**
     * Runs the measurement, and closes all resources.
     *
     * @throws CodedException NODE_FAILED, LOAD_ENDED.
     */
    ConnectionsResult run(final OpenResources resources)
    {
        driver.begin("connections");
        result.heartbeatSeconds = Math.max(HEARTBEAT_SECONDS_MIN, options.connections() / HEARTBEATS_PER_SECOND);
        cluster = new ConnectionsCluster(resources,
            options.connections() + JoiningPlayers.PLAYERS_MAX + JoiningPlayers.HOSTS, result.heartbeatSeconds,
            options.nodeSettings());
        final int port = cluster.session().tcpPort();
        final PlayerLoad players = resources.add(
            new PlayerLoad(new IdlePlayers(port, result.heartbeatSeconds), new JoiningPlayers(port)));
        awaitProgress(players, players.joining()::areHosted, () -> 0);

        players.joining().setRate(options.joinsPerSecond());
        driver.warmUp(players);
        players.joining().setRate(0);
        awaitProgress(players, players.joining()::areLoggedOut, players.joining()::joins);
        // After the warm-up, because objects of the start are alive until then.
        result.nodeBefore = cluster.session().measure();

        openConnections(players);
        driver.begin("heartbeats");
        players.idle().heartbeatNs().reset();
        driver.run(players, options.seconds());
        result.heartbeatNs = players.idle().heartbeatNs();
        measureJoins(players.joining(), players);
        driver.end();
        resources.close();
        return result;
    }

    private void openConnections(final PlayerLoad players)
    {
        result.kernelBytes = -KernelMemory.usedBytes();
        final IdlePlayers idle = players.idle();
        idle.open(options.connections());
        awaitProgress(players, () ->
        {
            driver.show("opening connections", idle.loggedIn(), options.connections());
            return idle.loggedIn() == options.connections();
        }, idle::loggedIn);
        driver.run(players, 1); // The buffers of the logins are released.
        result.kernelBytes += KernelMemory.usedBytes();
        result.nodeAfter = cluster.session().measure();
    }

    private void measureJoins(final JoiningPlayers joining, final PlayerLoad players)
    {
        driver.begin("joins");
        joining.setRate(options.joinsPerSecond());
        driver.run(players, 1);
        joining.joinNs().reset();
        final long failuresBefore = joining.failures();
        result.joinsPerSecond = driver.measure(players, options.seconds());
        result.failures = joining.failures() - failuresBefore;
        result.joinNs = joining.joinNs();
        result.nodeAtEnd = cluster.session().measure();
    }

    /** Waits until a condition holds. The time limit starts again with each change of the progress. */
    private void awaitProgress(final PlayerLoad players, final BooleanSupplier condition, final LongSupplier progress)
    {
        final MutableLong last = new MutableLong(progress.getAsLong());
        final MutableLong changedNs = new MutableLong(System.nanoTime());
        final MutableLong checkedNs = new MutableLong(System.nanoTime());
        driver.runWhile(players, () ->
        {
            final long nowNs = System.nanoTime();
            if (progress.getAsLong() != last.get())
            {
                last.set(progress.getAsLong());
                changedNs.set(nowNs);
            }
            if (nowNs - checkedNs.get() > CHECK_INTERVAL_NS)
            {
                checkedNs.set(nowNs);
                cluster.requireAlive();
            }
            if (nowNs - changedNs.get() > STANDSTILL_MAX_NS)
            {
                throw ErrorCode.LOAD_ENDED.exception("the players made no progress for five minutes");
            }
            return !condition.getAsBoolean();
        });
    }
}
