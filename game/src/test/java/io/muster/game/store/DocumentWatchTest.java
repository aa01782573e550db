package io.muster.game.store;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.LedgerReadDecoder;
import io.muster.codecs.LedgerReadEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ReadLedgerDecoder;
import io.muster.codecs.ReadLedgerEncoder;
import io.muster.game.Account;
import io.muster.game.Document;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class DocumentWatchTest
{
    private static final long BAG = Keyword.of("bag");

    private final DocumentWatch watch = new DocumentWatch(new long[]{ BAG });

    @BeforeEach
    void load()
    {
        final UnsafeBuffer none = new UnsafeBuffer(new byte[0]);
        watch.start(new Account(7, Map.of(), List.of(new Document("bag", "a", 3, none),
            new Document("bag", "b", 11, none), new Document("hero", "a", 40, none))));
    }

    @Test
    void shouldFindEachChangeOnce()
    {
        assertEquals(List.of(), read(Map.of("a", 3L, "b", 11L)));
        assertEquals(List.of("a=v12", "c=v12", "b deleted"), read(Map.of("a", 12L, "c", 12L)));
        assertEquals(List.of(), read(Map.of("a", 12L, "c", 12L)));
    }

    @Test
    void shouldReadAgainIfADocumentHasChangedBetweenTwoPagesOfTheLoad()
    {
        assertEquals(List.of(), read(Map.of("a", 10L, "b", 11L, "c", 12L)));
        assertTrue(watch.needsAllContents());

        assertEquals(List.of("a=v10", "c=v12"), read(Map.of("a", 10L, "b", 11L, "c", 12L)));
        assertFalse(watch.needsAllContents());
    }

    /** Replies to the next request from a store with some versions. */
    private List<String> read(final Map<String, Long> versions)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        watch.complete(new ReadLedgerEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()));
        final long after =
            new ReadLedgerDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder()).afterVersion();
        final LedgerReadEncoder reply =
            new LedgerReadEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        reply.entriesCount(0);
        final LedgerReadEncoder.DocumentsEncoder listed = reply.documentsCount(versions.size());
        new TreeMap<>(versions).forEach((name, version) ->
        {
            final byte[] contents = (version > after ? "v" + version : "").getBytes(StandardCharsets.UTF_8);
            listed.next().collection(BAG).version(version)
                .hasContents(version > after ? BooleanType.TRUE : BooleanType.FALSE).name(name)
                .putContents(contents, 0, contents.length);
        });
        final LedgerReadDecoder page =
            new LedgerReadDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder());
        page.entries();
        return watch.on(page.documents()).stream()
            .map((it) -> it.name() + (it.document() == null ? " deleted" : "=" + it.document().text())).toList();
    }
}
