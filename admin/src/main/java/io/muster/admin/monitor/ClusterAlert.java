package io.muster.admin.monitor;

import io.muster.operations.local.ProcessKind;
import io.muster.operations.report.FillingTable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A condition that needs the attention of an operator.
 *
 * @param target the name of a process, or empty for the cluster.
 * @param isCritical true if players notice it.
 * @param text the same for as long as the condition holds.
 */
record ClusterAlert(String target, boolean isCritical, String text, String advice)
{
    private static final long BEHIND_BYTES = 8 << 20;
    private static final double FULL = 0.85;
    private static final long CRASH_SHOWN_MS = 15 * 60_000;

    /** Returns the alerts of a reading, the critical ones first. */
    static List<ClusterAlert> of(final ClusterReading cluster)
    {
        final List<ClusterAlert> alerts = new ArrayList<>();
        if (cluster.masters().stream().allMatch(ProcessReading::isDown))
        {
            alerts.add(new ClusterAlert("", true, "No master replies to the admin process", "All masters are down, or" +
                " its network or node.statusTokenFile is wrong. The records of the nodes are old."));
        }
        else if (cluster.leader().isEmpty())
        {
            alerts.add(new ClusterAlert("", true, "No master leads", "Running games continue, but players cannot log" +
                " in, create or join. A majority of the masters must be up: start those that are down."));
        }
        for (final ProcessKind processKind : ProcessKind.registered())
        {
            final String kind = processKind.word();
            if (processKind.isRequired() && cluster.leader().isPresent() &&
                cluster.processes().stream().noneMatch((node) -> node.kind().equals(kind) && node.state().equals("up")))
            {
                alerts.add(new ClusterAlert("", true, "No " + kind + " node is in service",
                    "New players cannot play. Start a " + kind + " node, or cancel its drain."));
            }
        }
        cluster.leader().ifPresent((leader) -> FillingTable.ofStatus(leader.status()).forEach((it) -> alerts.add(
            new ClusterAlert("", it.records() >= it.limit(),
                "The table " + it.table() + (it.records() >= it.limit() ? " is full" : " is filling up"),
                it.advice()))));
        alerts.addAll(StoreAlerts.of(cluster));
        alerts.addAll(StandbyAlerts.of(cluster));
        cluster.processes().forEach((process) -> alerts.addAll(of(cluster, process)));
        cluster.crashes().stream().filter((crash) -> crash.path("ageMs").asLong() < CRASH_SHOWN_MS)
            .map((crash) -> crash.path("game").asText()).distinct()
            .forEach((game) -> alerts.add(new ClusterAlert("", false, "The game " + game + " has crashed",
                "The page Crashes and ./muster crashes have the stack trace, and the command that replays the crash." +
                " This alert ends 15 minutes after the last crash.")));
        alerts.sort(Comparator.comparing((alert) -> !alert.isCritical));
        return alerts;
    }

    private static List<ClusterAlert> of(final ClusterReading cluster, final ProcessReading process)
    {
        final String name = process.name();
        if (process.isDown())
        {
            // Its other values are missing or old.
            return List.of(new ClusterAlert(name, false, name + " is down", process.isMaster() ?
                "Start it before another master fails. It copies the missing log by itself." :
                "Start it, unless it was stopped on purpose. Its log has the reason."));
        }
        final List<ClusterAlert> alerts = new ArrayList<>();
        if (process.number("disagreements_total") > 0)
        {
            alerts.add(new ClusterAlert(name, true, name + " has seen replicas with different data",
                "Do not restart anything. Copy the directories, and compare them with ./muster replay diff."));
        }
        if (process.isMaster() && cluster.lagBytes(process) > BEHIND_BYTES)
        {
            alerts.add(new ClusterAlert(name, false, name + " is more than 8 MiB behind",
                "Check its disk and processor if it does not catch up."));
        }
        if (process.status().has("problem"))
        {
            alerts.add(
                new ClusterAlert(name, false, name + " is not healthy", process.status().path("problem").asText()));
        }
        if (process.row().path("load").asLong() > FULL * process.row().path("capacity").asLong())
        {
            alerts.add(
                new ClusterAlert(name, false, name + " is more than 85 % full", "Add a node, or raise its limit."));
        }
        return alerts;
    }
}
