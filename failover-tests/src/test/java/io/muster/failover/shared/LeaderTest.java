package io.muster.failover.shared;

import io.muster.console.local.LocalNode;
import io.muster.console.local.NodeStatus;
import io.muster.failover.operate.Operator;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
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

            Await.until(Operator.COMMAND_S, () -> "an accepted promotion", () -> isPromotionAccepted(operator));

            Await.until(Operator.COMMAND_S, () -> "a term after " + term, () -> term(operator) > term);
        });
    }

    /** A promotion is refused while the masters are not all up to date. Once accepted, it must name its result. */
    private static boolean isPromotionAccepted(final Operator operator)
    {
        operator.awaitReady();
        final LocalNode follower = operator.follower();
        final Operator.CommandOutput result = operator.execute("promote " + follower + " --wait 2m --yes");
        if (result.exitStatus() == ErrorCode.NOBODY_LEADS.exitStatus())
        {
            return false;
        }
        assertTrue(result.out().contains(follower + " leads (term ") || result.hasError(ErrorCode.ENDED_OTHERWISE) ||
            result.hasError(ErrorCode.RESULT_UNKNOWN), result::toString);
        return true;
    }

    /** Returns the term of the leader, or -1 if the leader does not reply. */
    private static long term(final Operator operator)
    {
        return operator.cluster().status(operator.cluster().awaitLeader())
            .map((status) -> status.number(NodeStatus.TERM)).orElse(-1L);
    }
}
