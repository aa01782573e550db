package io.muster.replay.instance;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Test;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class StateBranchesTest
{
    private final Map<Integer, Object> mobs = new TreeMap<>();
    private final Map<String, Object> state = Map.of("mobs", mobs);

    StateBranchesTest()
    {
        IntStream.range(0, 10_000).forEach((id) -> mobs.put(2 * id, Map.of("gold", Long.MAX_VALUE - id)));
    }

    @Test
    void shouldReachOneOfTenThousandEntitiesThroughRanges()
    {
        assertFalse(new StateBranches(null).of(state).get(0).has("children"));

        final JsonNode range =
            new StateBranches(Set.of("mobs", "mobs.:99", "mobs.:99.19998")).of(state).at("/0/children/99");

        assertEquals("19800 to 19998", range.get("name").asText());
        assertEquals("9223372036854765808", range.at("/children/99/children/0/value").asText());
    }

    @Test
    void shouldStayBoundedWhenEveryRangeIsOpen()
    {
        final Set<String> open = new HashSet<>(Set.of("mobs"));
        IntStream.range(0, 100).forEach((range) -> open.add("mobs.:" + range));

        final int nodes = new StateBranches(open).of(state).findValues("name").size();

        assertTrue(nodes > 2_000 && nodes < 2_300, nodes + " nodes");
    }
}
