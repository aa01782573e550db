package io.muster.failover.shared;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.client.account.Credential;
import io.muster.client.ticket.TicketListener;
import io.muster.client.ticket.TicketRequest;
import io.muster.codecs.SeatReason;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.failover.fault.engine.EngineProject;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.operate.Operator;
import io.muster.node.Await;
import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import static io.muster.failover.fault.engine.EngineProject.ask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

@OnSharedCluster
class EngineServersTest
{
    private final Operator operator;
    private final TestCluster players;

    EngineServersTest(final SharedCluster cluster)
    {
        operator = cluster.operator;
        players = cluster.players;
    }

    @Test
    void shouldRunAMatchOnAServerOfItsVersionAndListACrash()
    {
        final String keys = "{\"collections\": [\"loadout\"], \"warm\": 0, \"healthSeconds\": 600}";
        final EngineProject project = EngineProject.in(operator.folder().resolve("engines")).with("duel", keys);
        operator.runRemote("deploy engines --force");
        final TestPlayer ina = players.login("Ina", Credential.device(Credential.newDeviceSecret()));
        final TestPlayer ole = players.login("Ole", Credential.device(Credential.newDeviceSecret()));
        Stream.of(ina, ole).forEach((it) -> it.player().tickets()
            .submit(new TicketRequest(1, "duel", new PlayerAttributes()), new TicketListener() {}));
        final JsonNode address = addressOf(ina);
        assertEquals(address.path("port"), addressOf(ole).path("port"));

        project.with("duel", keys, "crash", operator.folder().toString());
        final String refusal = operator.execute("deploy engines").err();
        assertTrue(refusal.contains("exited with status 3 before it called Ready: the last words"), refusal);

        play(ina, address);
        crash(ole);
        operator.run(SharedCluster.BACK_TO_JARS);
        Await.until(Operator.COMMAND_S, () -> operator.run("engines"),
            () -> operator.run("engines").contains("No engine server runs"));
    }

    private void play(final TestPlayer ina, final JsonNode address)
    {
        final String check = "{'pass': '" + address.path("pass").asText() + "'}";
        assertEquals("KEY_FORGED", ask(address, "/muster/check", "{'pass': 'guess'}").path("code").asText());
        final JsonNode checked = ask(address, "/muster/check", check);
        assertEquals(ina.player().account().id(), checked.path("account").asLong());

        final String call = "{'method': 'counts.loot', 'player': " + checked.path("id") + ", 'arguments': {'weapon': ";
        assertEquals("NO_WEAPON", ask(address, "/muster/call", call + "''}}").path("message").asText());
        Stream.of(1, 2).forEach((repeat) ->
            assertEquals("axe", ask(address, "/muster/call", call + "'axe'}, 'key': 'chest'}").path("result")
            .asText()));
        players.await(() -> ask(address, "/muster/check", check).at("/documents/loadout/main/weapon").isTextual(), ina);

        final String result = "{'teams': {'1': 2, '2': 2}, 'players': {" + checked.path("id") + ": 1}}";
        assertFalse(ask(address, "/muster/result", result).path("isRepeat").asBoolean(true));
        assertTrue(ask(address, "/muster/result", result).path("isRepeat").asBoolean());
        ask(address, "/shutdown", "{}");
        players.await(() -> ina.closed() == SeatReason.INSTANCE_ENDED, ina);
        players.await(() -> balancesOf(ina).containsKey("wins"), ina);
        assertEquals(Map.of("loot", 1L, "results", 1L, "wins", 1L), balancesOf(ina));
    }

    private void crash(final TestPlayer ole)
    {
        final String old = ole.state(0);
        players.await(() -> !ole.isSeated(), ole);
        ole.player().rooms().create("duel");
        players.await(() -> !ole.state(0).equals(old), ole);
        final long instanceId = ole.player().instanceId();
        final String server = ask(addressOf(ole), "/gameserver", "").at("/object_meta/name").asText();
        assertTrue(operator.runRemote("engines")
            .matches("(?s).*" + server + " +allocated .* " + instanceId + " +1 .*"));

        ask(addressOf(ole), "crash", "");

        players.await(() -> ole.closed() == SeatReason.GAME_FAILED, ole);
        players.await(() -> operator.execute("crashes " + instanceId).out().contains("the last words"), ole);
        final String shown = operator.runRemote("engines " + server);
        assertTrue(shown.contains("exited with status 3") && shown.contains("MUSTER_PORT"), shown);
    }

    private JsonNode addressOf(final TestPlayer player)
    {
        players.await(() -> !player.state(0).isEmpty(), player);
        return EngineProject.parse(player.state(0));
    }

    private Map<String, Long> balancesOf(final TestPlayer player)
    {
        final CompletableFuture<Map<String, Long>> balances = player.player().store().balances();
        players.await(balances::isDone, player);
        return balances.join();
    }
}
