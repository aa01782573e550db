package io.muster.master.cluster;

import io.muster.codecs.UserEnteredDecoder;
import io.muster.node.Await;
import io.muster.node.settings.ThreadMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The timeouts of this cluster are so long that only a closed port can explain an early new leader. */
@Tag("masters")
class DeadLeaderIT
{
    private static final long BALLOT_S = 12;

    @TempDir
    Path dir;

    @ParameterizedTest
    @EnumSource(ThreadMode.class)
    void shouldKeepAPausedLeaderAndReplaceAKilledLeaderBeforeAnyTimeout(final ThreadMode mode)
    {
        final Map<String, String> settings = Map.of("master.leaderTimeout", "60s", "master.canvassTimeout", "120s",
            "master.electionTimeout", BALLOT_S + "s", "master.lease", "600s", "node.threads", mode.word());
        try (TestDriver driver = new TestDriver();
            MasterCluster cluster = new MasterCluster(dir, settings).start();
            ScriptedNode node = new ScriptedNode(driver.aeron, cluster.ingressEndpoints(), 1))
        {
            node.register(1);
            final int leader = cluster.awaitLeader();
            final long term = cluster.status(leader, "leadership_term");
            cluster.member(leader).suspend();
            Await.delay(1_000);
            cluster.member(leader).resume();
            enter(node, 1);
            assertEquals(term, cluster.status(cluster.awaitLeader(), "leadership_term"), cluster::output);

            final long killedNs = System.nanoTime();
            cluster.member(leader).kill();
            cluster.awaitLeader();
            assertTrue(System.nanoTime() - killedNs < TimeUnit.SECONDS.toNanos(BALLOT_S), cluster::output);
            enter(node, 2);
            assertEquals(term + 1, cluster.status(cluster.awaitLeader(), "leadership_term"), cluster::output);
        }
    }

    private static void enter(final ScriptedNode node, final int user)
    {
        node.send(EncodedCommands.userEnter(user, "user-" + user));
        node.awaitEvents(UserEnteredDecoder.TEMPLATE_ID, user);
    }
}
