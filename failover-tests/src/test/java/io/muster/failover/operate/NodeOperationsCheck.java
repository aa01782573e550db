package io.muster.failover.operate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.console.local.BackgroundCluster;
import io.muster.console.local.LocalCluster;
import io.muster.console.local.LocalNode;
import io.muster.console.local.ProcessKind;
import io.muster.console.operate.Operation;
import io.muster.console.operate.OperationClient;
import io.muster.failover.MusterProcess;
import io.muster.failover.upgrade.NextRelease;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import static io.muster.failover.operate.Operator.COMMAND_S;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The commands that stop, start, roll and upgrade nodes, in the cluster of {@link OperatorsTest}. */
final class NodeOperationsCheck
{
    private static final String QUICKLY = " --settle 0s --grace 3s --yes";

    private final Operator operator;

    NodeOperationsCheck(final Operator operator)
    {
        this.operator = operator;
    }

    private LocalCluster cluster()
    {
        return operator.cluster();
    }

    void shouldStopAndReplaceAMasterButKeepTheQuorum() throws IOException
    {
        final JsonNode stop = new ObjectMapper().readTree(operator.run("stop master-0 --yes --json"));
        assertEquals("stop done", stop.path("kind").asText() + " " + stop.path("state").asText());
        assertFalse(cluster().node(ProcessKind.MASTER, 0).isAlive());

        operator.expectError(4, "M0322 master-0 is not ready, so master-1 must run", "stop master-1 --yes");
        operator.expectError(2, "M0323 ", "replace master-0 --yes");

        final String replaced = operator.run("replace master-0 --confirm master-0");
        assertTrue(replaced.endsWith("master-0 has copied the data of the others and is ready.\n"), replaced);
        operator.expectError(2, ErrorCode.NODE_UNKNOWN.code(), "stop game-7 --yes");
    }

    /** The hook of a supervisor works with the settings file of its node alone. */
    void shouldPrepareTheStopOfANode()
    {
        final LocalNode leader = cluster().awaitLeader();
        final String left = leave(leader);
        assertTrue(left.matches("master-\\d leads now.\nThe others can do without " + leader + ".*\n"), left);
        assertNotEquals(leader.name(), cluster().awaitLeader().name());

        final LocalNode session = cluster().node(ProcessKind.SESSION, 1);
        assertEquals("Node " + session.spec().nodeId() + " is empty. Its process can stop.\n", leave(session));
        assertFalse(cluster().probe(session, "/readyz"), "it takes no players");

        operator.run("drain session-1 --spread 0s --stop --yes");
        assertFalse(cluster().node(ProcessKind.SESSION, 1).isAlive());

        operator.run("replace session-2 --by session-1 --yes");
        assertTrue(processes().containsKey("session-1") && !processes().containsKey("session-2"));
        assertEquals("session-2 is ready.\n", operator.run("start session-2"));
    }

    private String leave(final LocalNode node)
    {
        return operator.run("leave --self --config data/conf/" + node + ".conf");
    }

    void shouldStopARollAtABuildThatDoesNotStart() throws IOException
    {
        final Path build = Files.createDirectories(operator.data().resolve("builds/broken"));
        Files.writeString(build.resolve("muster"),
            "#!/bin/sh\necho 'muster: M0106 session.limit has no value'; exit 2\n");
        Files.setPosixFilePermissions(build.resolve("muster"), PosixFilePermissions.fromString("rwxr-xr-x"));
        final Map<String, Long> before = processes();

        final String error = operator.expectError(6, "M0325 ", "roll --all --build broken --yes");
        assertTrue(error.contains("(0 of 9 done): ") && error.contains("M0106"), error);
        operator.expectError(4, ErrorCode.ROLL_UNFINISHED.code(), "roll --all --build broken --yes");
        assertEquals(8, before.entrySet().stream().filter(processes().entrySet()::contains).count(), "one has changed");

        operator.run("roll --abort op-" + lastRoll().id() + QUICKLY);
        cluster().nodes().forEach((node) -> assertTrue(cluster().probe(node, "/readyz"), node::name));
    }

    /** The console dies, and another one continues the roll. Afterwards all nodes run the next release. */
    void shouldContinueARollAfterTheConsoleWasKilled()
    {
        final Map<String, Long> before = processes();
        final MusterProcess console = operator.start("roll --all --build next" + QUICKLY);
        Await.until(COMMAND_S, console::text, () -> console.out().contains(" ready after "));
        console.process().destroyForcibly();
        final long id = lastRoll().id();
        Await.until(COMMAND_S, () -> "the end of the lease of op-" + id, () -> lastRoll().state().equals("paused"));
        cluster().nodes().forEach(cluster()::awaitHealthy);
        final Map<String, Long> between = processes();
        operator.expectError(4, "M0307 roll op-" + id, "demote --yes --wait 2s");

        final String resumed = operator.run("roll --data none --hosts data/conf/hosts.json --resume " + id + QUICKLY);

        assertTrue(resumed.contains("9 of 9 nodes restarted (roll op-" + id + ")"), resumed);
        final Map<String, Long> after = processes();
        before.forEach((name, pid) -> assertNotEquals(pid, after.get(name), name));
        new OperationClient(cluster()).find("kind=drain", 4)
            .forEach((drain) -> assertEquals(id, drain.number("partOf"), drain.row()::toString));
        assertTrue(between.entrySet().stream().anyMatch(after.entrySet()::contains), "none is restarted twice");
    }

    /** A replica whose digest differs from that of the others would stop, and its host would count a restart. */
    void shouldGoBackAndFinalizeAnUpgrade()
    {
        final String finalize = "upgrade finalize " + NextRelease.VERSION + " --confirm " + NextRelease.VERSION;
        final int restartsBefore = restarts();
        operator.run("roll master-0 session-1 --build default" + QUICKLY);
        if (cluster().awaitLeader().spec().number() != 0)
        {
            operator.run("promote master-0 --wait 30s --yes");
        }
        operator.run("snapshot");
        operator.expectError(4, "M0316 master-0 runs ", finalize);

        operator.run("roll master-0 --build next" + QUICKLY);
        operator.expectError(4, "M0328 session-1 runs ", finalize);
        operator.run("roll session-1 --build next" + QUICKLY);
        operator.expectError(4, ErrorCode.BACKUP_NEEDED.code(), finalize);
        backUpWithTheNextRelease();
        operator.expectError(2, "M0323 ", "upgrade finalize " + NextRelease.VERSION);
        assertEquals("The cluster has feature level " + NextRelease.LEVEL + ". The upgrade to " + NextRelease.VERSION +
            " is final.\n", operator.run(finalize));
        assertEquals(restartsBefore, restarts());

        final String error =
            operator.expectError(3, ErrorCode.NODE_FAILED.code(), "restart master-0 --build default --yes");
        assertTrue(error.contains("M0360 the cluster was raised to feature level " + NextRelease.LEVEL), error);
        operator.run("restart master-0 --build next --yes");
    }

    /** The log has messages of the next release, which the tools of this one do not replay. */
    private void backUpWithTheNextRelease()
    {
        final MusterProcess backup = MusterProcess.start(operator.folder(),
            List.of(operator.data().resolve("builds/next/muster").toString(), "backup", "run", "--to", "backups"));
        assertEquals(0, backup.awaitEnd(COMMAND_S).exitStatus(), backup::text);
    }

    private int restarts()
    {
        return BackgroundCluster.file(operator.data()).nodes().stream().mapToInt((node) -> node.restarts()).sum();
    }

    private Operation lastRoll()
    {
        final List<Operation> rolls = new OperationClient(cluster()).find("kind=roll", 1);
        return rolls.get(0);
    }

    private Map<String, Long> processes()
    {
        final Map<String, Long> processes = new TreeMap<>();
        cluster().nodes().stream().filter(LocalNode::isAlive)
            .forEach((node) -> processes.put(node.name(), node.process().orElseThrow().pid()));
        return processes;
    }
}
