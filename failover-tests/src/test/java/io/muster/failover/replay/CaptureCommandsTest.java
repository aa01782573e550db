package io.muster.failover.replay;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.Collection;
import java.util.List;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** {@code muster log dump} and {@code muster replay instance} on the captures of real session and game nodes. */
abstract class CaptureCommandsTest extends RecordedClusterTest
{
    /** One node was stopped, one was killed, and one was still writing when its files were copied. */
    @Test
    void shouldPrintTheCapturesOfNodes() throws IOException
    {
        for (int number = 1; number <= 2; number++)
        {
            assertEquals(0, run("log", "dump", recorded.session(number), "--json"), this::text);
            assertTrue(types().containsAll(List.of("player-came", "Login", "UserEnter", "UserEntered", "Welcome",
                "Input", "Output")), this::text);
            assertFalse(types().contains("malformed"), this::text);
            assertEquals(0, run("log", "dump", recorded.game(number), "--json"), this::text);
            assertTrue(types().containsAll(List.of("RegisterNode", "StartInstance", "GameBegun", "GameJoined",
                "GameInput", "GameTicked", "GameState")), this::text);
            assertFalse(types().contains("malformed"), this::text);
        }
        final long instanceId = objects().stream().filter((it) -> it.path("message").path("type").asText()
            .equals("GameBegun")).findFirst().orElseThrow().path("instance").asLong();
        assertEquals(0, run("log", "dump", recorded.game(2), "--json", "--instance", instanceId), this::text);
        final List<String> journal = types().stream().filter((it) -> it.startsWith("Game")).toList();
        assertEquals("GameBegun", journal.get(0));
        assertTrue(journal.contains("GameTicked"), this::text);
        expectRefusal(3, "M0231", "log", "stat", recorded.game(1));
    }

    @Test
    void shouldSelectTheMessagesOfAPlayer() throws IOException
    {
        final String name = playerWithAGame();

        assertEquals(0, run("log", "dump", recorded.session(1), "--json", "--user", name), this::text);
        assertEquals("player-came", types().get(0), this::text);
        assertTrue(types().containsAll(
            List.of("Login", "UserEnter", "UserEntered", "Welcome", "UserSeated", "Input", "Output")), this::text);
        assertEquals(1, objects().stream().map((it) -> it.path("userId").asLong()).filter((it) -> it != 0).distinct()
            .count(), this::text);
    }

    @Test
    void shouldRefuseALoadFromDirectoriesWithoutPlayers()
    {
        expectRefusal(2, "M0442", "bots", "--from-capture", recorded.game(1));
        expectRefusal(2, "M0442", "bots", "--from-capture", recorded.master(0));
    }

    /** Returns the name of a player that logged in and played on one connection. Others may have changed the node. */
    private String playerWithAGame() throws IOException
    {
        assertEquals(0, run("log", "dump", recorded.session(1), "--json"), this::text);
        final Collection<List<JsonNode>> connections = objects().stream().filter((it) -> it.has("connection"))
            .collect(groupingBy((it) -> it.path("connection").asLong(), mapping((it) -> it.path("message"), toList())))
            .values();
        return connections.stream()
            .filter((messages) -> messages.stream().map((it) -> it.path("type").asText()).toList()
                .containsAll(List.of("Input", "Output")))
            .flatMap(List::stream).filter((it) -> it.path("type").asText().equals("Login"))
            .findFirst().orElseThrow().path("name").asText();
    }

    private List<String> types() throws IOException
    {
        return objects().stream().map((it) -> it.path("message").path("type").asText()).toList();
    }

    /** Replays every instance of both game nodes, one of which was killed. */
    @Test
    void shouldReplayEveryInstance() throws IOException
    {
        for (int number = 1; number <= 2; number++)
        {
            assertEquals(0, run("replay", "instance", recorded.game(number), "--json"), this::text);
            final List<JsonNode> instances = objects();
            assertFalse(instances.isEmpty(), this::text);
            for (final JsonNode instance : instances)
            {
                assertEquals(0, run("replay", "instance", recorded.game(number), "--json", "--instance",
                    instance.path("instance").asLong()), this::text);
                assertTrue(objects().get(0).path("same").asBoolean(), this::text);
                // An instance that a standby has taken over may end before its next recorded state.
                final JsonNode replayed = objects().get(0);
                assertTrue(replayed.path("states").asLong() > 0 || replayed.path("firstTick").asLong() > 1, this::text);
            }
        }
    }
}
