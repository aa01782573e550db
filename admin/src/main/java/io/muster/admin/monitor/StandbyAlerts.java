package io.muster.admin.monitor;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.RefusalSentences;
import io.muster.node.alert.AlertKind;
import io.muster.operations.local.ProcessKind;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The alerts about instances that would not survive their game node. */
final class StandbyAlerts
{
    private static final int NAMED_MAX = 5;

    private StandbyAlerts()
    {
    }

    /** Each new instance lacks its standby for a moment, so only a lack that lasts counts. */
    static List<ClusterAlert> of(final ClusterReading cluster)
    {
        final List<ProcessReading> games = cluster.processes().stream()
            .filter((node) -> node.kind().equals(ProcessKind.GAME.word()) && node.state().equals("up")).toList();
        final List<ClusterAlert> alerts = new ArrayList<>();
        for (final ProcessReading node : games)
        {
            final String name = node.name();
            if (games.size() == 1 && node.number("instances_alone") > 0 && !isOnlyServer(cluster, node))
            {
                alerts.add(new ClusterAlert(AlertKind.STANDBYS_MISSING, name, false,
                    "The instances of " + name + " have no standbys",
                    "They would end with their node. Start another game node, or cancel its drain."));
            }
            if (node.number("standbys_diverged_total") > 0)
            {
                alerts.add(new ClusterAlert(AlertKind.STANDBY_DIVERGED, name, false,
                    "A standby on " + name + " has differed from its primary",
                    "A game is not deterministic. The node's log names the tick and the field, with M1100."));
            }
        }
        if (games.size() > 1)
        {
            cluster.lone().forEach((code, ids) -> alerts.add(new ClusterAlert(
                AlertKind.STANDBYS_MISSING, "", false,
                "Instances stay without their standbys: " + code, "They would end with their node: " +
                ids.stream().limit(NAMED_MAX).map(String::valueOf).collect(Collectors.joining(", ")) +
                (ids.size() > NAMED_MAX ? " and more" : "") + ". The cause: " +
                RefusalSentences.of(RefusalCode.valueOf(code)) + ". ./muster find standbys lists them.")));
        }
        return alerts;
    }

    /** True if the node shares its process with the only master. Its operator has chosen to have no standbys. */
    private static boolean isOnlyServer(final ClusterReading cluster, final ProcessReading node)
    {
        final long startMs = node.number("process_start_ms");
        return startMs > 0 && cluster.masters().size() == 1 &&
            cluster.masters().get(0).number("process_start_ms") == startMs;
    }
}
