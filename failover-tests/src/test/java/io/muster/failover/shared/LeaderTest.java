package io.muster.failover.shared;

import io.muster.console.local.LocalNode;
import io.muster.console.local.NodeStatus;
import io.muster.failover.operate.Operator;
import io.muster.node.Await;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Any master may win an election. The players' verdict is that nothing was lost, and nothing happened twice. */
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
            Await.until(Operator.COMMAND_S, () -> "a term after " + term, () -> term(operator) > term);
        });
    }

    @Test
    void shouldLoseNothingWhenAFollowerIsPromoted(final SharedCluster cluster)
    {
        final Operator operator = cluster.operator;
        operator.whilePlayersPlay(() ->
        {
            final long term = term(operator);
            final LocalNode follower = operator.follower();

            final String result = operator.promote(follower, "promote " + follower + " --wait 2m --yes");

            assertTrue(result.contains(follower + " leads (term "), result);
            assertTrue(term(operator) > term);
        });
    }

    /** Returns the term of the leader, or -1 if the leader does not reply. */
    private static long term(final Operator operator)
    {
        return operator.cluster().status(operator.cluster().awaitLeader())
            .map((status) -> status.number(NodeStatus.TERM)).orElse(-1L);
    }
}
