package io.muster.failover.shared;

import io.muster.failover.operate.Operator;
import io.muster.node.Await;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** The players' verdict is that nothing was lost, and nothing happened twice. */
@OnSharedCluster
class LeaderTest
{
    @Test
    void shouldLoseNothingWhenTheLeaderIsKilled(final SharedCluster cluster)
    {
        final Operator operator = cluster.operator;
        operator.whilePlayersPlay(() ->
        {
            final LocalNode leader = operator.cluster().awaitLeader();
            final int restarts = operator.restarts(leader.name());
            final long term = term(operator);

            assertTrue(leader.process().orElseThrow().destroyForcibly());

            Await.until(Operator.COMMAND_S, () -> "a new process of " + leader,
                () -> operator.restarts(leader.name()) > restarts);
            awaitTermAfter(operator, term); // Any master may win, also the restarted one.
        });
    }

    private static void awaitTermAfter(final Operator operator, final long term)
    {
        operator.cluster().nodes(ProcessKind.MASTER).forEach((master) ->
            Await.until(Operator.COMMAND_S, () -> master + " in a term after " + term, () ->
                operator.cluster().status(master).filter((it) -> it.number(NodeStatus.TERM) > term).isPresent()));
    }

    private static long term(final Operator operator)
    {
        return operator.cluster().status(operator.cluster().awaitLeader()).orElseThrow().number(NodeStatus.TERM);
    }
}
