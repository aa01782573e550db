package io.muster.game.store;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.LedgerReadDecoder;
import io.muster.codecs.ReadLedgerEncoder;
import io.muster.game.Account;
import io.muster.game.Document;
import io.muster.game.DocumentChange;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The versions of the read-only documents that the instance of one seat has received.
 * <p>
 * Each reply lists all these documents from one read of the store, and a seat has one request at a time. So the
 * difference between two replies has no older version, and a lost reply loses nothing. The versions of an owner rise
 * with each write, so a reply has contents only for the versions above the highest known version.
 */
final class DocumentWatch
{
    private final long[] collections;
    private Map<Key, Long> versions = new LinkedHashMap<>();
    private boolean needsAllContents;

    private record Key(long collection, String name)
    {
    }

    DocumentWatch(final long[] collections)
    {
        this.collections = collections;
    }

    /** True if the game has no read-only collection. */
    boolean isEmpty()
    {
        return collections.length == 0;
    }

    /** Takes the versions of an account as the instance has it. */
    void start(final Account account)
    {
        Arrays.stream(collections).forEach((collection) -> account.documents(Keyword.text(collection))
            .forEach((it) -> versions.put(new Key(collection, it.name()), it.version())));
    }

    /** True if the last reply has lacked the contents of a changed document. */
    boolean needsAllContents()
    {
        return needsAllContents;
    }

    /** Writes the last fields of a request. @return the end of the message. */
    int complete(final ReadLedgerEncoder request)
    {
        final ReadLedgerEncoder.CollectionsEncoder group = request
            .afterVersion(needsAllContents ? 0 : versions.values().stream().max(Long::compare).orElse(0L))
            .collectionsCount(collections.length);
        Arrays.stream(collections).forEach((it) -> group.next().collection(it));
        return request.limit();
    }

    /**
     * Returns the changes since the last reply. A changed document may have a low version if it was changed between two
     * pages of the load, or if the store was restored. Then this reply is ignored, and the next request asks for all.
     */
    List<DocumentChange> on(final LedgerReadDecoder.DocumentsDecoder listed)
    {
        final Map<Key, Long> present = new LinkedHashMap<>();
        final List<DocumentChange> changes = new ArrayList<>();
        final UnsafeBuffer contents = new UnsafeBuffer(0, 0);
        needsAllContents = false;
        for (final LedgerReadDecoder.DocumentsDecoder it : listed)
        {
            final Key key = new Key(it.collection(), it.name());
            it.wrapContents(contents);
            present.put(key, it.version());
            if (!present.get(key).equals(versions.get(key)))
            {
                needsAllContents |= it.hasContents() != BooleanType.TRUE;
                changes.add(
                    DocumentChange.of(new Document(Keyword.text(key.collection), key.name, it.version(), contents)));
            }
        }
        if (needsAllContents)
        {
            return List.of();
        }
        versions.keySet().stream().filter((key) -> !present.containsKey(key))
            .forEach((key) -> changes.add(new DocumentChange(Keyword.text(key.collection), key.name, null)));
        versions = present;
        return changes;
    }
}
