package io.muster.failover.operate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Output;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.Refusal;
import io.muster.client.SessionNode;
import io.muster.client.UserDescription;
import io.muster.codecs.RefusalCode;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A server that is so busy that its workers read and write the sockets of the players. */
@Tag("nodes")
@Tag("server")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class LentSocketsIT
{
    private static final int PLAYERS = 48;
    /** Each player sends an input at this interval, unless many of its inputs have no echo yet. */
    private static final long INPUT_NS = TimeUnit.MILLISECONDS.toNanos(25);
    private static final int UNANSWERED_MAX = 16;
    /** The game blocks for longer than the three intervals after which either end gives up a silent connection. */
    private static final String SETTINGS =
        " --set session.heartbeat=2s --set game.stepMax=1m --set session.datagrams=true";
    private static final String GAME = """
        package games;

        import io.muster.game.*;
        import org.agrona.DirectBuffer;

        public final class Echo implements GameType
        {
            public String name() { return "echo"; }
            public int seatsMax() { return 1; }
            public int ticksPerSecond() { return 30; }

            public Game newGame()
            {
                return new Game()
                {
                    private Stage stage;

                    public void init(Stage stage) { this.stage = stage; }

                    public void input(int seat, DirectBuffer payload, int offset, int length)
                    {
                        if (payload.getLong(offset) < 0) block();
                        stage.send(seat, payload, offset, length);
                    }
                };
            }

            private static void block()
            {
                try { Thread.sleep(8_000); } catch (InterruptedException ex) { throw new IllegalStateException(ex); }
            }
        }
        """;

    private final List<BusyPlayer> players = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();
    private Operator operator;
    private Client client;
    private boolean isPlaying = true;

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void shouldPlayAnswerAndCaptureInOrderWhileSocketsAreLent(final boolean hasDatagrams, @TempDir final Path folder)
        throws IOException
    {
        StudioProject.in(folder).write("src/main/java/games/Echo.java", GAME)
            .write("src/main/resources/META-INF/services/io.muster.game.GameType", "games.Echo\n");
        try (PortBlock ports = PortBlock.claim(); OperatedServer server = new OperatedServer(folder))
        {
            operator = server.operator;
            server.start("--first-port " + ports.port(0) + SETTINGS + " counter").awaitReady();
            final ClientSettings settings = new ClientSettings();
            settings.sessionNodes = List.of(SessionNode.of("127.0.0.1:" + ports.port(33)));
            settings.datagrams = hasDatagrams;
            try (Client opened = new Client(settings))
            {
                client = opened;
                play(hasDatagrams ? PLAYERS : 0);
            }
            server.down();
        }

        expectEachConversationInOrder();
        operator.run("replay instance data/game-1 --instance " + players.getFirst().instanceId);
    }

    private void play(final int udpPlayers)
    {
        IntStream.range(0, PLAYERS).forEach((i) -> players.add(new BusyPlayer("player-" + i)));
        await(() -> players.stream().allMatch((it) -> it.echoes > 0));
        await(() -> count("udp_players") == udpPlayers);
        awaitLentInputs();

        players.forEach((it) -> it.player.describe());
        await(() -> players.stream().allMatch((it) -> it.isDescribed));
        awaitLentInputs();

        final long blocking = players.getFirst().blockTheWorker();
        await(() -> players.getFirst().echoes >= blocking);
        await(() -> count("udp_players") == udpPlayers);
        awaitLentInputs();

        isPlaying = false;
        await(() -> players.stream().allMatch((it) -> it.echoes == it.inputs));
        await(() -> count("sockets_lent") == 0);
        assertEquals(0, count("capture_dropped_total"));
    }

    private void awaitLentInputs()
    {
        final long before = count("lent_inputs_total");
        await(() -> count("lent_inputs_total") > before + 50 * PLAYERS);
    }

    /** Asks on another thread, since the players must stay busy. */
    private long count(final String counter)
    {
        final CompletableFuture<Long> count = CompletableFuture.supplyAsync(() ->
        {
            final LocalCluster cluster = operator.cluster();
            return cluster.status(cluster.node(ProcessKind.SESSION, 1)).orElseThrow().number(counter);
        }, CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS));
        await(count::isDone);
        return count.join();
    }

    /** A player or a game may repeat a frame, so only the first frame with each number counts. */
    private void expectEachConversationInOrder() throws IOException
    {
        final ObjectMapper json = new ObjectMapper();
        for (final BusyPlayer player : List.of(players.getFirst(), players.get(PLAYERS / 2), players.getLast()))
        {
            long inputs = 0;
            long outputs = 0;
            for (final String line : operator.run("log dump data/session-1 --json --user " + player.name).split("\n"))
            {
                final JsonNode message = json.readTree(line).path("message");
                final String type = message.path("type").asText();
                inputs = type.equals("Input") ? follow(inputs, message.path("inputSeq").asLong(), line) : inputs;
                outputs = type.equals("Output") ? follow(outputs, message.path("outputSeq").asLong(), line) : outputs;
                assertTrue(outputs <= inputs, () -> "an echo before its input: " + line);
            }
            assertEquals(List.of(player.inputs, player.echoes), List.of(inputs, outputs), player.name);
        }
    }

    private static long follow(final long highest, final long number, final String line)
    {
        assertTrue(number <= highest + 1, () -> "a gap after " + highest + ": " + line);
        return Math.max(highest, number);
    }

    private void await(final BooleanSupplier condition)
    {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(Operator.COMMAND_S);
        final IdleStrategy idle = new SleepingMillisIdleStrategy(1);
        while (!condition.getAsBoolean())
        {
            final long nowNs = System.nanoTime();
            assertTrue(nowNs - endNs < 0, "the test hangs");
            players.forEach((it) -> it.inputIfDue(nowNs));
            idle.idle(client.poll(nowNs));
            assertEquals(List.of(), faults);
        }
    }

    private final class BusyPlayer implements PlayerListener
    {
        private final UnsafeBuffer payload = new UnsafeBuffer(new byte[Long.BYTES]);
        private final Player player = client.player(this);
        private final String name;
        private long instanceId;
        private long inputNs = System.nanoTime();
        private long inputs;
        private long echoes;
        private boolean isDescribed;

        BusyPlayer(final String name)
        {
            this.name = name;
            player.login(name);
        }

        void inputIfDue(final long nowNs)
        {
            if (isPlaying && instanceId != 0 && nowNs - inputNs >= INPUT_NS && inputs - echoes < UNANSWERED_MAX)
            {
                inputNs = nowNs;
                send(inputs + 1);
            }
        }

        /** Returns the number of the input that blocks. */
        long blockTheWorker()
        {
            send(-(inputs + 1));
            return inputs;
        }

        private void send(final long value)
        {
            payload.putLong(0, value);
            assertEquals(++inputs, player.input(payload, 0, Long.BYTES));
        }

        @Override
        public void onWelcome(final Player ignored, final boolean resumed)
        {
            player.rooms().create("echo");
        }

        @Override
        public void onAttached(final Player ignored)
        {
            instanceId = player.instanceId();
        }

        @Override
        public void onOutput(final Player ignored, final Output output)
        {
            if (Math.abs(output.payload().getLong(0)) != ++echoes)
            {
                faults.add(name + ": echo " + echoes + " is " + output.payload().getLong(0));
            }
        }

        @Override
        public void onDescribed(final Player ignored, final long queryId, final UserDescription user)
        {
            isDescribed = true;
        }

        @Override
        public void onDisconnected(final Player ignored, final RefusalCode code, final String sentence)
        {
            faults.add(name + " is disconnected: " + code + " " + sentence);
        }

        @Override
        public void onRequestRefused(final Player ignored, final long requestSeq, final Refusal cause)
        {
            faults.add(name + " is refused: " + cause);
        }
    }
}
