package io.muster.admin.monitor;

import io.muster.node.alert.AlertKind;
import io.muster.node.alert.NodeAlerts;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.report.FillingTable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * A condition that needs the attention of an operator.
 *
 * @param name of its rule and its runbook.
 * @param target the name of a process, or empty for the cluster.
 * @param isCritical true if players notice it.
 * @param text the same for as long as the condition holds.
 */
record ClusterAlert(String name, String target, boolean isCritical, String text, String advice)
{
    private static final long BEHIND_BYTES = 8 << 20;
    private static final double FULL = 0.85;
    /** Counts only if session.keyConnections keeps more than its default from newcomers. */
    private static final double FULL_FOR_NEWCOMERS = 0.95;
    private static final long CRASH_SHOWN_MS = 15 * 60_000;
    private static final Map<String, String> LIMITS =
        Map.of("session", "session.connectionsMax", "game", "game.instancesMax", "match", "match.ticketsMax");

    ClusterAlert(
        final AlertKind kind, final String target, final boolean isCritical, final String text, final String advice)
    {
        this(kind.rule, target, isCritical, text, advice);
    }

    /** Returns the alerts of a reading, the critical ones first. */
    static List<ClusterAlert> of(final ClusterReading cluster)
    {
        final List<ClusterAlert> alerts = new ArrayList<>();
        if (cluster.masters().stream().allMatch(ProcessReading::isDown))
        {
            alerts.add(new ClusterAlert(AlertKind.NO_LEADER, "", true,
                "No master replies to the admin process", "All masters are down, or" +
                " its network or node.statusTokenFile is wrong. The records of the nodes are old."));
        }
        else if (cluster.leader().isEmpty())
        {
            alerts.add(new ClusterAlert(AlertKind.NO_LEADER, "", true,
                "No master leads", "Running games continue, but players cannot log" +
                " in, create or join. A majority of the masters must be up: start those that are down."));
        }
        for (final ProcessKind processKind : ProcessKind.registered())
        {
            final String kind = processKind.word();
            if (processKind.isRequired() && cluster.leader().isPresent() && cluster.hasRecords() &&
                cluster.processes().stream().noneMatch((node) -> node.kind().equals(kind) && node.state().equals("up")))
            {
                alerts.add(new ClusterAlert(AlertKind.NO_NODE, "", true, "No " + kind + " node is in service",
                    "New players cannot play. Start a " + kind + " node, or cancel its drain."));
            }
        }
        cluster.leader().ifPresent((leader) -> FillingTable.ofStatus(leader.status()).forEach((it) -> alerts.add(
            new ClusterAlert(AlertKind.FULL, "", it.records() >= it.limit(),
                "The table " + it.table() + (it.records() >= it.limit() ? " is full" : " is filling up"),
                it.advice()))));
        alerts.addAll(ReportedAlerts.of(cluster));
        if (awaitsFinalize(cluster))
        {
            final AlertKind kind = AlertKind.UPGRADE_UNFINISHED;
            alerts.add(new ClusterAlert(kind, "", false, kind.summary, kind.advice));
        }
        alerts.addAll(StoreAlerts.of(cluster));
        alerts.addAll(StandbyAlerts.of(cluster));
        final List<RegionReading> cut = RegionReading.of(cluster).stream().filter(RegionReading::isCutOff).toList();
        cut.forEach((region) -> alerts.add(region.alert()));
        // The alert of a region stands for those of its silent nodes.
        cluster.processes().stream()
            .filter((process) -> !process.isDown() || cut.stream().noneMatch((it) -> it.processes().contains(process)))
            .forEach((process) -> alerts.addAll(of(cluster, process)));
        cluster.crashes().stream().filter((crash) -> crash.path("ageMs").asLong() < CRASH_SHOWN_MS)
            .map((crash) -> crash.path("game").asText()).distinct()
            .forEach((game) -> alerts.add(new ClusterAlert(AlertKind.GAME_CRASHED, "", false,
                "The game " + game + " has crashed",
                "The page Crashes and ./muster crashes have the stack trace, and the command that replays the crash;" +
                " or the last lines of an engine server. This alert ends 15 minutes after the last crash.")));
        alerts.sort(Comparator.comparing((alert) -> !alert.isCritical));
        return alerts;
    }

    /** True if all masters that reply support a higher level, and none is that of a server, which judges by itself. */
    private static boolean awaitsFinalize(final ClusterReading cluster)
    {
        return cluster.leader().map((leader) -> leader.number(NodeStatus.FEATURE_LEVEL)).filter((level) -> level > 0 &&
            cluster.masters().stream().filter((master) -> !master.isDown()).allMatch((master) ->
            master.number("feature_level_supported") > level &&
            !master.status().has(NodeAlerts.FACT_KEY + AlertKind.UPGRADE_FACT))).isPresent();
    }

    private static List<ClusterAlert> of(final ClusterReading cluster, final ProcessReading process)
    {
        final String name = process.name();
        if (process.isDown())
        {
            // Its other values are missing or old.
            return List.of(new ClusterAlert(AlertKind.UP, name, false, name + " is down", process.isMaster() ?
                "Start it before another master fails. It copies the missing log by itself." :
                "Start it, unless it was stopped on purpose. Its log has the reason."));
        }
        final List<ClusterAlert> alerts = new ArrayList<>();
        if (process.number("disagreements_total") > 0)
        {
            alerts.add(new ClusterAlert(AlertKind.REPLICAS_DISAGREE, name, true,
                name + " has seen replicas with different data",
                "Do not restart anything. Copy the directories, and compare them with ./muster replay diff."));
        }
        if (process.isMaster() && cluster.lagBytes(process) > BEHIND_BYTES)
        {
            alerts.add(new ClusterAlert(AlertKind.REPLICA_BEHIND, name, false, name + " is more than 8 MiB behind",
                "Check its disk and processor if it does not catch up."));
        }
        if (process.status().has("problem"))
        {
            alerts.add(new ClusterAlert(AlertKind.UP, name, false,
                name + " is not healthy", process.status().path("problem").asText()));
        }
        // The masters do not count the tickets of a match node.
        final long load = Math.max(process.row().path("load").asLong(), process.number("tickets"));
        if (process.row().has("capacity") && load > FULL * process.row().path("capacity").asLong() ||
            process.status().has("newcomers_limit") && load > FULL_FOR_NEWCOMERS * process.number("newcomers_limit"))
        {
            alerts.add(new ClusterAlert(AlertKind.FULL, name, false, name + " is more than 85 % full",
                "Raise " + LIMITS.getOrDefault(process.kind(), "its limit") + ", or add a node."));
        }
        if (process.number("capture_suspended") > 0)
        {
            alerts.add(new ClusterAlert(AlertKind.CAPTURE_LOST, name, false, name + " does not capture",
                "Players are not affected, but replays have gaps. Free space in capture.dir."));
        }
        if (process.number("results_missed_total") > 0)
        {
            alerts.add(new ClusterAlert(AlertKind.RESULTS_MISSED, name, false, name + " has missed results",
                "Its ratings of visitors are wrong. Give it a copy of the ratings of another match node."));
        }
        return alerts;
    }
}
