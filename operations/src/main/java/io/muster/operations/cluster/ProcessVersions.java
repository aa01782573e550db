package io.muster.operations.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.ErrorCode;
import io.muster.node.link.ClusterRules;
import io.muster.operations.find.RecordFinder;
import io.muster.operations.find.RecordQuery;
import io.muster.operations.find.Replicas;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The versions of all masters and of all other nodes that are up, read at one moment.
 *
 * @param levelInForce the feature level of the cluster, as the masters report it.
 */
record ProcessVersions(int levelInForce, List<ProcessVersion> masters, List<ProcessVersion> nodes)
{
    private static final int NODES_MAX = 4_096;

    /**
     * The version of one process.
     *
     * @param version empty if a master does not reply.
     * @param level   the highest feature level that it supports.
     */
    record ProcessVersion(String name, String version, int level)
    {
        boolean isUnknown()
        {
            return version.isEmpty();
        }

        /** Returns the release, such as {@code 0.6}; empty if it is not known. */
        String release()
        {
            return version.replaceFirst("^(\\d+\\.\\d+).*", "$1");
        }
    }

    static ProcessVersions read(final LocalCluster cluster)
    {
        final List<ProcessVersion> masters = new ArrayList<>();
        int inForce = 0;
        for (final LocalNode master : cluster.nodes(ProcessKind.MASTER))
        {
            final Optional<NodeStatus> status = cluster.status(master);
            masters.add(new ProcessVersion(master.name(), status.map((it) -> it.text("build")).orElse(""),
                status.map((it) -> (int)it.number(NodeStatus.LEVEL_SUPPORTED)).orElse(0)));
            inForce = Math.max(inForce, status.map((it) -> (int)it.number(NodeStatus.FEATURE_LEVEL)).orElse(0));
        }
        final List<ProcessVersion> nodes =
            new RecordFinder(new Replicas(cluster, cluster.nodes(ProcessKind.MASTER)))
                .find(new RecordQuery("nodes", "up=yes", null, false), NODES_MAX).rows().stream()
                .map((row) -> nodeOf(cluster, row)).toList();
        return new ProcessVersions(inForce, masters, nodes);
    }

    private static ProcessVersion nodeOf(final LocalCluster cluster, final ObjectNode row)
    {
        final int id = row.path("id").asInt();
        final String name = cluster.nodes().stream()
            .filter((node) -> node.spec().kind() != ProcessKind.MASTER && node.spec().nodeId() == id)
            .map(LocalNode::name).findFirst().orElse(row.path("kind").asText() + " node " + id);
        return new ProcessVersion(name, row.path("build").asText(), row.path("level").asInt());
    }

    List<ProcessVersion> all()
    {
        return Stream.concat(masters.stream(), nodes.stream()).toList();
    }

    /** Returns the highest feature level that a master supports. */
    int levelMax()
    {
        return masters.stream().mapToInt(ProcessVersion::level).max().orElse(0);
    }

    /** Returns the processes that do not support a feature level. */
    List<ProcessVersion> below(final int level)
    {
        return all().stream().filter((process) -> process.level() < level).toList();
    }

    /** Returns the version of the masters that support the highest level. */
    String newestVersion()
    {
        return masters.stream().filter((master) -> master.level() == levelMax()).map(ProcessVersion::version)
            .findFirst().orElse("");
    }

    /** Returns the reply of {@link ClusterCall#UPGRADE}. */
    ObjectNode json()
    {
        final ObjectNode page = Cluster.arguments()
            .put("featureLevel", levelInForce).put("featureLevelMax", levelMax()).put("next", next());
        final ArrayNode processes = page.putArray("processes");
        all().forEach((process) -> processes.addObject().put("process", process.name())
            .put("release", process.release())
            .put("version", process.isUnknown() ? "no reply" : process.version()).put("supports", process.level()));
        return page;
    }

    private String next()
    {
        if (levelInForce > 0 && levelInForce < ClusterRules.LEVEL_MIN)
        {
            return "This release cannot work with it: " + ErrorCode.CLUSTER_TOO_OLD.remedy() + ".";
        }
        if (levelMax() <= levelInForce())
        {
            return "No process supports a higher one, so there is nothing to finalize.";
        }
        final List<ProcessVersion> old = below(levelMax());
        return old.isEmpty() ?
            "All processes support " + levelMax() + ": ./muster upgrade finalize " + newestVersion() :
            "To be upgraded to " + newestVersion() + ": " +
                old.stream().map(ProcessVersion::name).collect(Collectors.joining(", ")) + ".";
    }
}
