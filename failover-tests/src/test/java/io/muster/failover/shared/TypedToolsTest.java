package io.muster.failover.shared;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.failover.operate.Operator;
import io.muster.node.Await;
import org.junit.jupiter.api.Test;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** The tools know nothing of the typed arena but its declaration. */
@OnSharedCluster
class TypedToolsTest
{
    private static final Pattern LISTED = Pattern.compile("(?m)^ *(\\d+) .*typed-arena");
    private static final Pattern MOVED = Pattern.compile("\"moves\":[1-9]");

    @Test
    void shouldPlayWithBotsAndShowTheStateByField(final SharedCluster cluster)
    {
        final Operator operator = cluster.operator;
        operator.run("bots --game typed-arena --players 1 --seconds 3");

        final String node = operator.execute("replay instance data/game-1").out().contains("typed-arena") ?
            "data/game-1" : "data/game-2";
        final String list = operator.run("replay instance " + node);
        final Matcher listed = LISTED.matcher(list);
        assertTrue(listed.find(), list);
        final String instance = node + " --instance " + listed.group(1);
        final String dump = "log dump " + instance;
        Await.until(60, () -> operator.run(dump), () -> MOVED.matcher(operator.run(dump)).find());

        final String replay = operator.run("replay instance " + instance);
        assertTrue(replay.matches("(?s).*state\\.ticksLeft = \\d+\\s+state\\.avatars = \\{.*"), replay);
        final JsonNode messages = operator.awaitApi().get("/v1/instances/" + listed.group(1) + "/messages");
        assertTrue(messages.at("/state/message/fields/ticksLeft").isInt(), messages::toString);
    }
}
