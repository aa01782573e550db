package io.muster.failover.drill;

import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.operations.local.LocalNode;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds nodes that stopped, or that the master declared down. Either costs players their games or connections. */
final class StableNodesCheck
{
    private static final String REGISTRATIONS = "link_incarnations_total";

    private final FaultyCluster cluster;
    private final Map<LocalNode, String> before = new LinkedHashMap<>();

    /** Records the running processes. */
    StableNodesCheck(final FaultyCluster cluster)
    {
        this.cluster = cluster;
        cluster.processes().nodes().forEach((node) -> before.put(node, describe(node)));
    }

    /** Returns a sentence for each node that is not the same process, or has registered again. */
    List<String> violations()
    {
        return before.entrySet().stream()
            .filter((entry) -> !entry.getValue().equals(describe(entry.getKey())))
            .map((entry) -> entry.getKey() + " stopped or was declared down during the fault: it was " +
                entry.getValue() + ", and is " + describe(entry.getKey()))
            .toList();
    }

    private String describe(final LocalNode node)
    {
        return node.process().filter(ProcessHandle::isAlive).map((process) -> "process " + process.pid() +
            " in registration " + cluster.counter(node, REGISTRATIONS)).orElse("not running");
    }
}
