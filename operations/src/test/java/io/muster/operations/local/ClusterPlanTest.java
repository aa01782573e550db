package io.muster.operations.local;

import io.muster.operations.host.ClusterFile;
import io.muster.operations.host.ClusterFile.ProcessEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ClusterPlanTest
{
    /** Name, id and status port of the nodes of the releases. Stored data and the tools of operators rely on them. */
    private static final List<String> RELEASED = List.of(
        "master-0 0 20007", "master-1 1 20017", "master-2 2 20027", "session-1 11 20032", "session-2 12 20042",
        "game-1 21 20052", "game-2 22 20062", "match-1 31 20072", "match-2 32 20082");

    @TempDir
    private Path folder;

    private ClusterPlan plan()
    {
        return new ClusterPlan(folder, folder, PortBlock.at(20_000)).withAllKinds();
    }

    private static String describe(final NodeSpec spec)
    {
        return spec.name() + " " + spec.nodeId() + " " + spec.statusPort();
    }

    @Test
    void shouldKeepTheReleasedIdsAndPorts()
    {
        final ClusterPlan plan = plan();
        final List<String> nodes = plan.nodes().stream().map(ClusterPlanTest::describe).toList();

        assertTrue(nodes.containsAll(RELEASED), nodes::toString);
        assertEquals(20_033, plan.nodes(ProcessKind.SESSION).get(0).tcpPort());
        assertEquals(20_090, plan.ports().adminPort());
        assertEquals(20_095, plan.hostPort());
    }

    @Test
    void shouldAssignUniqueIdsAndPortsToTheNodesOfEveryKind()
    {
        final List<NodeSpec> nodes = plan().matching().nodes();

        assertEquals(Stream.of(ProcessKind.values()).mapToInt(ProcessKind::count).sum(), nodes.size());
        assertEquals(nodes.size(), nodes.stream().map(NodeSpec::nodeId).distinct().count());
        assertEquals(nodes.stream().flatMapToInt(NodeSpec::ports).count(),
            nodes.stream().flatMapToInt(NodeSpec::ports).distinct().count());
    }

    /** The host agent moves the entry of a restarted node to the end of the file. */
    @Test
    void shouldFindOnlyTheNodesThatAnEarlierBuildStarted()
    {
        new ClusterFile(folder.toString(), 20_000, null, Stream.of("game-2", "admin", "master-1", "session-1")
            .map((name) -> ProcessEntry.of(name, ProcessHandle.current())).toList()).write(folder);

        assertEquals(List.of("master-1 1 20017", "session-1 11 20032", "game-2 22 20062"),
            BackgroundCluster.find(folder).nodes().stream().map((node) -> describe(node.spec())).toList());
    }

    @Test
    void shouldRollTheMastersFirstAndTheSessionNodesLast()
    {
        final List<ProcessKind> order = ProcessKind.inRollOrder();

        assertEquals(ProcessKind.MASTER, order.get(0));
        assertEquals(ProcessKind.SESSION, order.get(order.size() - 1));
    }
}
