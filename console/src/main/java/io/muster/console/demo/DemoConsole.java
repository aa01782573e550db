package io.muster.console.demo;

import io.muster.console.local.BackgroundCluster;
import io.muster.console.local.ClusterPlan;
import io.muster.console.local.FileTrees;
import io.muster.console.local.LocalCluster;
import io.muster.console.remote.AdminClient;
import io.muster.console.remote.LocalAdminApi;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.AccessToken;

import java.nio.file.Path;
import java.util.Map;

/** The cluster of {@code demo --console}. It is supervised like that of {@code up}, but ends with this process. */
final class DemoConsole
{
    private static final long ADMIN_START_MS = 60_000;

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
        final AdminClient api = new AdminClient(LocalAdminApi.url(data), LocalAdminApi.tokenFile(data), null);
        if (!Await.within(ADMIN_START_MS, () -> replies(api)))
        {
            throw ErrorCode.API_UNREACHABLE.exception("the admin process did not start within a minute");
        }
        return BackgroundCluster.find(data);
    }

    private static boolean replies(final AdminClient api)
    {
        try
        {
            return api.get("/v1/cluster").has("leader");
        }
        catch (final CodedException ex)
        {
            return false;
        }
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
