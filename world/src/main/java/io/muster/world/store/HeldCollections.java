package io.muster.world.store;

import io.muster.codecs.Keyword;
import io.muster.codecs.world.StoreLimits;
import io.muster.game.limit.CallRules;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The note with the collections that the latest seat has loaded. A seat without such a note holds all. The word of a
 * read-only collection begins with a character that no keyword has.
 */
final class HeldCollections
{
    private static final DocumentKey KEY = new DocumentKey(StoreLimits.SERVICES, "holder");
    private static final String READ_ONLY = "?";

    private HeldCollections()
    {
    }

    /** The version of the note is the fence, so that a load uses up no version of the owner. */
    static Map<DocumentKey, DocumentRow> noteOf(final long fence, final Set<Long> collections, final Set<Long> readOnly)
    {
        final byte[] words = collections.stream().map((it) -> (readOnly.contains(it) ? READ_ONLY : "") +
            Keyword.text(it)).sorted().collect(Collectors.joining(" ")).getBytes(StandardCharsets.US_ASCII);
        return Map.of(KEY, new DocumentRow(fence, words.length, words));
    }

    /** True if the latest seat has held one of some collections. The rows have the collection of services. */
    static boolean includeAny(final OwnerRows rows, final Set<Long> collections)
    {
        final long fence = rows.head.holder().fence();
        final DocumentRow note = rows.documents.get(KEY);
        return fence != 0 && !collections.isEmpty() && (note == null || note.version() != fence ||
            CallRules.changesLoaded(collections.stream().map(Keyword::text), wordsOf(note)));
    }

    /** True if a seat that has not ended has loaded one of some collections read-only. The rows are as above. */
    static boolean watchesAny(final OwnerRows rows, final Set<Long> collections)
    {
        final OwnerHead.Holder holder = rows.head.holder();
        final DocumentRow note = collections.isEmpty() ? null : rows.documents.get(KEY);
        return holder.isHeld() && note != null && note.version() == holder.fence() &&
            CallRules.changesLoaded(collections.stream().map((it) -> READ_ONLY + Keyword.text(it)), wordsOf(note));
    }

    private static Stream<String> wordsOf(final DocumentRow note)
    {
        return Stream.of(new String(note.contents(), StandardCharsets.US_ASCII).split(" "));
    }
}
