package io.muster.operations.operate.node;

import io.muster.node.machine.ProcessIds;
import io.muster.operations.local.FrontProcess;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.util.List;
import java.util.stream.Stream;

/** Starts and stops the processes of a cluster. */
public interface NodeControl
{
    /** Returns the cluster with its present processes. */
    LocalCluster cluster();

    /** Returns the nodes that stop with the process of a node: both of a front process, its game node first. */
    default List<LocalNode> nodesOfProcess(final LocalNode node)
    {
        return isOfFront(node) ? Stream.of(ProcessKind.GAME, ProcessKind.SESSION)
            .flatMap((kind) -> cluster().nodes(kind).stream())
            .filter((other) -> other.spec().number() == node.spec().number()).toList() : List.of(node);
    }

    /** True if a name, such as {@code front-1} or {@code front}, stands for the process of a game node. */
    default boolean isFrontNamed(final LocalNode node, final String name)
    {
        return node.spec().kind() == ProcessKind.GAME &&
            (name.equals(FrontProcess.WORD) || name.equals(FrontProcess.nameOf(node.spec().number()))) &&
                isOfFront(node);
    }

    /** True if a node runs in a front process. */
    default boolean isOfFront(final LocalNode node)
    {
        return node.spec().isOfFront();
    }

    /** Stops a node, and waits until its process has ended. */
    void stop(LocalNode node);

    /**
     * Starts a node, after it has stopped if it runs, and waits for the new process. The node starts even if this
     * process ends meanwhile.
     *
     * @param build the name of a build, or null for the same as before.
     */
    void restart(LocalNode node, String build);

    /** Checks that a build can be started. @throws io.muster.node.error.CodedException HOST_REFUSED. */
    void requireBuild(LocalNode node, String build);

    /** Returns the epoch time at which the process of a node has started, or 0 if it does not run. */
    default long startedMs(final LocalNode node)
    {
        return node.process().filter((process) -> node.isAlive()).map(ProcessIds::startMs).orElse(0L);
    }

    /** Returns the name of the build of a node's process. */
    String build(LocalNode node);

    /** Returns the error for which a node has ended by itself after its last start, or null. */
    String failure(LocalNode node);
}
