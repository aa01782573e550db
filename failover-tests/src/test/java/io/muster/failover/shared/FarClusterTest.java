package io.muster.failover.shared;

import io.muster.failover.operate.Operator;
import io.muster.node.Await;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Commands have the same effect in each of the four ways to name the cluster. */
@OnSharedCluster
class FarClusterTest
{
    private final Operator operator;

    FarClusterTest(final SharedCluster cluster)
    {
        operator = cluster.operator;
        operator.awaitApi();
    }

    @Test
    void shouldChangeAQueueThroughTheAdminApi()
    {
        final Path rules = Path.of(System.getProperty("muster.root"), "docs/examples/duel.json");

        assertEquals("Version 1 of far is in force.\n",
            operator.runRemote("queue put far " + rules + " --game connect-four --reason trial"));
        awaitOutput("queue list --hosts data/conf/hosts.json", "far +1 +open");
        assertEquals("No differences.\n", operator.runRemote("queue diff far " + rules));
        assertTrue(operator.runRemote("queue pause far").startsWith("far is paused."));
        awaitOutput("queue list --config data/conf/master-0.conf", "far +1 +paused");
        assertTrue(operator.runRemote("queue delete far").startsWith("far is deleted."));

        awaitOutput("operations", "queue +far +done .* trial ");
        awaitOutput("audit --where kind=queue", "queue +far +done .*via=api role=admin state=paused");
    }

    @Test
    void shouldReadTheSameInEachWay()
    {
        for (final String command : List.of("upgrade status", "find rooms --explain", "settings list", "token list"))
        {
            final String near = operator.run(command);
            assertEquals(near, operator.run(command + " --hosts data/conf/hosts.json"));
            assertEquals(near, operator.run(command + " --config data/conf/game-1.conf"));
            assertEquals(near, operator.runRemote(command));
        }
    }

    /** Replicas and match nodes may be slightly behind. */
    private void awaitOutput(final String command, final String pattern)
    {
        Await.until(Operator.COMMAND_S, () -> pattern + " in\n" + operator.run(command),
            () -> Pattern.compile(pattern).matcher(operator.run(command)).find());
    }
}
