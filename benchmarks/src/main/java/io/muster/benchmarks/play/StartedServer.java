package io.muster.benchmarks.play;

import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.ProcessKind;

import java.util.List;
import java.util.stream.Stream;

/**
 * A server that runs, and the client of its players.
 *
 * @param clusterOrNull the nodes of Muster; null for other servers.
 * @param processOrNull null for separate nodes.
 */
record StartedServer(PlayServer server, ArenaClient client, LocalCluster clusterOrNull, ProcessHandle processOrNull)
{
    /** Returns the processes that run some kinds of node, or the only process. */
    List<ProcessHandle> processes(final ProcessKind... kinds)
    {
        return processOrNull != null ? List.of(processOrNull) :
            Stream.of(kinds).flatMap((kind) -> clusterOrNull.nodes(kind).stream())
                .map((node) -> node.process().orElseThrow()).distinct().toList();
    }

    /** Returns the sum of a counter over the nodes of Muster. */
    long sum(final String counter)
    {
        return clusterOrNull.nodes().stream().mapToLong((node) -> clusterOrNull.status(node).orElseThrow(
            () -> ErrorCode.LOAD_ENDED.exception(node + " does not reply")).number(counter)).sum();
    }
}
