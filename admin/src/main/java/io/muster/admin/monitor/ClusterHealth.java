package io.muster.admin.monitor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.operations.local.LocalCluster;

import static io.muster.node.text.PlainJson.JSON;

/** The alerts and facts of the web console, for a command that reads the status pages itself. */
public final class ClusterHealth
{
    private ClusterHealth()
    {
    }

    /** Reads the cluster once. Returns the fields {@code alerts}, {@code regions} and {@code facts} of the monitor. */
    public static ObjectNode read(final LocalCluster cluster)
    {
        try (ClusterReader reader = new ClusterReader(new OperationCounts()))
        {
            final ClusterReading now = reader.read(cluster);
            final ObjectNode health = JSON.createObjectNode();
            health.set("alerts", JSON.valueToTree(ClusterAlert.of(now)));
            RegionReading.addTo(health, now);
            return health.set("facts", ReportedAlerts.factsOf(now));
        }
    }
}
