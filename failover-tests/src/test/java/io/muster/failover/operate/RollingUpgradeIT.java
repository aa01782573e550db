package io.muster.failover.operate;

import io.muster.build.FirstStart;
import io.muster.failover.MusterProcess;
import io.muster.failover.upgrade.NextRelease;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.BackgroundCluster;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.OperationClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static io.muster.failover.operate.Operator.COMMAND_S;
import static io.muster.failover.operate.Operator.QUICKLY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Rolls to the next release while players play. */
@Tag("upgrades")
class RollingUpgradeIT
{
    private final PortBlock ports = PortBlock.claim();

    private Operator operator;

    @BeforeEach
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) final Path folder) throws IOException
    {
        operator = new Operator(folder);
        NextRelease.install(operator.data().resolve("builds/next"));
        FirstStart.run(() -> operator.up(ports));
    }

    @AfterEach
    void stop()
    {
        try (ports)
        {
            operator.downIfUp();
        }
    }

    @Test
    void shouldResumeARollAndRunMixedBuildsUnderLoadUntilTheUpgradeIsFinal()
    {
        operator.whilePlayersPlay(() ->
        {
            final int restartsBefore = restarts();
            killTheConsoleAndResume();
            goBackAndFinalize(restartsBefore);
        });
    }

    private void killTheConsoleAndResume()
    {
        final Map<String, Long> before = operator.processes();
        final MusterProcess console = operator.start("roll --all --build next" + QUICKLY);
        Await.until(COMMAND_S, console::text, () -> console.out().contains(" ready after "));
        console.process().destroyForcibly();
        final long id = operator.lastRoll().id();
        Await.until(COMMAND_S, () -> "the end of the lease of op-" + id,
            () -> operator.lastRoll().state().equals("paused"));
        cluster().nodes().forEach(cluster()::awaitHealthy);
        final Map<String, Long> between = operator.processes();
        operator.expectError(4, "M0307 roll op-" + id, "demote --yes --wait 2s");

        final String resumed = operator.run("roll --data none --hosts data/conf/hosts.json --resume " + id + QUICKLY);

        final int nodes = before.size();
        assertTrue(resumed.contains(nodes + " of " + nodes + " nodes restarted (roll op-" + id + ")"), resumed);
        assertTrue(operator.run("audit --where kind=start").contains("resume roll op-" + id));
        final Map<String, Long> after = operator.processes();
        before.forEach((name, pid) -> assertNotEquals(pid, after.get(name), name));
        new OperationClient(cluster()).find("kind=drain", 4)
            .forEach((drain) -> assertEquals(id, drain.number("partOf"), drain.row()::toString));
        assertTrue(between.entrySet().stream().anyMatch(after.entrySet()::contains), "none is restarted twice");
    }

    /** A replica whose digest differs from that of the others would stop, and its host would count a restart. */
    private void goBackAndFinalize(final int restartsBefore)
    {
        final String finalize = "upgrade finalize " + NextRelease.VERSION + " --confirm " + NextRelease.VERSION;
        operator.run("roll master-0 session-1 --build default" + QUICKLY);
        if (cluster().awaitLeader().spec().number() != 0)
        {
            operator.promote(cluster().node(ProcessKind.MASTER, 0), "promote master-0 --wait 30s --timeout 2m --yes");
        }
        operator.run("snapshot");
        operator.expectError(4, "M0316 master-0 runs ", finalize);

        operator.run("roll master-0 --build next" + QUICKLY);
        operator.expectError(4, "M0328 session-1 runs ", finalize);
        operator.run("roll session-1 --build next" + QUICKLY);
        final String shortage =
            operator.expectError(2, ErrorCode.VALUE_REFUSED.code(), "settings set master.usersMax 50000000");
        assertTrue(shortage.contains("-XX:MaxDirectMemorySize="), shortage);
        operator.run("settings set master.usersMax 10000");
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

    private LocalCluster cluster()
    {
        return operator.cluster();
    }
}
