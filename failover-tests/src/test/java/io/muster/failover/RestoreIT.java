package io.muster.failover;

import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.PlayerState;
import io.muster.client.SessionNode;
import io.muster.console.Muster;
import io.muster.failover.monitoring.MonitoringFiles;
import io.muster.failover.node.TestPlayer;
import io.muster.node.Await;
import io.muster.node.disk.FileTrees;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The masters are restored from a backup while session nodes, game nodes and a player of the earlier cluster still run.
 */
@Tag("masters")
class RestoreIT
{
    private static final int WAIT_S = 120;
    private static final long IDS_SKIPPED = 1_000_000;

    @TempDir
    private Path folder;
    private final ClusterPlan plan = ClusterPlan.temporary();
    private final StringWriter text = new StringWriter();

    @Test
    void shouldContinueFromABackupWithAnotherHistory() throws IOException
    {
        try (LocalCluster cluster = new LocalCluster(plan, true))
        {
            cluster.start();
            final ClientSettings settings = new ClientSettings();
            settings.sessionNodes = cluster.playerEndpoints().stream().map(SessionNode::of).toList();
            try (Client client = new Client(settings))
            {
                final TestPlayer ada = new TestPlayer(client, "ada");
                await(client, ada::isWelcome);
                final String key = client.identity(ada.player()).key();
                final long historyId = historyOf(cluster);

                backUpAndRestore(cluster);
                // Within the grace time, the new login of Ada's client gets her user of the backup.
                await(client, () -> ada.player().state() == PlayerState.ATTACHED &&
                    !key.equals(client.identity(ada.player()).key()));
                assertNotEquals(historyId, historyOf(cluster));
                cluster.nodes().forEach(cluster::awaitHealthy);
                final TestPlayer bob = new TestPlayer(client, "bob");
                ada.player().rooms().create("lobby");
                await(client, () -> ada.isSeated() && bob.isWelcome());
                assertTrue(ada.player().instanceId() > IDS_SKIPPED && bob.player().userId() > IDS_SKIPPED);
            }
            shouldRefuseAMasterOfTheEarlierHistory(cluster);
        }
    }

    private void backUpAndRestore(final LocalCluster cluster) throws IOException
    {
        final String config = cluster.nodes(ProcessKind.MASTER).get(0).spec().config().toString();
        final String backups = folder.resolve("backups").toString();
        assertEquals(0, muster("snapshot", "--config", config), text::toString);
        assertEquals(0, muster("backup", "run", "--config", config, "--to", backups), text::toString);
        final Path backup = backups((name) -> !name.endsWith(".partial")).get(0);
        assertEquals(0, muster("backup", "status", "--metrics", "--to", backups), text::toString);
        MonitoringFiles.selectors(true).forEach((selector) ->
            assertTrue(text.toString().contains("\n" + selector.split("\\{")[0] + " "), selector));
        killABackup(config, backups);
        assertEquals(0, muster("backup", "verify", "--to", backups), text::toString);
        assertEquals(List.of(backup), backups((name) -> !name.endsWith(".partial")));
        assertEquals(4, restore(cluster, backup), text::toString);
        assertTrue(text.toString().contains("M0320 "), text::toString);

        cluster.nodes(ProcessKind.MASTER).forEach(cluster::stop);
        assertEquals(4, restore(cluster, backup), text::toString);
        assertTrue(text.toString().contains("M0319 "), text::toString);
        assertEquals(0, restore(cluster, backup, "--set-aside"), text::toString);
        cluster.nodes(ProcessKind.MASTER).forEach(cluster::restart);
        cluster.nodes(ProcessKind.MASTER).forEach(cluster::awaitHealthy);
        assertEquals(1, cluster.nodes(ProcessKind.MASTER).stream().flatMap((node) -> cluster.status(node).stream())
            .filter(NodeStatus::isLeader).count());
    }

    private List<Path> backups(final Predicate<String> isListed) throws IOException
    {
        try (Stream<Path> entries = Files.list(folder.resolve("backups")))
        {
            return entries.filter(Files::isDirectory).filter((it) -> isListed.test(it.getFileName().toString()))
                .toList();
        }
    }

    /** Kills the process while it copies. The earlier backup must not change. */
    private void killABackup(final String config, final String backups)
    {
        final MusterProcess run = MusterProcess.start(folder, "backup", "run", "--config", config, "--to", backups);
        Await.until(WAIT_S, run::text, this::hasPartial);
        run.process().descendants().forEach(ProcessHandle::destroyForcibly);
        run.process().destroyForcibly();
        run.awaitEnd(WAIT_S);
    }

    private boolean hasPartial()
    {
        try
        {
            return !backups((name) -> name.endsWith(".partial")).isEmpty();
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    private int restore(final LocalCluster cluster, final Path backup, final String... more)
    {
        final String members = cluster.nodes(ProcessKind.MASTER).stream().map(LocalNode::spec)
            .map((spec) -> spec.number() + "=" + spec.host() + ":" + spec.firstPort()).collect(Collectors.joining(","));
        return muster(Stream.concat(
            Stream.of("restore", backup.toString(), "--into", plan.data().toString(), "--members", members),
            Stream.of(more)).toArray(String[]::new));
    }

    private int muster(final String... arguments)
    {
        text.getBuffer().setLength(0);
        return Muster.run(new PrintWriter(text, true), new PrintWriter(text, true), arguments);
    }

    private static long historyOf(final LocalCluster cluster)
    {
        return cluster.status(cluster.awaitLeader()).orElseThrow().number("history_id");
    }

    private static void await(final Client client, final BooleanSupplier condition)
    {
        Await.until(WAIT_S, () -> "the player", () ->
        {
            client.poll(System.nanoTime());
            return condition.getAsBoolean();
        });
    }

    /** An operator forgot one machine: its master starts with the files from before the restore. */
    private void shouldRefuseAMasterOfTheEarlierHistory(final LocalCluster cluster) throws IOException
    {
        final LocalNode master = cluster.nodes(ProcessKind.MASTER).stream()
            .filter((node) -> !node.equals(cluster.awaitLeader())).findFirst().orElseThrow();
        cluster.stop(master);
        final Path dir = plan.data().resolve(master.name());
        FileTrees.delete(dir);
        try (Stream<Path> entries = Files.list(plan.data()))
        {
            Files.move(entries.filter((it) -> it.getFileName().toString().startsWith(master.name() + ".before-"))
                .findFirst().orElseThrow(), dir);
        }
        cluster.restart(master);
        Await.until(WAIT_S, () -> master + " to stop", () -> !master.isAlive());
        final String log = Files.readString(master.spec().log());
        assertTrue(log.contains("muster: M0352 "), log);
    }
}
