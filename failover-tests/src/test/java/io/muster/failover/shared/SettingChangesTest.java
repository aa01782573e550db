package io.muster.failover.shared;

import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@OnSharedCluster
class SettingChangesTest
{
    /** Each request goes to another master, which may lack the change before it. The list is from the first. */
    @Test
    void shouldApplyEachOfManyChangesInARow(final SharedCluster cluster)
    {
        final LocalCluster nodes = cluster.operator.cluster();
        final List<LocalNode> masters = nodes.nodes(ProcessKind.MASTER);
        for (int i = 0; i < 22; i++)
        {
            assertEquals(Optional.of("NONE"),
                nodes.command(masters.get(i % masters.size()), "/settings/change?master.grace=" + (579 + i) + "s"));
        }
        assertTrue(cluster.operator.run("settings list").matches("(?s).*master.grace +600s.*"));
    }
}
