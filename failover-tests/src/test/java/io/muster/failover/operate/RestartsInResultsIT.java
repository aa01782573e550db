package io.muster.failover.operate;

import io.muster.codecs.OperationKind;
import io.muster.console.Muster;
import io.muster.operations.cluster.DirectCluster;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.OperationTarget;
import io.muster.operations.progress.WaitNotice;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.PrintWriter;
import java.io.StringWriter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The result of an operation names a master that has restarted during it. */
@Tag("operators")
class RestartsInResultsIT
{
    private final StringWriter err = new StringWriter();

    @Test
    void shouldNameAMasterThatWasKilledDuringAnOperation()
    {
        final ClusterPlan plan = ClusterPlan.temporary().mastersOnly();
        Operator.PATIENT.stream().filter((setting) -> setting.startsWith("master."))
            .forEach((setting) -> plan.with(ProcessKind.MASTER, setting.split("=")[0], setting.split("=")[1]));
        try (LocalCluster cluster = new LocalCluster(plan, true))
        {
            cluster.start();
            final LocalNode leader = cluster.awaitLeader();
            final LocalNode follower = cluster.nodes().stream().filter((it) -> it != leader).findFirst().orElseThrow();
            final String config = leader.spec().config().toString();
            for (int i = 0; i < 3; i++)
            {
                run("snapshot", "--config", config);
            }

            final Operation ended = restartDuringAnOperation(cluster, follower);

            final String sentence = "Restarted during " + ended + ": " + follower + ".";
            assertEquals("[\"" + follower + "\"]", ended.row().path("restarted").toString());
            assertTrue(err.toString().contains(sentence), err::toString);
            assertTrue(run("operation", "op-" + ended.id(), "--config", config).contains(sentence));
        }
    }

    private Operation restartDuringAnOperation(final LocalCluster cluster, final LocalNode master)
    {
        return new DirectCluster(cluster, () -> cluster, new WaitNotice(new PrintWriter(err))).operations().run(
            OperationRequest.of(OperationKind.BACKUP, OperationTarget.CLUSTER, ""), (operation, progress) ->
            {
                cluster.kill(master);
                cluster.restart(master);
                cluster.awaitHealthy(master);
                return "";
            });
    }

    private static String run(final String... command)
    {
        final StringWriter output = new StringWriter();
        assertEquals(0, Muster.run(new PrintWriter(output), new PrintWriter(output), command), output::toString);
        return output.toString();
    }
}
