package io.muster.failover.fault.process;

import io.muster.codecs.OperationKind;
import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationClient;
import io.muster.operations.operate.OperationProgress;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.OperationTarget;
import io.muster.operations.operate.node.NodeControl;
import io.muster.operations.operate.node.Roll;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;

/** Restarts all nodes as the command {@code roll} does: the leader hands over before its restart. */
public final class RollNodes implements Fault
{
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    /** Longer than a round of the arena. */
    private static final Duration GRACE = Duration.ofSeconds(15);
    private static final int NODES_BEFORE_THE_LOSS = 2;

    private final boolean isConsoleLost;

    private RollNodes(final boolean isConsoleLost)
    {
        this.isConsoleLost = isConsoleLost;
    }

    public static RollNodes uninterrupted()
    {
        return new RollNodes(false);
    }

    /** Returns a roll whose executor ends without a report. Another one continues it when the lease has expired. */
    public static RollNodes withLostConsole()
    {
        return new RollNodes(true);
    }

    @Override
    public String name()
    {
        return isConsoleLost ? "console-dies-in-roll" : "roll";
    }

    @Override
    public String description()
    {
        return isConsoleLost ? "the console of a roll is lost after two nodes, and another one continues" :
            "an operator rolls all nodes: masters, game nodes, session nodes";
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode leader = cluster.awaitLeader();
        cluster.notifyPlayers();
        final AtomicInteger restarts = new AtomicInteger();
        final Roll steps = Roll.ofAll(new DirectControl(cluster), TIMEOUT, GRACE, (line) ->
        {
            cluster.notifyPlayers();
            if (restarts.incrementAndGet() == NODES_BEFORE_THE_LOSS && isConsoleLost)
            {
                throw new CancellationException();
            }
        });
        final OperationClient client = new OperationClient(cluster.processes());
        final Operation begun = client.begin(OperationRequest.of(OperationKind.ROLL, OperationTarget.CLUSTER, "drill"));
        final Operation roll = isConsoleLost ? abandonAndResume(cluster, begun, steps) : client.run(begun, steps);
        if (restarts.get() != cluster.processes().nodes().size())
        {
            cluster.addViolation(roll + " has restarted " + restarts + " processes");
        }
        IneffectiveFaultException.unless(roll.isDone() && cluster.awaitLeader() != leader, leader + " still leads");
        return roll.text("phase");
    }

    private static Operation abandonAndResume(final FaultyCluster cluster, final Operation roll, final Roll steps)
    {
        try
        {
            steps.run(roll, OperationProgress.NONE);
        }
        catch (final CancellationException ignore)
        {
            // Like a killed console, it reports nothing.
        }
        final OperationClient next = new OperationClient(cluster.processes());
        IneffectiveFaultException.unless(
            Await.within(TIMEOUT.toMillis(), () -> next.find(roll.id()).state().equals("paused")),
            roll + " was not paused");
        return next.resume(roll.id(), steps);
    }

    /** Starts and stops the processes of a drill, which have no host agent. */
    private record DirectControl(FaultyCluster faulty) implements NodeControl
    {
        @Override
        public LocalCluster cluster()
        {
            return faulty.processes();
        }

        @Override
        public void stop(final LocalNode node)
        {
            faulty.stop(node);
        }

        @Override
        public void restart(final LocalNode node, final String build)
        {
            faulty.stop(node);
            faulty.restart(node);
        }

        @Override
        public void requireBuild(final LocalNode node, final String build)
        {
            // There is only one.
        }

        @Override
        public String build(final LocalNode node)
        {
            return "default";
        }

        @Override
        public String failure(final LocalNode node)
        {
            return node.isAlive() ? null : "its process has ended";
        }
    }
}
