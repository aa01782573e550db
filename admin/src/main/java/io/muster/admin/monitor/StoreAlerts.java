package io.muster.admin.monitor;

import io.muster.node.alert.AlertKind;
import io.muster.operations.local.ProcessKind;

import java.util.ArrayList;
import java.util.List;

/** The alerts about world nodes, their databases and the spools of game nodes. */
final class StoreAlerts
{
    private static final long SPOOL_BEHIND_MS = 60_000;
    /** At half of its limit a spool begins to refuse new instances. */
    private static final double SPOOL_FULL = 0.4;

    private StoreAlerts()
    {
    }

    /** Returns no alert for a cluster without world nodes. */
    static List<ClusterAlert> of(final ClusterReading cluster)
    {
        final List<ProcessReading> worlds = cluster.processes().stream()
            .filter((node) -> node.kind().equals(ProcessKind.WORLD.word())).toList();
        final List<ClusterAlert> alerts = new ArrayList<>();
        if (worlds.stream().anyMatch((node) -> node.number("store_away") > 0))
        {
            alerts.add(new ClusterAlert(AlertKind.STORE_AWAY, "", true,
                "The store is away", "Games continue, and their writes wait in the" +
                " spools. Players cannot join games that load their data. ./muster store status names the shard."));
        }
        if (worlds.stream().anyMatch((node) -> node.number("accounts_away") > 0))
        {
            alerts.add(new ClusterAlert(AlertKind.ACCOUNTS_AWAY, "", true, "The database of accounts is away",
                "New logins fail, while resumes and games continue. The logs of the world nodes have the reason."));
        }
        if (!worlds.isEmpty() && cluster.leader().isPresent() && cluster.hasRecords() &&
            worlds.stream().noneMatch(StoreAlerts::isInService))
        {
            alerts.add(new ClusterAlert(AlertKind.NO_WORLD_NODE, "", true, "No world node is in service",
                "Accounts cannot log in, and writes wait in the spools. Start a world node, or cancel its drain."));
        }
        if (worlds.stream().anyMatch((node) -> node.number("grants_owed") > 0))
        {
            alerts.add(new ClusterAlert(AlertKind.GRANTS_OWED, "", false, "Accounts cannot take what they are owed",
                "Nothing is lost. ./muster store owed names the accounts and the causes."));
        }
        if (worlds.stream().anyMatch((node) -> node.number("work_failed") > 0))
        {
            alerts.add(new ClusterAlert(AlertKind.WORK_FAILED, "", false, "Work of services has failed",
                "./muster work list has the causes. Release a correction or roll back, and the work runs by itself."));
        }
        cluster.processes().forEach((node) -> addOfSpool(alerts, node));
        return alerts;
    }

    private static boolean isInService(final ProcessReading world)
    {
        return world.row().path("up").asBoolean() && !world.row().path("draining").asBoolean();
    }

    private static void addOfSpool(final List<ClusterAlert> alerts, final ProcessReading node)
    {
        final String name = node.name();
        if (node.number("spool_bytes") > SPOOL_FULL * node.number("spool_limit_bytes"))
        {
            alerts.add(new ClusterAlert(AlertKind.SPOOL_FULL, name, true, "The spool of " + name + " is filling up",
                "At half of game.spoolMax the node starts no more games that save. Bring the store back."));
        }
        if (node.number("spool_oldest_ms") > SPOOL_BEHIND_MS)
        {
            alerts.add(new ClusterAlert(AlertKind.SPOOL_BEHIND, name, false,
                "The spool of " + name + " is more than a minute behind",
                "Nothing is lost while its disk lasts. ./muster store status shows whether the store keeps up."));
        }
        if (node.number("spool_parked_owners") > 0)
        {
            alerts.add(new ClusterAlert(AlertKind.OWNERS_PARKED, name, false, name + " has parked owners",
                "The store has refused their writes for good. See ./muster store parked, then retry or skip."));
        }
        if (node.number("saved_disk_failing") > 0)
        {
            alerts.add(new ClusterAlert(AlertKind.GAMES_UNSAVED, name, true, name + " cannot save its games",
                "Durable games stand still, and a stop would end the others. Free or repair its disk."));
        }
    }
}
