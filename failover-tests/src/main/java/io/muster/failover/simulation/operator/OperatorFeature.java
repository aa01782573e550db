package io.muster.failover.simulation.operator;

import io.muster.failover.simulation.log.SimulatedMember;
import io.muster.failover.simulation.node.LoadNode;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.operation.OperatorMessages;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.runtime.SimulatedFault;
import io.muster.failover.simulation.scan.EngineScan;
import io.muster.failover.simulation.scan.OperationRow;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;

import java.util.List;

import static io.muster.failover.simulation.world.SimulatedWorld.MS;

/**
 * Begins, reports and cancels operations all the time, and restarts nodes whose links are congested. The faults of a
 * plan do this too rarely for two of them to meet. Every world has the invariants of operations, so this adds none.
 */
public final class OperatorFeature implements SimulatedFeature
{
    private static final long STEP_NS = 200 * MS;
    private static final int MESSAGES_MAX = 6;
    private static final int RESTART_ONE_IN = 20;
    private static final int REOPEN_ONE_IN = 10;
    private static final int BACK_PRESSURE_PER_MILLE = 100;

    private SimulatedWorld world;
    private SeededRandom random;
    private List<SimulatedNode> nodes;
    private OperatorMessages messages;
    private boolean isHealed;

    @Override
    public List<String> invariantNames()
    {
        return List.of();
    }

    @Override
    public void join(final SimulatedWorld joined)
    {
        world = joined;
        random = world.splitRandom();
        nodes = world.nodes().stream().filter((node) -> !(node instanceof LoadNode)).toList();
        messages = new OperatorMessages(nodes.stream().mapToInt(SimulatedNode::nodeId).toArray());
    }

    @Override
    public void start()
    {
        nodes.forEach((node) -> node.backPressure(BACK_PRESSURE_PER_MILLE));
        step();
    }

    private void step()
    {
        if (isHealed)
        {
            return;
        }
        final SimulatedMember leader = world.cluster().leader();
        if (leader != null)
        {
            operate(leader);
            if (random.below(RESTART_ONE_IN) == 0)
            {
                restartTwice(leader, nodes.get(random.below(nodes.size())));
            }
        }
        world.schedule().schedule(STEP_NS, this::step);
    }

    /** Drained nodes are opened again after a while, or no player would be left to move. */
    private void operate(final SimulatedMember leader)
    {
        final List<OperationRow> operations = new EngineScan(leader.replica().engine()).operations();
        messages.continueAfter(operations.stream().mapToLong(OperationRow::id).max().orElse(0));
        for (int i = random.below(MESSAGES_MAX); i > 0; i--)
        {
            leader.onIngress(messages.next(random));
            world.counters().count(SimulatedFault.OPERATE);
        }
        operations.stream().filter((it) -> it.kind().equals("drain") && !it.isCancelled())
            .filter((drain) -> !drain.state().equals("refused") && random.below(REOPEN_ONE_IN) == 0)
            .forEach((drain) -> leader.onIngress(messages.cancel(drain.id())));
    }

    /** The second new process receives the leader's reply to the registration of the first. */
    private void restartTwice(final SimulatedMember leader, final SimulatedNode node)
    {
        world.cluster().network().delay(leader.address(), node.address(), 3 * STEP_NS);
        restart(node);
        world.schedule().schedule(STEP_NS, () -> restart(node));
    }

    private void restart(final SimulatedNode node)
    {
        if (!isHealed)
        {
            node.kill();
            node.start(0);
        }
    }

    @Override
    public void heal()
    {
        isHealed = true;
    }
}
