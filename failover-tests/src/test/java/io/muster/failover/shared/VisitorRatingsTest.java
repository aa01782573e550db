package io.muster.failover.shared;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.client.PlayerState;
import io.muster.client.state.Identity;
import io.muster.client.ticket.TicketListener;
import io.muster.client.ticket.TicketRequest;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.operate.Operator;
import io.muster.operations.local.NodeSpec;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@OnSharedCluster
@Tag("operators")
class VisitorRatingsTest
{
    private final Operator operator;
    private final TestCluster players;

    VisitorRatingsTest(final SharedCluster cluster)
    {
        operator = cluster.operator;
        players = cluster.players;
    }

    @Test
    void shouldKeepARatingForItsVisitorAloneAndBackItUp(@TempDir final Path folder) throws IOException
    {
        final Path rules = Files.writeString(folder.resolve("rules.json"), """
            {"ruleLanguageVersion": "1.0", "playerAttributes": [{"name": "mmr", "type": "number", "source": "rating"}],
             "teams": [{"name": "side", "minPlayers": 1, "maxPlayers": 1, "quantity": 2}],
             "rules": [{"name": "near", "type": "batchDistance", "batchAttribute": "mmr", "maxDistance": 100}]}""");
        operator.run("queue put rated " + rules + " --game " + Puppet.NAME);
        final TestPlayer winner = submit(players.login("Vic"));
        final TestPlayer loser = submit(players.login("Lou"));
        players.await(() -> winner.isSeated() && loser.isSeated(), winner, loser);
        final String ranks = "rank " + winner.player().userId() + "=1 " + loser.player().userId() + "=2";
        winner.player().input(Puppet.bytesOf(ranks), 0, ranks.length());
        players.await(() -> operator.cluster().nodes(ProcessKind.MATCH).stream().allMatch((node) ->
            hasTheWin(operator.folder().resolve("data/ratings/" + node.name() + ".txt"))));
        final Identity identity = players.identity(winner);
        logOut(winner);

        assertEquals(1_500, ratingOf(players.login("Vic")));
        assertEquals(1_662, ratingOf(players.restart(new Identity("Vic", identity.clientId(), ""))));

        final NodeSpec node = operator.cluster().nodes(ProcessKind.MATCH).getFirst().spec();
        assertTrue(hasTheWin(backUpRatings(folder, "--ratings http://" + node.host() + ":" + node.statusPort())));
        // A settings file names no directory of ratings, so the command asks a node of the hosts file beside it.
        assertTrue(hasTheWin(backUpRatings(folder, "--config data/conf/master-0.conf --without-store")));
        operator.run("queue delete rated");
    }

    private Path backUpRatings(final Path folder, final String options)
    {
        return Path.of(operator.run("backup run --to " + folder.resolve("backups") + " " + options)
            .lines().findFirst().orElseThrow().split(" ")[1], "ratings/ratings.txt");
    }

    private static boolean hasTheWin(final Path ratings)
    {
        return assertDoesNotThrow(() -> Files.readString(ratings)).contains(" 1662.");
    }

    private TestPlayer submit(final TestPlayer visitor)
    {
        visitor.player().tickets()
            .submit(new TicketRequest(1, "rated", new PlayerAttributes()), new TicketListener() {});
        return visitor;
    }

    private long ratingOf(final TestPlayer visitor)
    {
        players.await(visitor::isWelcome, visitor);
        submit(visitor);
        final AtomicReference<JsonNode> ticket = new AtomicReference<>();
        players.await(() -> ticket.updateAndGet((earlier) ->
            operator.awaitApi().get("/v1/tickets?queue=rated").path("items").path(0))
            .path("userId").asLong() == visitor.player().userId(), visitor);
        logOut(visitor);
        return Math.round(ticket.get().path("key").asDouble());
    }

    private void logOut(final TestPlayer visitor)
    {
        visitor.player().logout();
        players.await(() -> visitor.player().state() == PlayerState.CLOSED);
    }
}
