package io.muster.failover.replay;

import io.muster.bots.PlayerSimulationSettings;
import io.muster.client.SessionNode;
import io.muster.console.load.PlayerSimulationThread;
import io.muster.master.recording.RecordingLayout;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;
import org.agrona.IoUtil;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The files of a cluster that has run with players, snapshots and a killed leader. At the end one follower was killed,
 * and the other two masters were stopped in order. It also has the captures of the session and game nodes, and digests
 * that leaders showed while they ran.
 */
final class RecordedCluster
{
    private static final int PLAYERS = 24;
    private static final int GAMES = 4;
    private static final int ROUNDS_MAX = 4;

    private static RecordedCluster shared;

    private final TreeMap<Long, String> digests = new TreeMap<>();
    private final List<String> names = new ArrayList<>();
    private final Path folder;

    private RecordedCluster(final Path folder)
    {
        this.folder = folder;
    }

    /** Returns the recorded cluster that all tests of this JVM share. Its files are deleted at the end. */
    static synchronized RecordedCluster shared()
    {
        if (shared == null)
        {
            try
            {
                final Path folder = Files.createTempDirectory("muster-recorded-");
                Runtime.getRuntime().addShutdownHook(new Thread(() -> IoUtil.delete(folder.toFile(), true)));
                shared = record(folder);
            }
            catch (final IOException ex)
            {
                throw new UncheckedIOException(ex);
            }
        }
        return shared;
    }

    /** Runs the cluster, and copies its directories: {@code master-0}, {@code session-1} and so on. */
    private static RecordedCluster record(final Path folder)
    {
        final RecordedCluster recorded = new RecordedCluster(folder);
        final ClusterPlan plan =
            ClusterPlan.temporary().with(ProcessKind.MASTER, "master.snapshotInterval", "3s").capturing();
        try (LocalCluster cluster = new LocalCluster(plan, true))
        {
            cluster.start();
            recorded.play(cluster);
            playOnUnusedNodes(cluster);
            recorded.endPlay(cluster, plan);
            recorded.end(cluster);
            cluster.nodes(ProcessKind.MASTER).forEach((master) ->
                copy(plan.data().resolve(master.name()), folder.resolve(master.name())));
        }
        return recorded;
    }

    private void play(final LocalCluster cluster)
    {
        try (PlayerSimulationThread crowd = players(cluster, 1))
        {
            crowd.start();
            awaitGames(crowd, GAMES);
            final LocalNode old = cluster.awaitLeader();
            crowd.recordKill();
            cluster.kill(old);
            cluster.awaitLeaderOtherThan(old);
            cluster.restart(old);
            cluster.awaitHealthy(old);
            final long after = crowd.live().gamesFinished() + GAMES;
            Await.until(60, () -> "games after the kill: " + crowd.live(), () ->
            {
                note(cluster);
                return crowd.live().gamesFinished() >= after && digests.size() >= 3;
            });
        }
    }

    /**
     * Adds players until every capture has games. Players choose their session node at random, and do not return to
     * one that was too slow for their login.
     */
    private static void playOnUnusedNodes(final LocalCluster cluster)
    {
        for (int round = 2; !unusedNodes(cluster).isEmpty(); round++)
        {
            assertTrue(round <= ROUNDS_MAX, () -> "no games on " + unusedNodes(cluster));
            try (PlayerSimulationThread crowd = players(cluster, round))
            {
                crowd.start();
                awaitGames(crowd, GAMES);
            }
        }
    }

    private static List<LocalNode> unusedNodes(final LocalCluster cluster)
    {
        return Stream.concat(
            withZero(cluster, ProcessKind.SESSION, "logins_total", "inputs_total", "outputs_total"),
            withZero(cluster, ProcessKind.GAME, "inputs_applied_total")).toList();
    }

    private static Stream<LocalNode> withZero(
        final LocalCluster cluster, final ProcessKind kind, final String... counters)
    {
        return cluster.nodes(kind).stream().filter((node) -> cluster.status(node)
            .filter((status) -> Stream.of(counters).allMatch((counter) -> status.number(counter) > 0)).isEmpty());
    }

    /** Players of different seeds have different names. */
    private static PlayerSimulationThread players(final LocalCluster cluster, final long seed)
    {
        final PlayerSimulationSettings settings = new PlayerSimulationSettings();
        settings.sessionNodes = cluster.playerEndpoints().stream().map(SessionNode::of).toList();
        settings.players = PLAYERS;
        settings.finishMaxNs = TimeUnit.SECONDS.toNanos(30);
        settings.seed = seed;
        return new PlayerSimulationThread(settings);
    }

    /**
     * Stops two nodes, kills a game node while it captures, and copies the files of a session node that still writes.
     */
    private void endPlay(final LocalCluster cluster, final ClusterPlan plan)
    {
        cluster.stop(cluster.node(ProcessKind.SESSION, 1));
        cluster.stop(cluster.node(ProcessKind.GAME, 1));
        cluster.kill(cluster.node(ProcessKind.GAME, 2));
        List.of(session(1), session(2), game(1), game(2))
            .forEach((captured) -> copy(plan.data().resolve(captured.getFileName()), captured));
    }

    /** Kills a follower while it records, once its log has all known digests, and stops the other masters. */
    private void end(final LocalCluster cluster)
    {
        final List<LocalNode> masters = new ArrayList<>(cluster.nodes(ProcessKind.MASTER));
        final LocalNode leader = cluster.awaitLeader();
        final LocalNode standby = masters.stream().filter((it) -> !it.equals(leader)).findFirst().orElseThrow();
        Await.until(20, () -> standby + " at " + digests.lastKey(), () -> cluster.status(standby)
            .filter((it) -> it.number(NodeStatus.POSITION) >= digests.lastKey()).isPresent());
        cluster.kill(standby);
        masters.remove(standby);
        masters.forEach(cluster::stop);
        masters.add(standby);
        masters.forEach((it) -> names.add(it.name()));
    }

    private static void awaitGames(final PlayerSimulationThread crowd, final long games)
    {
        Await.until(60, () -> games + " games: " + crowd.live(), () -> crowd.live().gamesFinished() >= games);
    }

    /** Records a digest with its position, if two reads in a row are equal: one may have seen half of an update. */
    private void note(final LocalCluster cluster)
    {
        final NodeStatus first = cluster.leader().flatMap(cluster::status).orElse(null);
        final NodeStatus second = cluster.leader().flatMap(cluster::status).orElse(null);
        if (first != null && second != null && first.text("digestHex").equals(second.text("digestHex")) &&
            first.number("digest_position") == second.number("digest_position") && first.number("digest_position") > 0)
        {
            digests.put(first.number("digest_position"), first.text("digestHex"));
        }
    }

    static void copy(final Path from, final Path folder)
    {
        try (Stream<Path> files = Files.walk(from))
        {
            for (final Path file : files.toList())
            {
                final Path to = folder.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file))
                {
                    Files.createDirectories(to);
                }
                else
                {
                    Files.copy(file, to);
                }
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns the first segment of a log. An empty recording precedes the log if the first term had no entry. */
    static Path logOf(final Path master)
    {
        final File archive = master.resolve("archive").toFile();
        return RecordingLayout.lastLog(archive).fileOf(archive, 0).toPath();
    }

    /** Hashes of all files. */
    Map<String, String> hashes() throws IOException
    {
        final Map<String, String> hashes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder))
        {
            for (final Path file : files.filter(Files::isRegularFile).toList())
            {
                final CRC32C checksum = new CRC32C();
                checksum.update(Files.readAllBytes(file));
                hashes.put(folder.relativize(file).toString(), Long.toHexString(checksum.getValue()));
            }
        }
        return hashes;
    }

    /** Directory of a replica: 0 and 1 were stopped, 2 was killed. */
    Path master(final int number)
    {
        return folder.resolve(names.get(number));
    }

    /** Capture of a session node: 1 was stopped, 2 was still writing. */
    Path session(final int number)
    {
        return folder.resolve("session-" + number);
    }

    /** Capture of a game node: 1 was stopped, 2 was killed. */
    Path game(final int number)
    {
        return folder.resolve("game-" + number);
    }

    /** Digests of the leaders' states, by position. */
    TreeMap<Long, String> digests()
    {
        return digests;
    }
}
