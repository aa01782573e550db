package io.muster.benchmarks.store;

import io.muster.benchmarks.GameJarWriter;
import io.muster.client.Player;
import io.muster.codecs.world.SlotTable;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.progress.ProgressLine;
import org.HdrHistogram.Histogram;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Measures logins, joins and the memory of one world node, in a cluster whose processes are those of {@code up}. */
final class WorldBenchmark
{
    static final int JOINS_PER_SECOND = 100;

    private static final int LOGINS_PER_REGISTRATION = 200;
    /** A prime above any number of accounts, so its multiples visit all accounts in a scattered order. */
    private static final long STRIDE = 2_654_435_761L;
    private static final long STEP_S_MAX = 60;
    private static final String PEAK_RESIDENT = "VmHWM:";

    private final Histogram plainJoinNs = new Histogram(3);
    private final Histogram loadingJoinNs = new Histogram(3);
    private final BulkAccounts accounts;
    private final int seconds;
    private final ProgressLine progress;

    private int joins;

    /**
     * The figures of a run.
     *
     * @param logins        of different accounts, unless there are more logins than accounts.
     * @param residentBytes the peak since the start of the world node.
     */
    record WorldResult(
        int accounts, long logins, long residentBytes, Histogram plainJoinNs, Histogram loadingJoinNs, long failures,
        String firstFailure)
    {
    }

    WorldBenchmark(final int accounts, final int seconds, final ProgressLine progress)
    {
        this.accounts = new BulkAccounts(accounts);
        this.seconds = seconds;
        this.progress = progress;
    }

    WorldResult run(final Path directory) throws IOException
    {
        progress.begin("starting a cluster");
        final String jar = GameJarWriter.write(
            directory.resolve("join-game.jar"), JoinGame.PlainType.class, JoinGame.LoadingType.class).toString();
        final ClusterPlan plan = ClusterPlan.temporary().storing().games(jar);
        try (LocalCluster cluster = new LocalCluster(plan, true))
        {
            // The first start creates the tables. Only one world node returns, so that it serves all accounts.
            cluster.start();
            cluster.nodes(ProcessKind.WORLD).forEach(cluster::stop);
            accounts.fill(plan.storeFolder(), progress);
            progress.begin("starting a world node");
            final LocalNode world = cluster.node(ProcessKind.WORLD, 1);
            cluster.restart(world);
            Await.until(STEP_S_MAX, () -> world + " has all slots", () -> cluster.status(world)
                .filter((status) -> status.number("slots") == SlotTable.SLOTS).isPresent());

            try (AccountPlayers players = new AccountPlayers(cluster.playerEndpoints()))
            {
                measure(players);
                progress.begin("stopping");
                return new WorldResult(accounts.count(), players.reads(), peakResidentBytes(world), plainJoinNs,
                    loadingJoinNs, players.failures(), players.firstFailure());
            }
        }
    }

    private void measure(final AccountPlayers players)
    {
        final Player plain = players.host(JoinGame.PLAIN);
        final Player loading = players.host(JoinGame.LOADING);
        pollUntil(players, "both games run", () -> plain.instanceId() != 0 && loading.instanceId() != 0);

        logIn(players);
        join(players, "warming up joins", seconds / 3, plain, loading);
        plainJoinNs.reset();
        loadingJoinNs.reset();
        join(players, "measuring joins", seconds, plain, loading);
    }

    private void logIn(final AccountPlayers players)
    {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        for (int login = 0; System.nanoTime() - endNs < 0; login++)
        {
            progress.update(() -> String.format(Locale.ROOT, "logging in and reading, %,d accounts", players.reads()));
            pollUntil(players, "a login ends", players::hasIdlePlayer);
            if (login % LOGINS_PER_REGISTRATION == 0)
            {
                players.register(login);
            }
            else
            {
                players.read((int)(login * STRIDE % accounts.count()));
            }
        }
        pollUntil(players, "all logins end", players::areLoggedOut);
    }

    /** The two games take turns, so both meet the same load. */
    private void join(
        final AccountPlayers players, final String step, final int durationS, final Player plain, final Player loading)
    {
        final long startNs = System.nanoTime();
        final int count = durationS * JOINS_PER_SECOND;
        for (int i = 0; i < count; i++)
        {
            final long dueNs = startNs + TimeUnit.SECONDS.toNanos(i) / JOINS_PER_SECOND;
            progress.update(step, i, count);
            pollUntil(players, "a join ends", () -> System.nanoTime() - dueNs >= 0 && players.hasIdlePlayer());
            final boolean isLoading = i % 2 == 1;
            players.join(joins++ % accounts.withSaves(), (isLoading ? loading : plain).instanceId(),
                isLoading ? loadingJoinNs : plainJoinNs);
        }
        pollUntil(players, "all joins end", players::areLoggedOut);
    }

    private static void pollUntil(final AccountPlayers players, final String what, final BooleanSupplier condition)
    {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(STEP_S_MAX);
        while (!condition.getAsBoolean())
        {
            if (System.nanoTime() - deadlineNs >= 0)
            {
                throw ErrorCode.LOAD_ENDED.exception("waited in vain until " + what);
            }
            players.poll();
        }
    }

    /** Returns 0 on a system without {@code /proc}. */
    private static long peakResidentBytes(final LocalNode node) throws IOException
    {
        if (!node.isAlive())
        {
            throw ErrorCode.LOAD_ENDED.exception(node + " has ended");
        }
        final Path status = Path.of("/proc/" + node.process().orElseThrow().pid() + "/status");
        return !Files.exists(status) ? 0 : Files.readAllLines(status).stream()
            .filter((line) -> line.startsWith(PEAK_RESIDENT))
            .mapToLong((line) -> Long.parseLong(line.replaceAll("\\D", "")) << 10).sum();
    }
}
