package io.muster.world.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.codecs.world.StoreLimits;
import io.muster.codecs.world.Writers;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.world.store.Change;
import io.muster.world.store.MemoryStore;
import io.muster.world.store.Write;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

class HoldingsTest
{
    private static final long OWNER = 7;

    private final MemoryStore store = new MemoryStore(() -> 1_000);
    private final Holdings holdings = new Holdings(store);

    @Test
    void shouldGrantOnceForEachKeyAlsoIfTheReplyIsLost() throws IOException
    {
        store.loseNextReply();
        assertRefused(ErrorCode.WORLD_DATABASE_AWAY, "{'keyHash': 1, 'assets': {'coins': 5, 'axe': 1}}");

        final JsonNode repeated = grant("{'keyHash': 1, 'assets': {'axe': 1, 'coins': 5}}");

        assertEquals("repeated", repeated.path("outcome").asText());
        assertEquals("granted", grant("{'keyHash': 2, 'assets': {'coins': -2}}").path("outcome").asText());
        assertEquals(Map.of("axe", 1L, "coins", 3L), store.peek(OWNER).balances());
    }

    @Test
    void shouldRefuseOtherContentsForAKeyAndABalanceBelowZero() throws IOException
    {
        grant("{'keyHash': 1, 'assets': {'coins': 5}}");

        assertRefused(ErrorCode.KEY_REUSED, "{'keyHash': 1, 'assets': {'coins': 6}}");
        assertRefused(ErrorCode.ACCOUNT_CHANGE_REFUSED, "{'keyHash': 2, 'assets': {'axe': 1, 'coins': -6}}");

        assertEquals(Map.of("coins", 5L), store.peek(OWNER).balances());
    }

    @ParameterizedTest
    @ValueSource(strings = { "{'coins ': 5}", "{'\u00A0coins': 5}", "{'co\u200Bins': 5}",
        "{}", "[1]", "{'': 1}", "{'a\\n': 1}", "{'a': 0}", "{'a': 1.5}", "{'a': '1'}",
        "{'a': 99999999999999999999}", "{'a': 1, 'abcdefghijklmnopqrstuvwxyzabcdefghijklmnopqrstuvw': 1}" })
    void shouldRefuseMalformedAssets(final String assets)
    {
        assertRefused(ErrorCode.OPTION_INVALID, "{'keyHash': 1, 'assets': " + assets + "}");

        assertEquals(Map.of(), store.peek(OWNER).balances());
    }

    @Test
    void shouldReadTheLedgerInPagesAndCutALongReasonBetweenCharacters() throws IOException
    {
        grant("{'keyHash': 1, 'assets': {'a': 1, 'b': 2, 'c': 3}, 'reason': '" + "€".repeat(50) + "'}");

        final JsonNode first = holdings.ledger(OWNER, json("{'limit': 2}"));
        final JsonNode last = holdings.ledger(OWNER, json("{'limit': 2, 'after': " + first.get("next").asText() + "}"));

        assertEquals(List.of("c", "b"), first.findValuesAsText("asset"));
        assertEquals(List.of("operator: " + "€".repeat(12)), last.findValuesAsText("reason"));
        assertFalse(last.has("next"));
    }

    @Test
    void shouldShowRatingsAndDocumentsWithoutLosingAByte() throws IOException
    {
        store.write(new Write(OWNER, Writers.ofRatings(1), 1, 0, 0, false, List.of(
            Change.put(StoreLimits.RATINGS, "duel", 0, "{\"mean\":1510,\"x\":1}".getBytes(StandardCharsets.UTF_8)),
            Change.put(StoreLimits.RATINGS, "torn", 0, new byte[]{ -1, 2 })))).join();

        assertEquals(json("[{'queue': 'duel', 'mean': 1510}, {'queue': 'torn'}]"),
            holdings.summary(OWNER).get("ratings"));
        assertEquals(List.of("{\"mean\":1510,\"x\":1}"), holdings.documents(OWNER).findValuesAsText("text"));
        assertEquals(List.of("/wI="), holdings.documents(OWNER).findValuesAsText("base64"));
    }

    private void assertRefused(final ErrorCode expected, final String arguments)
    {
        assertEquals(expected, assertThrows(CodedException.class, () -> grant(arguments)).error());
    }

    private JsonNode grant(final String arguments) throws IOException
    {
        return holdings.grant(OWNER, json(arguments));
    }

    private static JsonNode json(final String text) throws IOException
    {
        return new ObjectMapper().readTree(text.replace('\'', '"'));
    }
}
