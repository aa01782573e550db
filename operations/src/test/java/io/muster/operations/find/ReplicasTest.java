package io.muster.operations.find;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.QueryExplainedEncoder;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.MasterMembers;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.PortBlock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class ReplicasTest
{
    private static final int OK = 200;
    private static final int NOT_READY = 503;

    private final PortBlock ports = PortBlock.claim();
    private final MasterMembers members = MasterMembers.parse(
        "0=127.0.0.1:" + ports.port(0) + ",1=127.0.0.1:" + ports.port(10) + ",2=127.0.0.1:" + ports.port(20));
    private final LocalCluster cluster = LocalCluster.ofMasters(members, Path.of(""));
    private final Replicas replicas = new Replicas(cluster, cluster.nodes());
    private final List<HttpServer> pages = new ArrayList<>();

    @AfterEach
    void stop()
    {
        pages.forEach((page) -> page.stop(0));
        ports.close();
    }

    @Test
    void shouldSkipAReplicaThatReplaysItsLog() throws IOException
    {
        serve(0, NOT_READY, 100);
        serve(1, OK, 900);
        serve(2, OK, 920);

        expectReply(1, 900);
    }

    @Test
    void shouldSkipAReplicaThatBecomesReadyJustAfterItsReply() throws IOException
    {
        serve(0, NOT_READY, OK, 100);
        serve(1, OK, 900);

        expectReply(1, 900);
    }

    @Test
    void shouldNotGoBackToAReadyReplicaThatHasJustStarted() throws IOException
    {
        serve(1, OK, 900);
        expectReply(1, 900);
        serve(0, OK, 100);

        expectReply(1, 900);
    }

    @Test
    void shouldGoBackIfAllReplicasWereRestored() throws IOException
    {
        serve(2, OK, 900);
        expectReply(2, 900);
        pages.remove(0).stop(0);
        serve(0, OK, 100);
        serve(1, OK, 120);

        expectReply(1, 120);
    }

    @Test
    void shouldTakeTheLatestStateWhileNoMasterLeads() throws IOException
    {
        serve(0, NOT_READY, 100);
        serve(2, NOT_READY, 900);

        expectReply(2, 900);
    }

    @Test
    void shouldReportThatNoReplicaReplies()
    {
        assertEquals(ErrorCode.REPLICAS_UNREACHABLE,
            assertThrows(CodedException.class, () -> replicas.apply(new byte[1])).error());
    }

    private void expectReply(final int memberId, final long position)
    {
        assertEquals(position, QueryReply.of(replicas.apply(new byte[1])).position());
        assertEquals(memberId, replicas.respondingReplica().spec().number());
    }

    private void serve(final int memberId, final int readiness, final long position) throws IOException
    {
        serve(memberId, readiness, readiness, position);
    }

    private void serve(final int memberId, final int beforeQuery, final int afterQuery, final long position)
        throws IOException
    {
        final AtomicInteger readiness = new AtomicInteger(beforeQuery);
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        final int end = new QueryExplainedEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .position(position).text("a plan").limit();
        final LocalNode master = cluster.nodes().get(memberId);
        final HttpServer page = HttpServer.create(new InetSocketAddress("127.0.0.1", master.spec().statusPort()), 0);
        page.createContext("/readyz", (exchange) -> reply(exchange, readiness.get(), new byte[1]));
        page.createContext("/query", (exchange) ->
        {
            readiness.set(afterQuery);
            reply(exchange, OK, Arrays.copyOf(buffer.byteArray(), end));
        });
        page.start();
        pages.add(page);
    }

    private static void reply(final HttpExchange exchange, final int status, final byte[] body) throws IOException
    {
        exchange.getRequestBody().readAllBytes();
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}
