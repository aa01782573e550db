package io.muster.failover.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.build.FirstStart;
import io.muster.console.crash.CrashesCommand;
import io.muster.failover.MusterProcess;
import io.muster.failover.shared.Puppet;
import io.muster.failover.shared.PuppetJar;
import io.muster.operations.find.CrashReader;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A game that would end its node. The node stops the step if it can. Otherwise it names the instance, and exits with a
 * status that restarts it.
 */
@Tag("nodes")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FatalFaultIT
{
    private static final int COMMAND_S = 120;

    @TempDir
    private static Path dir;
    private static LocalCluster processes;
    private static TestCluster cluster;

    @BeforeAll
    static void start() throws IOException
    {
        processes = new LocalCluster(ClusterPlan.temporary().capturing().games(PuppetJar.writeTo(dir).toString())
            .with(ProcessKind.MASTER, "master.leaderTimeout", "5s")
            .with(ProcessKind.MASTER, "master.canvassTimeout", "10s")
            .with(ProcessKind.MASTER, "master.lease", "60s"), true);
        FirstStart.run(processes::start);
        cluster = new TestCluster(processes);
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.closeAll(cluster, processes);
    }

    @Order(1)
    @ParameterizedTest
    @CsvSource({"spin, the step has not ended after", "quit, the game has called exit(0)"})
    void shouldEndOnlyTheInstanceOfAStoppedStepAndReplayIt(final String order, final String cause)
    {
        final TestPlayer player = cluster.login(order);
        player.player().rooms().create(Puppet.NAME);
        cluster.await(player::isSeated, player);
        final long instanceId = player.player().instanceId();

        player.player().input(Puppet.bytesOf(order), 0, order.length());

        final CrashReader crashes = new CrashReader(processes);
        cluster.await(() -> !player.isSeated() && !crashes.newest("id=" + instanceId, 1).isEmpty(), player);
        final JsonNode crash = crashes.of(instanceId);
        assertContains(CrashesCommand.textOf(crash), cause, "Puppet.input(",
            "in input 1 of user " + player.player().userId() + " in seat 0");
        assertTrue(processes.nodes(ProcessKind.GAME).stream().allMatch(LocalNode::isAlive));
        final MusterProcess replay = run(crash.path("replay").asText().replace("./muster ", ""));
        assertContains(replay.out(), cause, "the crash is reproduced");
    }

    /** Each case ends one of the two game nodes. */
    @Order(2)
    @ParameterizedTest
    @CsvSource({"exit, System.exit was called", "hoard, java.lang.OutOfMemoryError"})
    void shouldNameTheInstanceInTheLogTheListAndTheReplay(final String order, final String cause)
    {
        final TestPlayer player = cluster.login(order);
        player.player().rooms().create(Puppet.NAME);
        cluster.await(player::isSeated, player);
        final long instanceId = player.player().instanceId();
        final List<LocalNode> running = processes.nodes(ProcessKind.GAME).stream().filter(LocalNode::isAlive).toList();

        player.player().input(Puppet.bytesOf(order), 0, order.length());

        cluster.await(() -> running.stream().anyMatch((node) -> node.exitStatus().isPresent()), player);
        final LocalNode ended = running.stream().filter((node) -> !node.isAlive()).findFirst().orElseThrow();
        assertEquals(3, ended.exitStatus().orElseThrow(), ended::logText);
        assertContains(ended.logText(), "M0860", "in the game of instance " + instanceId + ",", cause);

        final CrashReader crashes = new CrashReader(processes);
        cluster.await(() -> !crashes.newest("id=" + instanceId, 1).isEmpty(), player);
        final JsonNode crash = crashes.of(instanceId);
        assertContains(CrashesCommand.textOf(crash), "of puppet ended its node", cause, "Puppet.input(");

        final MusterProcess replay = run(crash.path("replay").asText().replace("./muster ", ""));
        assertEquals(3, replay.exitStatus(), replay::text);
        assertContains(replay.err(), "M0860 instance " + instanceId + " has a fatal fault", cause);
        assertContains(run("log dump " + crash.path("capture").asText() + " --instance " + instanceId).out(),
            "payload=\"" + order + '"');
    }

    /** Limits the heap, since the replay fills it too. */
    private static MusterProcess run(final String command)
    {
        return MusterProcess.start(dir, MusterProcess.inShell("export JAVA_TOOL_OPTIONS=-Xmx256m", command.split(" ")))
            .awaitEnd(COMMAND_S);
    }

    private static void assertContains(final String text, final String... parts)
    {
        Stream.of(parts).forEach((part) -> assertTrue(text.contains(part), () -> part + " is missing in:\n" + text));
    }
}
