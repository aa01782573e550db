package io.muster.console.demo;

import io.muster.console.local.LocalAdminApi;
import io.muster.node.disk.FileTrees;
import io.muster.node.error.CodedException;
import io.muster.node.status.AccessToken;
import io.muster.operations.local.BackgroundCluster;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;

import java.nio.file.Path;
import java.util.Map;

/** The cluster of {@code demo --console}. It is supervised like that of {@code up}, but ends with this process. */
final class DemoConsole
{
    private DemoConsole()
    {
    }

    /** Starts the cluster and its admin process, in the directories and at the ports of a temporary plan. */
    static LocalCluster start(final ClusterPlan plan, final String games)
    {
        final Path data = plan.data();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(data), "stop-demo"));
        BackgroundCluster.start(data, plan.logs(), plan.nodes().get(0).firstPort(), games, Map.of());
        BackgroundCluster.supervise(data, LocalAdminApi.command(data));
        LocalAdminApi.awaitReply(data);
        return BackgroundCluster.find(data);
    }

    /** Returns an address that signs in. The token is in the fragment, which browsers do not send to any server. */
    static String url(final ClusterPlan plan)
    {
        return LocalAdminApi.url(plan.data()) + "/#/overview?span=2m&token=" +
            AccessToken.read("admin.tokenFile", LocalAdminApi.tokenFile(plan.data())).value();
    }

    private static void stop(final Path data)
    {
        try
        {
            BackgroundCluster.stop(data);
        }
        catch (final CodedException ignore)
        {
            // Ctrl-C has also reached the nodes.
        }
        FileTrees.delete(data.getParent());
    }
}
