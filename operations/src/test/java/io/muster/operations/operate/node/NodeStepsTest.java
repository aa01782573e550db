package io.muster.operations.operate.node;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.sun.net.httpserver.HttpServer;
import io.muster.node.error.CodedException;
import io.muster.node.settings.MasterMembers;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.OperationProgress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLongArray;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The conditions of a roll, with status pages whose values the test sets. */
class NodeStepsTest
{
    private static final long END = 200L << 20;

    private final PortBlock ports = PortBlock.claim();
    private final MasterMembers members = MasterMembers.parse(
        "0=127.0.0.1:" + ports.port(0) + ",1=127.0.0.1:" + ports.port(10) + ",2=127.0.0.1:" + ports.port(20));
    private final LocalCluster cluster = LocalCluster.ofMasters(members, Path.of(""));
    private final AtomicLongArray positions = new AtomicLongArray(new long[]{END, END, END});
    private final List<HttpServer> pages = new ArrayList<>();

    @BeforeEach
    void start() throws IOException
    {
        for (final LocalNode master : cluster.nodes())
        {
            final int id = master.spec().number();
            final HttpServer page =
                HttpServer.create(new InetSocketAddress("127.0.0.1", master.spec().statusPort()), 0);
            page.createContext("/", (exchange) ->
            {
                final byte[] body = JsonNodeFactory.instance.objectNode()
                    .put(NodeStatus.ROLE, id == 0 ? "leader" : "follower").put(NodeStatus.POSITION, positions.get(id))
                    .toString().getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
                exchange.close();
            });
            page.start();
            pages.add(page);
        }
    }

    @AfterEach
    void stop()
    {
        pages.forEach((page) -> page.stop(0));
        ports.close();
    }

    @Test
    void shouldNotStopAMasterWhileAnotherOneIsReadyButFarBehind()
    {
        final NodeSteps steps = new NodeSteps(new NoControl(cluster), OperationProgress.NONE, Duration.ofSeconds(1));
        final LocalNode follower = cluster.node(ProcessKind.MASTER, 1);
        positions.set(2, END / 2);

        final CodedException refusal = assertThrows(CodedException.class, () -> steps.awaitSafe(follower, Set.of()));
        assertEquals(
            "M0322 master-2 is 102,400 KiB behind the leader, so master-1 must run, after 1 s", refusal.getMessage());

        positions.set(2, END - 1_024);
        steps.awaitSafe(follower, Set.of());
    }

    @Test
    void shouldNotCountANodeThatAnotherOperationChanges()
    {
        final NodeSteps steps = new NodeSteps(new NoControl(cluster), OperationProgress.NONE, Duration.ZERO);
        final CodedException refusal = assertThrows(
            CodedException.class, () -> steps.awaitSafe(cluster.node(ProcessKind.MASTER, 1), Set.of("master-2")));
        assertEquals("M0322 another operation changes master-2, so master-1 must run", refusal.getMessage());
    }

    @Test
    void shouldRecognizeAChangingGameNodeByItsId(@TempDir final Path folder)
    {
        final LocalCluster planned = new LocalCluster(new ClusterPlan(folder, folder, ports), false);
        final NodeSteps steps = new NodeSteps(new NoControl(planned), OperationProgress.NONE, Duration.ZERO);
        final CodedException refusal = assertThrows(
            CodedException.class, () -> steps.awaitSafe(planned.node(ProcessKind.GAME, 1), Set.of("node-22")));
        assertTrue(refusal.getMessage().contains("another operation changes game-2"), refusal::getMessage);
    }

    /** Fails if a process is changed. */
    private record NoControl(LocalCluster cluster) implements NodeControl
    {
        @Override
        public void stop(final LocalNode node)
        {
            throw new UnsupportedOperationException();
        }

        @Override
        public void restart(final LocalNode node, final String build)
        {
            throw new UnsupportedOperationException();
        }

        @Override
        public void requireBuild(final LocalNode node, final String build)
        {
            throw new UnsupportedOperationException();
        }

        @Override
        public String build(final LocalNode node)
        {
            throw new UnsupportedOperationException();
        }

        @Override
        public String failure(final LocalNode node)
        {
            throw new UnsupportedOperationException();
        }
    }
}
