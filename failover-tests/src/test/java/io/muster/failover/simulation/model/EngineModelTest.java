package io.muster.failover.simulation.model;

import io.muster.codecs.ClusterSetting;
import io.muster.master.engine.settings.FeatureLevel;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import static org.junit.jupiter.api.Assertions.assertTrue;

class EngineModelTest
{
    private static final int STEPS = 2_000;

    /** Kinds of events that the runs must have. Without one of them the runs would prove less than they should. */
    private static final String KINDS =
        "CommandsApplied, CommandsWanted, NodeDown LEASE_EXPIRED, NodeDown NODE_STOPPED, NodeGone, " +
        "NodeRegistered, NodeUp, OfferSeat, Refused ALREADY_SEATED, Refused GAME_NODES_FULL, " +
        "Refused GAME_NODE_LOST, Refused GAME_TYPE_UNKNOWN, Refused INSTANCES_FULL, Refused INSTANCE_ENDED, " +
        "Refused INSTANCE_FULL, Refused INSTANCE_NOT_STARTED, Refused INSTANCE_UNKNOWN, Refused NOT_SEATED, " +
        "Refused REQUEST_PENDING, Refused REQUEST_STALE, Refused SEATS_OUT_OF_RANGE, Refused SEAT_DECLINED, " +
        "Refused USER_MOVED, Refused USER_UNKNOWN, Resync, SeatClosed GAME_NODE_LOST, " +
        "SeatClosed INSTANCE_ENDED, SeatClosed LEFT, SeatClosed REMOVED_BY_GAME, SeatGranted, StartInstance, " +
        "StopInstance, UserEntered FALSE, UserEntered TRUE, UserLeft, UserMoved, UserRefused KEY_EXPIRED, " +
        "UserRefused KEY_FORGED, UserRefused NAME_EMPTY, UserRefused NAME_TAKEN, UserRefused USERS_FULL, " +
        "UserRefused USER_UNKNOWN, UserSeated, UserUnseated, VacateSeat LEFT, VacateSeat USER_GONE, " +
        "Refused TEMPLATE_UNKNOWN";

    private final Set<String> receivedKinds = new TreeSet<>();

    /** {@link EngineModelIT} has more. */
    int runs()
    {
        return 8;
    }

    @Test
    void shouldHaveTheEventsAndTheStateOfTheModel()
    {
        for (long seed = 1; seed <= runs(); seed++)
        {
            run(seed, Integer.MAX_VALUE);
        }
        final List<String> kinds = List.of(KINDS.split(", "));
        assertTrue(receivedKinds.containsAll(kinds),
            () -> "no run has " + kinds.stream().filter((kind) -> !receivedKinds.contains(kind)).toList());
    }

    @Test
    void shouldBehaveLikeItsRestoredSnapshot()
    {
        for (long seed = 101; seed <= 100 + runs() / 4; seed++)
        {
            run(seed, STEPS / 8);
        }
    }

    @Test
    void shouldFollowTheModelWithAccountsAndWorldNodes()
    {
        for (long seed = 201; seed <= 200 + runs() / 4; seed++)
        {
            final RandomEngineRun randomRun =
                new RandomEngineRun(seed, receivedKinds, RandomEngineRun.SETTINGS.with(ClusterSetting.NODES_MAX, 7));
            run(randomRun, seed, STEPS / 8, STEPS);
            randomRun.addWorld();
            run(randomRun, seed, STEPS, STEPS / 2);
        }

        assertTrue(receivedKinds.containsAll(List.of("AccountRevoked", "CollectionDeclared", "NodeDown STORE_FOREIGN",
            "Refused STORE_AWAY", "SlotsChanged", "UserRefused ACCOUNT_BANNED")), receivedKinds::toString);
    }

    @Test
    void shouldFollowTheModelWithRoomsAndKicksAcrossAnUpgrade()
    {
        for (long seed = 301; seed <= 300 + runs() / 2; seed++)
        {
            final RandomEngineRun randomRun =
                new RandomEngineRun(seed, receivedKinds, RandomEngineRun.SETTINGS.with(ClusterSetting.NODES_MAX, 7));
            run(randomRun, seed, STEPS / 8, STEPS);
            randomRun.addWorld();
            randomRun.useRooms();
            run(randomRun, seed, STEPS, STEPS);
            randomRun.raiseLevel(FeatureLevel.NEWEST);
            run(randomRun, seed, STEPS, STEPS);
        }

        assertTrue(receivedKinds.containsAll(List.of("EndInstance", "Refused CODE_UNKNOWN", "Refused INSTANCE_LOCKED",
            "SeatClosed CLOSED_BY_OPERATOR", "SeatClosed GAME_FAILED", "UserRefused KICKED")), receivedKinds::toString);
    }

    @Test
    void shouldFollowTheModelWhenSessionNodesAreFull()
    {
        for (long seed = 501; seed <= 500 + runs() / 4; seed++)
        {
            final RandomEngineRun randomRun =
                new RandomEngineRun(seed, receivedKinds, RandomEngineRun.SETTINGS.with(ClusterSetting.NODES_MAX, 7));
            randomRun.addWorld();
            run(randomRun, seed, STEPS, STEPS / 2);
        }

        assertTrue(receivedKinds.contains("UserRefused CONNECTIONS_FULL"), receivedKinds::toString);
    }

    /** A session node is sent NodeSuspended, which the model does not predict, and then NodeDown. */
    @Test
    void shouldCountAnEventForANodeThatGoesDownInTheSameTick()
    {
        for (long seed = 401; seed <= 400 + runs() / 2; seed++)
        {
            final RandomEngineRun randomRun =
                new RandomEngineRun(seed, receivedKinds, RandomEngineRun.SETTINGS.with(ClusterSetting.NODES_MAX, 7));
            randomRun.addWorld();
            run(randomRun, seed, STEPS / 8, STEPS);

            randomRun.silenceAllNodes();
        }
    }

    private void run(final long seed, final int stepsBetweenSnapshots)
    {
        run(new RandomEngineRun(seed, receivedKinds), seed, STEPS, stepsBetweenSnapshots);
    }

    private static void run(
        final RandomEngineRun randomRun, final long seed, final int steps, final int stepsBetweenSnapshots)
    {
        for (int step = 1; step <= steps; step++)
        {
            try
            {
                randomRun.step();
                if (step % stepsBetweenSnapshots == 0)
                {
                    randomRun.addRestoredReplica();
                }
            }
            catch (final AssertionError | RuntimeException ex)
            {
                throw new AssertionError("seed " + seed + ", step " + step, ex);
            }
        }
    }
}
