package io.muster.failover.shared;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.client.PlayerState;
import io.muster.console.local.LocalAdminApi;
import io.muster.failover.node.TestPlayer;
import io.muster.node.disk.DurableFiles;
import io.muster.operations.cluster.AdminClient;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

@OnSharedCluster
class AdminApiTest
{
    @Test
    void shouldFindAndKickAUser(final SharedCluster cluster)
    {
        final AdminClient api = cluster.operator.awaitApi();
        final TestPlayer kim = cluster.players.login("kim");
        // The API may read from a replica that is slightly behind.
        cluster.players.await(() -> !usersNamedKim(api).isEmpty(), kim);
        assertEquals(kim.player().userId(), usersNamedKim(api).path(0).path("id").asLong());

        cluster.operator.runRemote("kick kim --yes");

        cluster.players.await(() -> kim.player().state() == PlayerState.CLOSED && usersNamedKim(api).isEmpty(), kim);
    }

    @Test
    void shouldShowAViewerNoNameOfAToken(final SharedCluster cluster) throws IOException
    {
        final Path file = cluster.operator.folder().resolve("viewer.token");
        DurableFiles.writeSecret(file, cluster.operator.runRemote("token create kassandra --role viewer"));
        final AdminClient viewer = new AdminClient(LocalAdminApi.url(file.resolveSibling("data")), file, null);
        final String list = "/v1/operations?order=newest&limit=1";
        cluster.players.await(() -> viewer.get(list).at("/items/0/kind").asText().endsWith("token") &&
            viewer.get(list).at("/items/0/state").asText().equals("done"));

        for (final String path : List.of(list, "/v1/operations/" + viewer.get(list).at("/items/0/id"), "/v1/monitor"))
        {
            assertFalse(viewer.get(path).toString().contains("kassandra"), path);
        }
    }

    private static JsonNode usersNamedKim(final AdminClient api)
    {
        return api.get("/v1/users?where=name=kim").path("items");
    }
}
