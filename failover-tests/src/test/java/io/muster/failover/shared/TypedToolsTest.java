package io.muster.failover.shared;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.failover.operate.Operator;
import io.muster.node.Await;
import io.muster.operations.cluster.AdminClient;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The tools know nothing of the typed arena but its declaration. */
@OnSharedCluster
@Tag("operators")
class TypedToolsTest
{
    private static final Pattern LISTED = Pattern.compile("(?m)^ *(\\d+) .*typed-arena");
    private static final Pattern MOVED = Pattern.compile("\"moves\":[1-9]");

    @Test
    void shouldPlayWithBotsAndShowTheStateByField(final SharedCluster cluster)
    {
        final Operator operator = cluster.operator;

        operator.run("bots --game typed-arena --players 1 --seconds 3");
        Await.until(Operator.COMMAND_S, () -> "a captured move", () -> movedInstance(operator).isPresent());

        final String instance = movedInstance(operator).orElseThrow();
        final String replay = operator.run("replay instance " + instance);
        assertTrue(replay.matches("(?s).*state\\.ticksLeft = \\d+\\s+state\\.avatars = \\{.*"), replay);
        final String id = instance.substring(instance.lastIndexOf(' ') + 1);
        final JsonNode messages = operator.awaitApi().get("/v1/instances/" + id + "/messages");
        assertTrue(messages.at("/state/message/fields/ticksLeft").isInt(), messages::toString);

        assertTrue(messages.findValuesAsText("inputText").get(0).startsWith("move(dx="), messages::toString);
        final String moves = operator.run("replay instance " + instance + " --moves");
        assertTrue(moves.matches("(?s).*  move\\(dx=-?\\d, dy=-?\\d\\): avatars\\[\\d+].moves 0 -> 1.*"), moves);
        shouldReplayForTheConsole(operator.awaitApi(), "/v1/instances/" + id);
        shouldAwaitNoDebuggerBeyondTheEnd(operator, instance);
    }

    private static void shouldAwaitNoDebuggerBeyondTheEnd(final Operator operator, final String instance)
    {
        try (PortBlock ports = PortBlock.claim())
        {
            final String text = operator.start("replay instance " + instance + " --from-tick 999999 --debug=" +
                ports.port(0)).awaitEnd(Operator.COMMAND_S).text();
            assertTrue(text.contains("it has not waited for a debugger"), text);
        }
    }

    private static void shouldReplayForTheConsole(final AdminClient api, final String instance)
    {
        // A page also ends after some seconds of replay, so a slow machine has more pages.
        final JsonNode move = Stream.iterate(api.get(instance + "/moves?from=0"), Objects::nonNull,
            (page) -> page.has("next") ? api.get(instance + "/moves?from=" + page.get("next").asLong()) : null)
            .flatMap((page) -> page.findParents("kind").stream())
            .filter((item) -> item.get("name").asText().equals("move")).findFirst().orElseThrow();
        final JsonNode state = api.get(instance + "/state?seat=spectators&tick=" + move.get("tick"));

        assertEquals(move.get("tick"), state.get("tick"));
        assertTrue(state.at("/state/1/value").asText().matches(".*moves=[1-9].*"), state::toString);
    }

    /** Returns the arguments that name an instance whose dump shows a move. */
    private static Optional<String> movedInstance(final Operator operator)
    {
        return Stream.of("data/game-1", "data/game-2")
            .flatMap((node) -> LISTED.matcher(operator.run("replay instance " + node)).results()
                .map((listed) -> node + " --instance " + listed.group(1)))
            .filter((instance) -> MOVED.matcher(operator.run("log dump " + instance)).find()).findFirst();
    }
}
