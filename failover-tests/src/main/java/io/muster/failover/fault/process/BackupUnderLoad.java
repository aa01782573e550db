package io.muster.failover.fault.process;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.operations.local.ProcessKind;
import io.muster.replay.backup.BackupRun;
import org.agrona.IoUtil;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Makes a backup while players play. It must not disturb them. */
public final class BackupUnderLoad implements Fault
{
    @Override
    public String name()
    {
        return "backup";
    }

    @Override
    public String description()
    {
        return "a backup is copied from a follower and replayed";
    }

    @Override
    public boolean isUnnoticeable()
    {
        return true;
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final Path folder;
        try
        {
            folder = Files.createTempDirectory("muster-backups-");
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        try
        {
            final Path backup =
                BackupRun.run(cluster.processes().nodes(ProcessKind.MASTER).get(0).spec().config(), folder);
            IneffectiveFaultException.unless(Files.exists(backup), "there is no backup");
            return "one backup made";
        }
        finally
        {
            IoUtil.delete(folder.toFile(), true);
        }
    }
}
