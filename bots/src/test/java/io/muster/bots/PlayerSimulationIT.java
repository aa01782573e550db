package io.muster.bots;

import io.muster.client.fake.FakeServers;
import io.muster.client.fake.FakeSessionNode;
import io.muster.client.fake.FakeUser;
import io.muster.client.fake.FrameFault;
import io.muster.client.fake.SimulatedClock;
import io.muster.codecs.BalancesReadEncoder;
import io.muster.codecs.CreateRoomDecoder;
import io.muster.codecs.FindDecoder;
import io.muster.codecs.InputDecoder;
import io.muster.codecs.JoinDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Simulated players with correct fake servers, and with servers that make each error that a verdict must detect. */
@Tag("simulation")
class PlayerSimulationIT
{
    private final FakeServers servers = new FakeServers(2);
    private final SimulatedClock clock = new SimulatedClock();
    private PlayerSimulation simulation;

    @AfterEach
    void close()
    {
        simulation.close();
        servers.close();
    }

    @Test
    void shouldAcceptCorrectServers()
    {
        simulation = simulationOf(40, "connect-four", "arena");
        awaitGames(20);

        final PlayerSimulationResult result = finish();

        assertEquals(PlayerSimulationResult.OK, result.verdict());
        assertTrue(result.inputsSent() > 100, result.toString());
        assertTrue(result.playGapMs() < 5_000, result.toString());
        assertTrue(result.inputP50Us() > 0 && result.inputP50Us() <= result.inputP99Us(), result.toString());
        assertEquals(0, servers.users.size());
    }

    @Test
    void shouldAcceptLostConnectionsAndNodes()
    {
        simulation = simulationOf(20, "connect-four", "arena");
        for (int games = 2; games <= 12; games += 2)
        {
            awaitGames(games);
            final FakeSessionNode node = servers.nodes.get(games / 2 % 2);
            node.next(InputDecoder.TEMPLATE_ID, FrameFault.CUT_AFTER);
            node.next(CreateRoomDecoder.TEMPLATE_ID, FrameFault.CUT_BEFORE);
            servers.expireKey = games % 4 == 0;
            node.cutAll();
        }
        servers.nodes.get(0).close();
        awaitGames(16);

        assertEquals(PlayerSimulationResult.OK, finish().verdict());
    }

    @ParameterizedTest
    @CsvSource({ "arena, true", "tag, false" })
    void shouldReportSurplusCoinsOnlyInAGameWithKnownRules(final String game, final boolean isReported)
    {
        final PlayerSimulationSettings settings = settingsOf(1, game);
        settings.hasAccounts = true;
        simulation = new PlayerSimulation(settings);
        await(() -> servers.users.size() == 1);
        simulation.stopPlaying();
        await(() -> !servers.world.calls.isEmpty());

        servers.world.calls.get(0).reply((buffer, header) ->
        {
            final BalancesReadEncoder reply = new BalancesReadEncoder().wrapAndApplyHeader(buffer, 0, header);
            reply.balancesCount(1).next().amount(5_000).asset("coins");
            return reply.limit();
        });

        assertEquals(isReported, finish().coins().duplicated() > 0);
    }

    /** No event closes the seat, and the fake world node answers no read of a balance. */
    @ParameterizedTest
    @ValueSource(strings = { "user", "connection", "servers" })
    void shouldReportTheCoinsOfAnOpenSeatAsUncheckedAfterTheLossOf(final String lost)
    {
        final PlayerSimulationSettings settings = settingsOf(2, "arena");
        settings.hasAccounts = true;
        servers.arenaTickNs = TimeUnit.MILLISECONDS.toNanos(200);
        simulation = new PlayerSimulation(settings);
        await(() -> inputsGiven() >= 70);
        assertEquals(0, simulation.results().finished());

        switch (lost)
        {
            case "user" ->
            {
                servers.users.clear();
                servers.nodes.forEach(FakeSessionNode::cutAll);
            }
            case "connection" ->
                List.copyOf(servers.users.values()).forEach((user) -> servers.close(user, RefusalCode.LOGGED_OUT));
            default -> servers.nodes.forEach(FakeSessionNode::close);
        }
        final PlayerSimulationResult result = finish();

        expectFault(result, "coins were not checked", (counts) -> counts.coins().unchecked());
        assertEquals(0, result.coins().lost());
    }

    @Test
    void shouldJoinOrCreateWithoutASearch()
    {
        simulation = simulationOf(4, "connect-four");
        awaitGames(2);

        assertEquals(PlayerSimulationResult.OK, finish().verdict());
        assertFalse(servers.lastFrames.containsKey(FindDecoder.TEMPLATE_ID));
        assertFalse(servers.lastFrames.containsKey(JoinDecoder.TEMPLATE_ID));
    }

    @Test
    void shouldDetectALostAcknowledgedCommand()
    {
        simulation = simulationOf(2, "arena");
        await(() -> servers.users.size() == 2 && servers.user().instance != null);
        servers.user().requestSeq--;
        servers.nodes.forEach(FakeSessionNode::cutAll);
        awaitGames(1);

        expectFault(finish(), "1 acknowledged commands were lost", PlayerSimulationResult::commandsAcknowledgedLost);
    }

    @Test
    void shouldDetectALostSeat()
    {
        simulation = simulationOf(2, "arena");
        await(() -> servers.users.size() == 2 && servers.user().instance != null);
        servers.takeSeat(servers.user());
        servers.nodes.forEach(FakeSessionNode::cutAll);
        await(() -> simulation.result().commandsAcknowledgedLost() > 0);

        expectFault(simulation.result(), "acknowledged commands were lost",
            PlayerSimulationResult::commandsAcknowledgedLost);
    }

    @Test
    void shouldDetectAUserDeletedTooEarly()
    {
        simulation = simulationOf(2, "arena");
        await(() -> servers.users.size() == 2 && servers.user().instance != null);
        servers.users.clear();
        servers.nodes.forEach(FakeSessionNode::cutAll);
        awaitGames(1);

        expectFault(finish(), "acknowledged commands were lost", PlayerSimulationResult::commandsAcknowledgedLost);
    }

    @Test
    void shouldDetectADuplicateEvent()
    {
        servers.duplicateEvents = true;
        simulation = simulationOf(2, "arena");
        awaitGames(1);

        expectFault(finish(), "events were duplicated or out of order", PlayerSimulationResult::eventsDuplicated);
    }

    @Test
    void shouldDetectAMissingEvent()
    {
        simulation = simulationOf(2, "arena");
        await(() -> servers.users.size() == 2 && servers.user().instance != null);
        servers.user().eventSeq++;
        awaitGames(1);

        assertTrue(finish().verdict().contains("1 events never arrived"));
    }

    @Test
    void shouldDetectALostInput()
    {
        simulation = simulationOf(2, "arena");
        await(() -> inputsGiven() > 3);
        servers.loseInput = true;
        awaitGames(1);

        expectFault(finish(), "1 acknowledged inputs were lost", PlayerSimulationResult::inputsLost);
    }

    @Test
    void shouldDetectALostMoveOfConnectFour()
    {
        servers.loseInput = true;
        simulation = simulationOf(2, "connect-four");
        await(() -> inputsGiven() > 0 && !servers.loseInput);
        awaitGames(1);

        expectFault(finish(), "acknowledged inputs were lost", PlayerSimulationResult::inputsLost);
    }

    @Test
    void shouldDetectAnInputThatWasAppliedTwice()
    {
        simulation = simulationOf(2, "arena");
        await(() -> inputsGiven() > 3);
        servers.duplicateInput = true;
        awaitGames(1);

        expectFault(finish(), "1 inputs were applied twice", PlayerSimulationResult::inputsDuplicated);
    }

    @Test
    void shouldDetectDifferentResultsInConnectFour()
    {
        servers.showDifferentResults = true;
        simulation = simulationOf(2, "connect-four");
        awaitGames(1);

        expectFault(
            finish(), "the players of 1 games received different results", PlayerSimulationResult::gamesDisputed);
    }

    @Test
    void shouldDetectDifferentResultsInTheArena()
    {
        servers.showDifferentResults = true;
        simulation = simulationOf(4, "arena");
        awaitGames(1);

        assertTrue(finish().verdict().contains("games received different results"));
    }

    @Test
    void shouldDetectAMissingFinalOutput()
    {
        simulation = simulationOf(2, "arena");
        await(() -> inputsGiven() > 0 && servers.user().instance != null);
        servers.end(servers.user().instance, SeatReason.INSTANCE_ENDED);
        awaitGames(1);

        assertTrue(finish().verdict().contains("did not receive the final output of instance"));
    }

    @Test
    void shouldMeasureATimeWithoutOutputsAndRepliesAfterAKill()
    {
        simulation = simulationOf(2, "arena");
        await(() -> inputsGiven() > 0);
        simulation.onProcessKilled(clock.nowNs());
        for (int ms = 0; ms < 400; ms++)
        {
            simulation.poll(clock.cycle());
        }
        awaitGames(1);
        final PlayerSimulationResult result = finish();

        assertTrue(result.playGapMs() >= 350 && result.playGapMs() < 500, result.toString());
    }

    @Test
    void shouldNotBeginWhileThePlayersConnect()
    {
        simulation = simulationOf(1, "arena");

        simulation.poll(clock.cycle());
        assertTrue(simulation.isBeginning());

        await(() -> !simulation.isBeginning());
        assertTrue(simulation.hasFirstReply);
    }

    @Test
    void shouldNotBeVoidIfItStopsRightAfterItsBeginning()
    {
        final PlayerSimulationSettings settings = settingsOf(2, "arena");
        settings.loginsPerSecond = 2;
        settings.finishMaxNs = TimeUnit.SECONDS.toNanos(30);
        simulation = new PlayerSimulation(settings);
        simulation.poll(clock.cycle());

        await(() -> !simulation.isBeginning());

        assertEquals(PlayerSimulationResult.OK, finish().verdict());
    }

    @Test
    void shouldNotWaitForAGameOfPlayersThatHaveGivenUp()
    {
        final PlayerSimulationSettings settings = settingsOf(2, "arena");
        settings.timeoutNs = TimeUnit.SECONDS.toNanos(1);
        simulation = new PlayerSimulation(settings);
        final long startNs = clock.nowNs();

        do
        {
            simulation.poll(clock.cycle());
        }
        while (simulation.isBeginning());

        assertTrue(clock.nowNs() - startNs < TimeUnit.SECONDS.toNanos(30));
    }

    @Test
    void shouldDeclareARunWithoutGamesVoid()
    {
        simulation = simulationOf(2, "arena");
        simulation.poll(clock.cycle());

        final PlayerSimulationResult result = finish();

        assertFalse(result.passed());
        assertTrue(result.verdict().startsWith("void: only 0 games finished"), result.verdict());
    }

    @Test
    void shouldDeclareARunWithoutConfirmedResultsVoid()
    {
        simulation = simulationOf(1, "arena");
        awaitGames(2);
        simulation.stopPlaying();
        await(simulation::isDone);
        assertEquals(PlayerSimulationResult.OK, simulation.result().verdict());
        simulation.close();

        simulation = simulationOf(2, "connect-four", "arena");
        awaitGames(2);

        assertTrue(finish().verdict().contains("void: no result was confirmed by a second player"));
    }

    private static void expectFault(
        final PlayerSimulationResult result, final String sentence, final ToLongFunction<PlayerSimulationResult> count)
    {
        assertTrue(result.verdict().contains(sentence), result.verdict());
        assertTrue(count.applyAsLong(result) > 0, result.toString());
        assertFalse(result.passed());
    }

    private PlayerSimulationResult finish()
    {
        simulation.stopPlaying();
        await(simulation::isDone);
        return simulation.result();
    }

    private void awaitGames(final int games)
    {
        await(() -> simulation.results().finished() >= games);
    }

    private long inputsGiven()
    {
        return servers.users.values().stream().mapToLong((final FakeUser user) -> user.inputsGiven.size()).sum();
    }

    private PlayerSimulation simulationOf(final int players, final String... games)
    {
        return new PlayerSimulation(settingsOf(players, games));
    }

    private PlayerSimulationSettings settingsOf(final int players, final String... games)
    {
        servers.arenaTickNs = TimeUnit.MILLISECONDS.toNanos(20);
        final PlayerSimulationSettings settings = new PlayerSimulationSettings();
        settings.players = players;
        settings.games = List.of(games);
        settings.sessionNodes = servers.nodes.stream().map(FakeSessionNode::address).toList();
        settings.thinkMinNs = TimeUnit.MILLISECONDS.toNanos(5);
        settings.thinkMaxNs = TimeUnit.MILLISECONDS.toNanos(20);
        settings.moveNs = TimeUnit.MILLISECONDS.toNanos(20);
        settings.finishMaxNs = TimeUnit.SECONDS.toNanos(2);
        settings.seed = SimulatedClock.SEED;
        return settings;
    }

    private void await(final BooleanSupplier condition)
    {
        while (!condition.getAsBoolean())
        {
            servers.poll(clock.cycle());
            simulation.poll(clock.nowNs());
        }
    }
}
