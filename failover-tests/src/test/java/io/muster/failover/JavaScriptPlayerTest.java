package io.muster.failover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.console.local.ClusterPlan;
import io.muster.console.local.LocalCluster;
import io.muster.console.local.LocalNode;
import io.muster.console.local.NodeSpec;
import io.muster.console.local.ProcessKind;
import io.muster.node.Await;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A player in another language needs only the schema: this one is written in JavaScript. */
public abstract class JavaScriptPlayerTest
{
    private static final Path ROOT = Path.of(System.getProperty("muster.root"));
    private static final Path PLAYER = ROOT.resolve("failover-tests/src/test/js/player.mjs");
    private static final Path SCHEMAS = ROOT.resolve("codecs/src/main/sbe");
    private static final String MOVE_MS = "200";
    private static final long SEATS_MS = 30_000;

    @TempDir
    private Path folder;
    private final LocalCluster cluster;

    protected JavaScriptPlayerTest(final LocalCluster cluster)
    {
        this.cluster = cluster;
    }

    /** Makes all session nodes report the URL of the first one, as if it were a load balancer. */
    public static void prepare(final ClusterPlan plan)
    {
        final NodeSpec first = plan.nodes().stream()
            .filter((node) -> node.kind() == ProcessKind.SESSION).findFirst().orElseThrow();
        plan.with(ProcessKind.SESSION, "session.playerWebSocketUrl", "\"" + webSocketUrl(first) + "\"");
    }

    @BeforeAll
    static void requireNode()
    {
        MusterProcess.assumeInstalled("node");
    }

    @Test
    void shouldPlayOverWebSocketAtTheUrlOfTheNodes() throws IOException
    {
        final LocalNode second = cluster.nodes(ProcessKind.SESSION).get(1);
        final JsonNode result = resultOf(start(webSocketUrl(second.spec())));
        assertTrue(result.path("moves").asInt() >= 7, result::toString);
        assertEquals(0, cluster.status(second).orElseThrow().number("users"), "all players use the URL");
    }

    @Test
    void shouldContinueOnAnotherNodeWhenItsNodeStops() throws IOException
    {
        final LocalNode node = cluster.nodes(ProcessKind.SESSION).get(0);
        final MusterProcess players = start("tcp://" + node.spec().host() + ":" + node.spec().tcpPort(), MOVE_MS);
        Await.within(SEATS_MS, () -> players.out().contains("both players have a seat"));
        cluster.stop(node);
        try
        {
            final JsonNode result = resultOf(players);
            assertEquals(1, result.path("reconnects").asInt(), players::text);
            assertEquals(2, result.path("sessionNodes").asInt(), players::text);
        }
        finally
        {
            cluster.restart(node);
            cluster.awaitHealthy(node);
        }
    }

    private MusterProcess start(final String... arguments)
    {
        return MusterProcess.start(folder, Stream.concat(
            Stream.of("node", "--experimental-websocket", PLAYER.toString(), SCHEMAS.toString()),
            Stream.of(arguments)).toList());
    }

    private static JsonNode resultOf(final MusterProcess players) throws IOException
    {
        players.awaitEnd(60);
        assertEquals(0, players.exitStatus(), players::text);
        final List<String> lines = players.out().lines().toList();
        return new ObjectMapper().readTree(lines.get(lines.size() - 1));
    }

    private static String webSocketUrl(final NodeSpec node)
    {
        return "ws://" + node.host() + ":" + node.webSocketPort() + "/play";
    }
}
