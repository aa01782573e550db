package io.muster.game.engine;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.ServerSupply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SupervisorTest
{
    private final EngineType duel = FakeNode.typeOf("duel", "");
    private final EngineType raid = FakeNode.typeOf("raid", ", 'warm': 0");
    private final FakeNode node = new FakeNode(4);

    @Test
    void shouldReplaceEachAllocatedServerUntilThePortsAreTaken()
    {
        warm(duel);

        for (int i = 0; i < 4; i++)
        {
            assertEquals(new EngineLink.Supply(ServerSupply.READY, 4 - i), node.reportOf(duel));
            assertEquals(RefusalCode.NONE, node.request(duel).refusal());
            node.run(1, node::behave);
        }

        assertEquals(ServerSupply.NONE, node.supplyOf(duel));
        assertEquals(RefusalCode.GAME_NODES_FULL, node.request(duel).refusal());
    }

    @Test
    void shouldStopTheWarmServerOfAnotherGameForAnInstance()
    {
        warm(FakeNode.typeOf("hoard", ", 'warm': 9"), raid);

        final EngineGame game = node.request(raid);
        node.run(1, node::behave);

        assertEquals(RefusalCode.NONE, game.refusal());
        assertEquals(5, node.started.size());
    }

    @Test
    void shouldPauseALoopOfCrashesAndRecoverFromIt()
    {
        node.supervisor.keepWarm(List.of(raid, duel), 0);
        final EngineGame game = node.request(raid);

        node.run(300, (server) -> actOrBehave(server, raid, () -> server.onExit(1, node.nowNs)));

        assertEquals(RefusalCode.INSTANCE_NOT_STARTED, game.allocation.getNow(null));
        assertEquals(List.of(ServerSupply.NONE, ServerSupply.READY), List.of(node.supplyOf(raid), node.supplyOf(duel)));
        assertEquals(List.of(18, 5), List.of(node.started.size(), node.crashes.size()));
        node.run(60, node::behave);
        assertEquals(ServerSupply.STARTING, node.supplyOf(raid));
    }

    @Test
    void shouldReplaceAtOnceTheWarmServersThatAreKilledTogether()
    {
        final EngineType hoard = FakeNode.typeOf("hoard", ", 'warm': 4");
        warm(hoard);

        node.started.forEach((server) -> server.onExit(137, node.nowNs));
        node.run(1, node::behave);

        assertEquals(RefusalCode.NONE, node.request(hoard).refusal());
    }

    @Test
    void shouldFailAServerThatIsLateSilentOrTooLarge()
    {
        warm(duel);
        node.started.get(0).residentBytes = 5L << 30;

        node.run(61, (server) -> {});

        assertEquals(List.of("used 5120 MiB", "did not call Health", "did not call Ready"),
            node.started.stream().limit(3).map((it) -> it.failure.replaceFirst("(;| for| in).*", "")).toList());
    }

    @Test
    void shouldKeepTheMatchOfAnOldVersionAndStopItsWarmServers()
    {
        warm(duel);
        final EngineGame game = node.request(duel);

        node.supervisor.keepWarm(List.of(), node.nowNs);
        node.run(60, node::behave);

        assertEquals(List.of(game), node.supervisor.servers().map((it) -> it.game).toList());
        game.terminate();
        node.run(20, node::behave);
        assertEquals(Map.of(), node.supervisor.pools);
        assertEquals(List.of(), node.crashes);
    }

    @Test
    void shouldGiveAReservedServerNoInstanceUntilItsTimeEnds()
    {
        warm(duel);
        node.started.forEach((server) -> server.reserve(5, node.nowNs));

        final EngineGame game = node.request(duel);
        node.run(4, (server) -> server.ping(node.nowNs));
        assertFalse(game.allocation.isDone());
        node.run(2, (server) -> server.ping(node.nowNs));

        assertEquals(RefusalCode.NONE, game.refusal());
    }

    @Test
    void shouldStartNoFurtherServerForOneThatReservesItselfForEver()
    {
        warm(duel, raid);

        final EngineGame game = node.request(raid);
        node.run(20, (server) -> actOrBehave(server, raid, () -> server.reserve(0, node.nowNs)));
        game.terminate();
        node.run(6, node::behave);

        assertEquals(3, node.started.size());
        assertEquals(List.of(duel, duel), node.supervisor.servers().map((it) -> it.type).toList());
    }

    @Test
    void shouldRefuseADeploymentWhoseServerExits()
    {
        final CompletableFuture<Void> trial = new CompletableFuture<>();
        node.supervisor.poolOf(raid, 0).trial = trial;

        node.run(10, (server) -> server.onExit(139, node.nowNs));

        assertTrue(assertThrows(CompletionException.class, () -> trial.getNow(null)).getMessage()
            .contains("raid was ended by signal 11 before it called Ready"));
        assertEquals(Map.of(), node.supervisor.pools);
    }

    @Test
    void shouldTryAVersionBesideThePortsOfAFullNode()
    {
        IntStream.range(0, 4).forEach((i) -> node.request(duel));
        node.run(1, node::behave);
        final CompletableFuture<Void> trial = new CompletableFuture<>();
        node.supervisor.poolOf(raid, node.nowNs).trial = trial;

        node.run(1, (server) -> server.ping(node.nowNs));
        assertFalse(trial.isDone());
        node.run(1, node::behave);

        assertNull(trial.join());
        assertEquals(4, node.supervisor.servers().count());
        assertEquals(RefusalCode.GAME_NODES_FULL, node.request(raid).refusal());
    }

    @Test
    void shouldTakeASecondReadyThatCrossesTheAllocationAsARepeat()
    {
        warm(duel);
        final EngineGame game = node.request(duel);

        node.started.get(0).ready(node.nowNs);
        assertEquals(game, node.started.get(0).game);
        node.run(3, node::behave);
        node.started.get(0).ready(node.nowNs);

        assertNull(node.started.get(0).game);
    }

    @ParameterizedTest
    @CsvSource({ "5, true", "60, false" })
    void shouldKeepTheInstanceOfAServerThatCallsReadyTwiceWhileItStarts(final int seconds, final boolean isKept)
    {
        warm(duel);
        final EngineGame game = node.request(duel);
        node.run(seconds, node::behave);

        node.started.get(0).ready(node.nowNs);

        assertEquals(isKept ? game : null, node.started.get(0).game);
    }

    /** Servers, instances and deployments act at random. */
    @ParameterizedTest
    @ValueSource(ints = { 1, 2, 3, 4, 5, 6, 7, 8 })
    void shouldShareNoServerOrPortAndAnswerEachInstance(final int seed)
    {
        final Random random = new Random(seed);
        final List<EngineType> types = List.of(duel, raid, FakeNode.typeOf("siege", ", 'warm': 1"));
        final List<EngineGame> games = new ArrayList<>();
        for (int second = 0; second < 600; second++)
        {
            if (second % 40 == 0)
            {
                node.supervisor.keepWarm(types.stream().filter((it) -> random.nextInt(4) > 0).toList(), node.nowNs);
            }
            games.add(node.request(types.get(random.nextInt(types.size()))));
            games.stream().filter((it) -> random.nextInt(20) == 0).forEach(EngineGame::terminate);
            node.run(1, (server) -> actAtRandom(server, random.nextInt(100)));

            assertDistinct(node.supervisor.servers().flatMap((it) -> it.ports.stream()).toList());
            assertDistinct(node.supervisor.servers().map((it) -> it.game).filter(Objects::nonNull).toList());
        }

        node.run(120, node::behave);
        assertTrue(games.stream().allMatch((it) -> it.isOver || it.allocation.isDone()));
        assertTrue(games.stream().filter((it) -> it.refusal() == RefusalCode.NONE).count() > 30);
        games.forEach(EngineGame::terminate);
        node.supervisor.keepWarm(List.of(), node.nowNs);
        node.run(60, node::behave);
        assertEquals(Map.of(), node.supervisor.pools);
    }

    private void actAtRandom(final EngineServer server, final int choice)
    {
        switch (choice)
        {
            case 0 -> server.onExit(1, node.nowNs);
            case 1 -> server.shutDown(node.nowNs);
            case 2 -> server.reserve(2, node.nowNs);
            case 3, 4, 5 -> server.ready(node.nowNs);
            default -> node.behave(server);
        }
    }

    private static void assertDistinct(final List<?> values)
    {
        assertEquals(values.size(), Set.copyOf(values).size(), values::toString);
    }

    private void actOrBehave(final EngineServer server, final EngineType type, final Runnable action)
    {
        (server.type == type ? action : (Runnable)() -> node.behave(server)).run();
    }

    private void warm(final EngineType... types)
    {
        node.supervisor.keepWarm(List.of(types), node.nowNs);
        node.run(1, node::behave);
    }
}
