package io.muster.failover.fault.process;

import io.muster.console.Muster;
import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.operations.local.LocalNode;
import io.muster.replay.backup.BackupRun;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.stream.Collectors;

/** Replaces all masters by a backup while session nodes, game nodes and players continue. */
public final class RestoreMasters implements Fault
{
    private static final String HISTORY = "history_id";

    @Override
    public String name()
    {
        return "restore";
    }

    @Override
    public String description()
    {
        return "all masters are lost and restored from a backup; players log in as new users";
    }

    @Override
    public boolean endsUsers()
    {
        return true;
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final LocalNode[] masters = cluster.masters().toArray(LocalNode[]::new);
        final long before = cluster.counter(cluster.awaitLeader(), HISTORY);
        final Path data = cluster.directory(masters[0]).getParent();
        final Path backup = BackupRun.run(masters[0].spec().config(), data.resolve("backups"));
        final String members = cluster.masters().stream().map(LocalNode::spec)
            .map((spec) -> spec.number() + "=" + spec.host() + ":" + spec.firstPort()).collect(Collectors.joining(","));

        cluster.kill(masters);
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text, true);
        if (Muster.run(out, out,
            "restore", backup.toString(), "--into", data.toString(), "--members", members, "--set-aside") != 0)
        {
            cluster.addViolation("the restore failed: " + text);
        }
        cluster.restart(masters);
        cluster.awaitAllHealthy();

        final long after = cluster.counter(cluster.awaitLeader(), HISTORY);
        IneffectiveFaultException.unless(after != before, "the masters have the same history");
        return "history " + after + " has replaced " + before;
    }
}
