package io.muster.console.match;

import io.muster.console.DataFolderOption;
import io.muster.console.local.BackgroundCluster;
import io.muster.console.local.HostsFile;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;

/** The options that name the cluster of a command about matchmaking. */
final class MatchClusterOptions
{
    @Mixin
    private DataFolderOption dataOption;

    @Option(names = "--hosts", paramLabel = "FILE",
        description = "the nodes of a cluster that ./muster up did not start")
    private Path hosts;

    MatchNodes nodes()
    {
        return new MatchNodes(hosts == null ? BackgroundCluster.find(dataOption.data) :
            HostsFile.read(hosts).cluster());
    }
}
