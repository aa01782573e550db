package io.muster.failover.shared;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.failover.operate.Operator;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.Cluster;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Commands change what they name, and nothing else. */
@OnSharedCluster
class MeantCommandsTest
{
    @Test
    void shouldKeepThePartsOfALeaderboardThatAreNotNamed(final SharedCluster cluster)
    {
        final Operator operator = cluster.operator;
        operator.run("leaderboard put kept --operator sum --schedule Weekly --zone europe/berlin");

        final String changed = operator.runRemote("leaderboard put kept --rewards 1:skin:red=1_000");
        assertTrue(changed.contains("\"weekly\" in Europe/Berlin and the rewards \"1:skin:red=1000\""), changed);
        final String removed = operator.run("leaderboard put kept --schedule none");
        assertTrue(removed.contains("no schedule and the rewards \"1:skin:red=1000\""), removed);
        assertTrue(operator.run("leaderboard delete kept --yes").contains("If a game declares kept"));
    }

    @Test
    void shouldKeepAndShowThePartsOfAnAreaThatAreNotNamed(final SharedCluster cluster)
    {
        final Operator operator = cluster.operator;
        operator.run("area put kept --game lobby --capacity 9 --idle 2m --parameter code=007 --parameter old=1");
        operator.runRemote("area put kept --policy spread --parameter gems=1_000 --parameter old=");
        operator.awaitApi().post("/v1/areas/kept/define",
            Cluster.arguments().set("parameters", Cluster.arguments().put("size", 9.0)), "key-of-the-size");

        final JsonNode area = operator.awaitApi().get("/v1/areas?where=idle-ms=120000").at("/items/0");
        assertEquals("spread", area.path("policy").asText());
        assertEquals("{\"code\":\"007\",\"gems\":1000,\"size\":9}", area.path("parameters").toString());
        operator.run("area delete kept");
    }

    @Test
    void shouldNotKickTheUserWhoseIdIsTheGivenName(final SharedCluster cluster)
    {
        long id = 0;
        // A name has at least two characters.
        while (id < 10)
        {
            id = cluster.players.login("Bystander" + id).player().userId();
        }
        cluster.players.login(Long.toString(id));

        assertTrue(cluster.operator.execute("kick --yes " + id).hasError(ErrorCode.OPTION_INVALID));
        cluster.operator.runRemote("kick --yes name:" + id);
        assertTrue(cluster.operator.run("users --where id=" + id).contains("Bystander"));
    }
}
