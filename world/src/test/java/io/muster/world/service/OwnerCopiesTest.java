package io.muster.world.service;

import io.muster.codecs.EffectKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.Trigger;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.Document;
import io.muster.world.store.MemoryStore;
import io.muster.world.store.OwnerState;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;

import static io.muster.world.service.ScriptedNode.BAG;
import static io.muster.world.service.ScriptedNode.add;
import static io.muster.world.service.ScriptedNode.buy;
import static io.muster.world.service.ScriptedNode.inBag;
import static io.muster.world.service.ScriptedNode.ran;
import static io.muster.world.service.ScriptedNode.refused;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Two nodes and a game change one account, so the copies are often stale. */
class OwnerCopiesTest
{
    private final MemoryStore store = new MemoryStore(() -> 1);

    /** The method notes no reads, so only the check of the copy can keep it from an old state. */
    @ParameterizedTest
    @ValueSource(longs = { 1, 2, 3, 4, 5 })
    void shouldGiveEachCallTheResultOfAFreshRead(final long seed)
    {
        final Random random = new Random(Long.getLong("seed", 0) + seed);
        final List<ScriptedNode> nodes = List.of(node(1), node(2));
        for (int number = 1; number <= 500; number++)
        {
            switch (random.nextInt(8))
            {
                case 0 -> store.commit(Commit.of(1, Change.add("coins", random.nextInt(-2, 6), "")));
                case 1 -> store.commit(Commit.of(1, Change.put(BAG, "d" + random.nextInt(3), -1, new byte[]{ 'x' })));
                case 2 -> store.commit(Commit.of(1, Change.delete(BAG, "d" + random.nextInt(3), -1)));
                default -> store.commit(Commit.of(1));
            }
            final OwnerState before = store.peek(1);
            final ScriptedNode node = nodes.get(random.nextInt(5) / 4);

            final Reply reply = node.resultOf(node.parts.calls.submit(buy(number)));

            assertEquals(textOf(before.balances(), before.documentsOf(BAG).stream()
                .collect(Collectors.toMap(Document::name, (it) -> new String(it.contents(), UTF_8)))), reply.text());
        }
        assertTrue(nodes.get(0).runs.size() + nodes.get(1).runs.size() > 550, "few copies were stale");
    }

    private ScriptedNode node(final long seed)
    {
        final ScriptedNode node = new ScriptedNode(store, () -> 1, seed).offering(Trigger.PLAYER);
        node.method = (input) ->
        {
            final String seen = textOf(input.balances(), input.documents());
            if (!input.isWhole())
            {
                return ran("", inBag(EffectKind.WANT, "", ""));
            }
            return input.balances().isEmpty() ? refused(RefusalCode.CALL_DECLINED, seen) :
                ran(seen, add("coins", -1), inBag(EffectKind.PUT, "d0", "" + seen.length()));
        };
        return node;
    }

    private static String textOf(final Map<String, Long> balances, final Map<String, String> documents)
    {
        return balances + " " + new TreeMap<>(documents);
    }
}
