package io.muster.operations.operate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The node 21 has an instance of chess with a ready standby, and two of poker. The node 22 has both games. */
class GameForecastTest
{
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<ObjectNode> instances =
        new ArrayList<>(List.of(instance(1, "chess"), instance(2, "poker"), instance(3, "poker")));
    private final List<ObjectNode> standbys = new ArrayList<>(List.of(row(1).put("phase", "ready").put("code", "")));
    private final ObjectNode own = JSON.createObjectNode().put("saves_games", "true");
    private final ObjectNode other = JSON.createObjectNode().put("game_types", "chess,poker");

    private static ObjectNode row(final long id)
    {
        return JSON.createObjectNode().put("id", id);
    }

    private static ObjectNode instance(final long id, final String game)
    {
        return row(id).put("type", game);
    }

    private static ObjectNode change(final String kind)
    {
        return JSON.createObjectNode().put("kind", kind);
    }

    private List<String> forecast(final ObjectNode change)
    {
        final Map<String, List<ObjectNode>> tables =
            Map.of("nodes", List.of(row(21).put("load", 3), row(22)), "instances", instances, "standbys", standbys);
        return new GameForecast(change, (name, where) -> tables.get(name), (id) -> Optional.of(id == 21 ? own : other))
            .read(Map.of(21L, "game-1")).path("sentences").valueStream().map(JsonNode::asText).toList();
    }

    @Test
    void shouldNameOnlyTheGamesWithoutASnapshot()
    {
        assertEquals(List.of(), forecast(change("roll")));

        own.put("games_without_snapshot", "poker");
        final List<String> ending =
            List.of("game-1: 2 instances of poker will end, since the game has no snapshot: 2, 3");
        assertEquals(ending, forecast(change("roll")));
        assertEquals(ending, forecast(change("down")));
    }

    @Test
    void shouldTellSavedGamesFromThoseThatEnd()
    {
        other.put("game_types", "chess");
        assertEquals(List.of("game-1: 2 instances of poker cannot move and will be saved, since no other node in" +
            " service has the game: 2, 3"), forecast(change("restart")));

        own.put("saves_games", "false");
        standbys.add(row(2).put("phase", "alone").put("code", "GAME_VERSION_MISSING"));
        final String sentence = forecast(change("restart")).get(0);
        assertTrue(sentence.matches(".* 1 instance of poker will end, .*GAME_VERSION_MISSING.* saves no games: 2"));
    }

    @Test
    void shouldMoveAnInstanceWithoutAStandbyToAnotherRegion()
    {
        standbys.add(row(2).put("phase", "alone").put("code", "NO_OTHER_NODE"));
        own.put("region", "us");
        other.put("region", "us");
        assertTrue(forecast(change("restart")).get(0).endsWith("(NO_OTHER_NODE): 2"));

        other.put("region", "eu");
        assertEquals(List.of(), forecast(change("restart")));
    }

    @Test
    void shouldMoveOnlyInstancesWithAReadyStandbyWithoutADrain()
    {
        assertEquals(List.of("game-1: 2 instances of poker cannot move and will be saved, since there is no drain," +
            " and no standby is ready: 2, 3"), forecast(change("stop").put("now", true)));
    }

    @Test
    void shouldEndTheGamesOfADrainOnlyAtItsDeadline()
    {
        own.put("games_without_snapshot", "poker");

        assertEquals(List.of(), forecast(change("drain")));
        assertTrue(forecast(change("drain").put("move", true)).get(0).contains("poker cannot move and will stay"));
        assertEquals(2, forecast(change("drain").put("atDeadline", "stop")).size());
    }

    @Test
    void shouldLimitTheIdsAndTheSentences()
    {
        IntStream.range(4, 40).forEach((id) -> instances.add(instance(id, id < 20 ? "poker" : "game" + id)));
        own.put("saves_games", "false");
        final List<String> sentences = forecast(change("down"));

        assertTrue(sentences.get(1).endsWith(": 2, 3, 4, 5, 6, 7, 8, 9, 10, 11 and 8 more"), sentences::toString);
        assertEquals("In all, 39 instances will end, and 0 others cannot move.", sentences.get(GameForecast.NAMED_MAX));
    }
}
