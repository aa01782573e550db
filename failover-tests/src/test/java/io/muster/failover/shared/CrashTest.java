package io.muster.failover.shared;

import io.muster.client.request.InstanceOptions;
import io.muster.failover.node.TestPlayer;
import io.muster.operations.cluster.AdminClient;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@OnSharedCluster
class CrashTest
{
    @Test
    void shouldListACrashWithACommandThatReplaysIt(final SharedCluster cluster)
    {
        final TestPlayer cora = cluster.players.login("cora");
        cora.player().rooms().create(Puppet.NAME);
        cluster.players.await(cora::isSeated, cora);
        final long instanceId = cora.player().instanceId();
        final DirectBuffer order = Puppet.bytesOf("throw no such card");

        cora.player().input(order, 0, order.capacity());

        final String listed = awaitOutput(cluster, "crashes " + instanceId, "Puppet.input(");
        assertTrue(listed.startsWith("instance " + instanceId + " of puppet threw in tick "), listed);
        assertTrue(listed.contains("java.lang.IllegalStateException: no such card"), listed);
        assertEquals(listed, cluster.operator.runRemote("crashes " + instanceId));
        final String replay = listed.replaceFirst("(?s).*replay: ./muster ([^\n]*).*", "$1");
        assertTrue(awaitOutput(cluster, replay, "the crash is reproduced").contains("no such card"));
    }

    @Test
    void shouldListAGameThatFailsToStartAndAskForAttention(final SharedCluster cluster)
    {
        final AdminClient api = cluster.operator.awaitApi();
        final TestPlayer cody = cluster.players.login("cody");

        cody.player().rooms().create(Puppet.NAME, InstanceOptions.DEFAULT.parameters("throw no map".getBytes(UTF_8)));

        final String listed = awaitOutput(cluster, "crashes --where kind=not-started", "no map");
        assertTrue(listed.contains(" of puppet failed to start"), listed);
        cluster.players.await(() -> api.get("/v1/monitor").path("alerts").findValuesAsText("text")
            .contains("The game puppet has crashed"), cody);
    }

    /** Replicas and captures are slightly behind, so the command is repeated. */
    private static String awaitOutput(final SharedCluster cluster, final String command, final String text)
    {
        cluster.players.await(() -> cluster.operator.execute(command).out().contains(text));
        return cluster.operator.run(command);
    }
}
