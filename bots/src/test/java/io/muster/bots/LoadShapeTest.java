package io.muster.bots;

import io.muster.bots.load.LoadCount;
import io.muster.bots.load.LoadInterval;
import io.muster.bots.load.LoadProfile;
import io.muster.bots.load.ResponseKind;
import io.muster.bots.load.ScriptAction;
import io.muster.bots.load.ScriptStep;
import io.muster.client.fake.FakeServers;
import io.muster.client.fake.FakeSessionNode;
import io.muster.client.fake.FakeUser;
import io.muster.client.fake.SimulatedClock;
import io.muster.client.request.InstanceOptions;
import io.muster.codecs.SeatReason;
import io.muster.codecs.samples.ArenaMoveEncoder;
import io.muster.codecs.samples.MessageHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Profiles, rates and scripts against fake servers. The clock is simulated, so the machine's speed does not matter. */
class LoadShapeTest
{
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);

    private final FakeServers servers = new FakeServers(2);
    private final PlayerSimulationSettings settings = new PlayerSimulationSettings();
    private final List<LoadInterval> intervals = new ArrayList<>();
    private final SimulatedClock clock = new SimulatedClock();
    private PlayerSimulation simulation;

    @BeforeEach
    void prepare()
    {
        settings.players = 10;
        settings.games = List.of("arena");
        settings.gamesMin = 0;
        settings.durationNs = 10_000 * MS;
        settings.finishMaxNs = 2_000 * MS;
        settings.sessionNodes = servers.nodes.stream().map(FakeSessionNode::address).toList();
        settings.intervals = intervals::add;
    }

    @AfterEach
    void close()
    {
        servers.close();
    }

    @ParameterizedTest
    @CsvSource({
        "STEADY,          10, 10, 10, 10",
        "RAMP,             3,  6, 10, 10",
        "SPIKE,            2, 10,  2, 10",
        "RECONNECT_STORM, 10, 10, 10, 40"})
    void shouldFollowAProfile(
        final LoadProfile profile, final int early, final int middle, final int late, final int logins)
    {
        settings.profile = profile;
        start();

        assertEquals(List.of(early, middle, late), List.of(usersAfter(2_700), usersAfter(2_400), usersAfter(4_900)));
        finish();
        assertEquals(logins, count(LoadCount.LOGINS));
    }

    @Test
    void shouldReplaceUsersInASoak()
    {
        settings.profile = LoadProfile.SOAK;
        start();
        assertEquals(10, usersAfter(900));
        final Set<FakeUser> first = new HashSet<>(servers.users.values());

        assertTrue(usersAfter(9_000) >= 8);
        first.retainAll(servers.users.values());
        assertTrue(first.size() <= 3, first::toString);
        finish();
    }

    /** The window holds 64 inputs. Timed from their sending, only these would be slow. */
    @Test
    void shouldTimeInputsThatAStallDelaysFromTheirDueTime()
    {
        stallForTwoSeconds();
        usersAfter(2_000);
        finish();

        assertTrue(inputsSlowerThanASecond() >= 100, () -> "slow inputs: " + inputsSlowerThanASecond());
    }

    @Test
    void shouldCountInputsThatAreNeverAcknowledged()
    {
        stallForTwoSeconds();
        servers.end(servers.user().instance, SeatReason.GAME_NODE_LOST);
        finish();

        assertTrue(inputsSlowerThanASecond() >= 99, () -> "slow inputs: " + inputsSlowerThanASecond());
    }

    private void stallForTwoSeconds()
    {
        servers.arenaTickNs = 250 * MS;
        settings.players = 1;
        settings.inputsPerSecond = 100;
        start();
        while (servers.users.isEmpty() || servers.user().inputsGiven.size() < 30)
        {
            usersAfter(2);
        }
        for (int i = 0; i < 2_000; i++)
        {
            simulation.poll(clock.cycle());
        }
    }

    private long inputsSlowerThanASecond()
    {
        return intervals.stream().map((interval) -> interval.responsesUs().get(ResponseKind.INPUT))
            .mapToLong((histogram) -> histogram.getCountBetweenValues(1_000_000, 60_000_000)).sum();
    }

    @Test
    void shouldSeatScriptedPlayersTogetherAndCountTheirRefusals()
    {
        final byte[] move = new byte[MessageHeaderEncoder.ENCODED_LENGTH + ArenaMoveEncoder.BLOCK_LENGTH];
        new ArenaMoveEncoder().wrapAndApplyHeader(new UnsafeBuffer(move), 0, new MessageHeaderEncoder());
        settings.players = 5;
        settings.scripts = Collections.nCopies(5, List.of(
            ScriptStep.of(0, ScriptAction.CONNECT),
            new ScriptStep(0, ScriptAction.SEAT, 77, "arena", InstanceOptions.DEFAULT, new byte[0]),
            ScriptStep.input(500 * MS, move),
            ScriptStep.of(600 * MS, ScriptAction.CONNECT),
            ScriptStep.of(900 * MS, ScriptAction.LOGOUT)));
        start();
        usersAfter(490);
        assertEquals(0, simulation.result().inputsSent());

        assertEquals(4, finish().inputsSent(), "the arena has four seats");
        assertEquals(List.of(4L, 1L, 10L),
            List.of(count(LoadCount.JOINS), count(LoadCount.ACTIONS_SKIPPED), count(LoadCount.LOGINS)));
        assertEquals(List.of(Map.of("INSTANCE_FULL", 1L)),
            intervals.stream().map(LoadInterval::refusals).filter((codes) -> !codes.isEmpty()).toList());
    }

    private void start()
    {
        simulation = new PlayerSimulation(settings);
    }

    private int usersAfter(final int ms)
    {
        for (int i = 0; i < ms; i += 2)
        {
            servers.poll(clock.advance(2));
            simulation.poll(clock.nowNs());
        }
        return servers.users.size();
    }

    private PlayerSimulationResult finish()
    {
        simulation.stopPlaying();
        while (!simulation.isDone())
        {
            usersAfter(2);
        }
        final PlayerSimulationResult result = simulation.result();
        simulation.close();
        assertEquals(PlayerSimulationResult.OK, result.verdict());
        assertEquals(0, servers.users.size());
        return result;
    }

    private long count(final LoadCount count)
    {
        return intervals.stream().mapToLong((interval) -> interval.counts().getOrDefault(count, 0L)).sum();
    }
}
