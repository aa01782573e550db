package io.muster.failover.shared;

import io.muster.codecs.OperationKind;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.operate.Operator;
import io.muster.failover.operate.StudioProject;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import io.muster.operations.operate.OperationClient;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.OperationTarget;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

@OnSharedCluster
class DeployTest
{
    @Test
    void shouldReleaseAProjectWhileItsGameRunsAndGoBack(final SharedCluster cluster) throws IOException
    {
        final Operator operator = cluster.operator;
        final StudioProject project = StudioProject.in(operator.folder());
        project.write("src/test/java/CounterTest.java", "").write("mvnw", "exit 1");
        assertTrue(operator.execute("deploy counter --force").hasError(ErrorCode.TESTS_FAILED));
        assertFalse(operator.run("area").contains("yard"));
        final String first = StudioProject.versionIn(operator.run("deploy counter --force --no-tests"));
        project.write("mvnw", "exit 0");
        final long old = enter(cluster, "Deploya");

        project.write("config/steps.json", "{\n\"size\": \"two\"}");
        assertTrue(operator.execute("config put counter/config/steps.json").err().contains("config/steps.json:2"));
        project.write("config/steps.json", "{\"size\": 2}");
        final String second = StudioProject.versionIn(operator.runRemote("config put counter/config/steps.json"));

        assertEquals(List.of(first, second), versionsOf(operator, old, enter(cluster, "Deployo")));
        operator.run("move " + old);
        assertEquals(List.of(first), versionsOf(operator, old));
        assertTrue(operator.run("versions").matches("(?s).*" + second + " +current.*" + first + " +former.*"));

        project.withSource("sum", "total");
        assertTrue(operator.runRemote("deploy counter --dry-run").contains("could not play counter: state.sum"));

        final OperationClient operations = new OperationClient(operator.cluster());
        final long interrupted = operations.begin(OperationRequest
            .of(OperationKind.DEPLOY, OperationTarget.CLUSTER, "killed").withOptions("&leaseMs=1000")).id();
        Await.until(Operator.COMMAND_S, () -> "a pause", () -> operations.find(interrupted).state().equals("paused"));
        operator.runRemote("rollback");
        assertEquals("cancelled", operations.find(interrupted).state());
        assertEquals("{\"size\": 1}", operator.run("config get steps").strip());
        assertTrue(operator.run("area").contains("yard"));
        assertTrue(operator.execute("rollback").err().contains("deletes the area yard"));
        assertFalse(operator.run("area").contains("yard"));
    }

    private static long enter(final SharedCluster cluster, final String name)
    {
        final TestPlayer player = cluster.players.login(name);
        player.player().rooms().create(StudioProject.GAME);
        cluster.players.await(player::isSeated, player);
        return player.player().instanceId();
    }

    private static List<String> versionsOf(final Operator operator, final long... instanceIds)
    {
        return LongStream.of(instanceIds).mapToObj((id) ->
            operator.awaitApi().get("/v1/instances?where=id=" + id).at("/items/0/version").asText()).toList();
    }
}
