package io.muster.server;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.admin.AdminNode;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.node.BuildVersion;
import io.muster.operations.cluster.Cluster;
import io.muster.replay.backup.StoreFiles;
import io.muster.server.upgrade.UpgradeWatch;
import io.muster.world.WorldNode;

import java.nio.file.Path;

/** The parts of a server that the end of its upgrade needs. It takes the steps that an operator would take. */
record ServerUpgrade(Server server, Path data, AdminNode admin, WorldNode world, BackupSchedule backups)
    implements UpgradeWatch.UpgradedServer
{
    @Override
    public boolean isFinal()
    {
        return server.stamp() >= FeatureLevel.NEWEST;
    }

    @Override
    public boolean hasStoreInBackups()
    {
        return world.hasAllDatabasesIn(StoreFiles.in(data).dir());
    }

    @Override
    public JsonNode state()
    {
        return admin.state();
    }

    @Override
    public Path backUp() throws InterruptedException
    {
        return backups.backUpBeforeFinalize();
    }

    @Override
    public void finalizeUpgrade()
    {
        server.direct().run(Cluster.change("finalize", BuildVersion.NAME, "after a healthy day"));
    }
}
