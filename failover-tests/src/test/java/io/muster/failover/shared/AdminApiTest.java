package io.muster.failover.shared;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.client.PlayerState;
import io.muster.failover.node.TestPlayer;
import io.muster.operations.cluster.AdminClient;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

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

    private static JsonNode usersNamedKim(final AdminClient api)
    {
        return api.get("/v1/users?where=name=kim").path("items");
    }
}
