package io.muster.failover.shared;

import io.muster.failover.operate.Operator;
import io.muster.node.Await;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;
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

    /** Each request goes to another master, which may not have applied the change before it. */
    @Test
    void shouldApplyEachOfManyChangesInARow(final SharedCluster cluster)
    {
        final LocalCluster nodes = cluster.operator.cluster();
        final List<LocalNode> masters = nodes.nodes(ProcessKind.MASTER);
        for (int i = 0; i < 20; i++)
        {
            assertEquals(Optional.of("NONE"),
                nodes.command(masters.get(i % masters.size()), "/settings/change?master.strict=" + (i % 2 == 0)));
        }
        Await.until(Operator.COMMAND_S, () -> "the last value", () -> masters.stream()
            .allMatch((it) -> nodes.status(it).filter((status) -> status.number(NodeStatus.STRICT) == 0).isPresent()));
    }
}
