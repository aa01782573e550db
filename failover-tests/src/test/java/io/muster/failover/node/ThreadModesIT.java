package io.muster.failover.node;

import io.muster.bots.PlayerSimulation;
import io.muster.bots.PlayerSimulationResult;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.client.SessionNode;
import io.muster.game.host.GameNode;
import io.muster.master.MasterNode;
import io.muster.node.Await;
import io.muster.node.process.Node;
import io.muster.node.settings.Settings;
import io.muster.node.settings.ThreadMode;
import io.muster.operations.local.PortBlock;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A master without followers, a session node and a game node in this process, with few threads and with many. */
@Tag("nodes")
class ThreadModesIT
{
    private static final int PLAYERS = 4;
    private static final long PLAY_NS = TimeUnit.SECONDS.toNanos(2);
    /** A process that does not close within ten seconds is halted. */
    private static final long CLOSE_MAX_S = 9;
    private static final int REST_MAX_S = 60;
    /** Of the three media drivers together. The two nodes alone wake this often if they poll every 50 ms. */
    private static final int WAKE_UPS_PER_S_MAX = 40;
    private static final Pattern TCP_PORT = Pattern.compile("tcpPort=(\\d+)");

    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final List<Node> nodes = new ArrayList<>();

    @TempDir
    private Path dir;

    private String start(final Function<Settings, Node> nodeOf, final Map<String, String> settings)
    {
        final Node node = nodeOf.apply(Settings.of(null, settings));
        nodes.add(0, node);
        return node.start(failures::add);
    }

    @ParameterizedTest
    @EnumSource(ThreadMode.class)
    void shouldPlayAndStop(final ThreadMode mode) throws Exception
    {
        try (PortBlock ports = PortBlock.claim())
        {
            final Path keys = Files.writeString(dir.resolve("keys"), "00".repeat(32) + "\n");
            Files.setPosixFilePermissions(keys, PosixFilePermissions.fromString("rw-------"));
            final Map<String, String> common = Map.of(
                "node.threads", mode.word(),
                "master.members", "0=127.0.0.1:" + ports.port(0));
            final PlayerSimulationResult result;
            try
            {
                start(MasterNode::new, with(common, "master.dir", dir.toString(), "master.witness", "false",
                    "master.usersMax", "1000", "master.lease", "600s"));
                start(GameNode::new, with(common, "node.id", "2"));
                final Matcher tcpPort = TCP_PORT.matcher(start(io.muster.session.SessionNode::new, with(common,
                    "node.id", "1", "session.keyFile", keys.toString(), "session.tcpPort", "0",
                    "session.webSocketPort", "0")));
                assertTrue(tcpPort.find());
                if (mode == ThreadMode.COMPACT)
                {
                    Await.until(REST_MAX_S, () -> "the nodes rest", ThreadModesIT::areResting);
                }
                result = play("127.0.0.1:" + tcpPort.group(1));
            }
            finally
            {
                CompletableFuture.runAsync(() -> CloseHelper.closeAll(nodes)).get(CLOSE_MAX_S, TimeUnit.SECONDS);
            }
            assertTrue(result.passed(), result::toString);
            assertEquals(List.of(), failures);
        }
    }

    /** Unlike the processor time, the number of wake-ups does not rise with the load of the machine. */
    private static boolean areResting()
    {
        final long before = wakeUps();
        Await.delay(TimeUnit.SECONDS.toMillis(2));
        final long count = wakeUps() - before;
        return count > 0 && count < 2 * WAKE_UPS_PER_S_MAX;
    }

    private static long wakeUps()
    {
        long count = 0;
        for (final File thread : new File("/proc/self/task").listFiles())
        {
            try
            {
                final String status = Files.readString(thread.toPath().resolve("status"));
                count += !status.startsWith("Name:\tduty-cycle") ? 0 :
                    Long.parseLong(status.replaceFirst("(?s).*\nvoluntary_ctxt_switches:\\s*(\\d+).*", "$1"));
            }
            catch (final IOException ignored)
            {
                // Another thread has ended meanwhile.
            }
        }
        return count;
    }

    private static Map<String, String> with(final Map<String, String> common, final String... namesAndValues)
    {
        final Map<String, String> all = new HashMap<>(common);
        for (int i = 0; i < namesAndValues.length; i += 2)
        {
            all.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return all;
    }

    private static PlayerSimulationResult play(final String endpoint)
    {
        final PlayerSimulationSettings settings = new PlayerSimulationSettings();
        settings.sessionNodes = List.of(SessionNode.of(endpoint));
        settings.players = PLAYERS;
        settings.gamesMin = 0;
        settings.finishMaxNs = PLAY_NS;
        try (PlayerSimulation players = new PlayerSimulation(settings))
        {
            Await.until("the reply to an input", () -> players.progress(System.nanoTime()).inputP99Us() > 0,
                () -> players.poll(System.nanoTime()));
            final long startNs = System.nanoTime();
            Await.until("the end of play", players::isDone, () ->
            {
                if (System.nanoTime() - startNs >= PLAY_NS)
                {
                    players.stopPlaying();
                }
                players.poll(System.nanoTime());
            });

            final PlayerSimulationResult result = players.result();
            assertTrue(result.inputsSent() > 0, result::toString);
            return result;
        }
    }
}
