package io.muster.failover.shared;

import io.muster.failover.operate.Operator;
import io.muster.node.Await;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Operators learn what a cluster leaves open while it is not strict. */
@OnSharedCluster
class StrictTest
{
    private static final String NOTICE = "master.strict is off";

    @Test
    void shouldShowTheNoticeUntilTheClusterIsStrict(final SharedCluster cluster)
    {
        final Operator operator = cluster.operator;
        Await.until(Operator.COMMAND_S, () -> "the notice", () -> operator.run("status").contains(NOTICE));
        assertTrue(operator.runRemote("status").contains(NOTICE));

        operator.run("settings set master.strict true --yes");
        try
        {
            Await.until(Operator.COMMAND_S, () -> "no notice", () -> !operator.run("status").contains(NOTICE));
            assertFalse(operator.runRemote("status").contains(NOTICE));
        }
        finally
        {
            operator.run("settings set master.strict false --yes");
        }
    }
}
