package io.muster.world.service;

import io.muster.codecs.BooleanType;
import io.muster.codecs.RunCallEncoder;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.Document;
import io.muster.world.store.OwnerState;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * The part of an account that a run gets. An account may be large, so a run gets small collections whole, and
 * otherwise the documents and balances that an earlier run has wanted.
 */
final class RunInput
{
    /** Collections are sent whole without a need while their documents have at most so many bytes together. */
    private static final int WHOLE_BYTES_MAX = 16 * 1024;

    /** More than the bytes of an entry of a group beside its name and contents. */
    private static final int ENTRY_BYTES = 24;
    private static final int KEY_BYTES = 32;

    final OwnerState state;

    private final Set<Long> whole = new TreeSet<>();
    private final List<Document> documents = new ArrayList<>();
    private final Map<String, Long> amounts;
    private final Set<Long> collections;

    /**
     * @param wanted  the names of documents, for each collection that was read. An empty name stands for all.
     * @param assets  those that the read has named.
     */
    RunInput(
        final OwnerState state,
        final Map<Long, Set<String>> wanted,
        final Set<String> assets,
        final List<Document> facts)
    {
        this.state = state;
        collections = wanted.keySet();
        amounts = state.hasAllBalances() ? state.balances() :
            assets.stream().collect(Collectors.toMap((it) -> it, (it) -> state.balances().getOrDefault(it, 0L)));
        documents.addAll(facts);
        for (final long collection : collections)
        {
            final List<Document> all = documentsOf(collection);
            final Set<String> names = wanted.get(collection);
            if (names.contains("") || bytesOf(documents) + bytesOf(all) <= WHOLE_BYTES_MAX)
            {
                whole.add(collection);
                documents.addAll(all);
            }
            else
            {
                names.forEach((name) -> documents.add(documentOf(collection, name)));
            }
        }
    }

    /** True if a collection was read from the store. Of any other, a run can only have read its own writes. */
    boolean has(final long collection)
    {
        return collections.contains(collection);
    }

    List<Document> documentsOf(final long collection)
    {
        return state.documents().stream().filter((it) -> it.collection() == collection).toList();
    }

    /** Returns a document, which has the version ABSENT if it does not exist. */
    Document documentOf(final long collection, final String name)
    {
        return documentsOf(collection).stream().filter((it) -> it.name().equals(name)).findFirst()
            .orElse(new Document(collection, name, StoreLimits.ABSENT, new byte[0]));
    }

    private static int bytesOf(final List<Document> some)
    {
        return some.stream().mapToInt((it) -> ENTRY_BYTES + StoreLimits.NAME_BYTES_MAX + it.contents().length).sum();
    }

    static byte[] newKey(final RandomGenerator secrets)
    {
        final byte[] key = new byte[KEY_BYTES];
        secrets.nextBytes(key);
        return key;
    }

    /** Adds the groups and the data to a message that has its fields. */
    int encode(final RunCallEncoder message, final Request request, final byte[] key)
    {
        message.resultBytesMax(request.resultBytesMax())
            .lacksBalances(state.hasAllBalances() ? BooleanType.FALSE : BooleanType.TRUE);
        final RunCallEncoder.BalancesEncoder balances = message.balancesCount(amounts.size());
        amounts.forEach((asset, amount) -> balances.next().amount(amount).asset(asset));
        final RunCallEncoder.CollectionsEncoder complete = message.collectionsCount(whole.size());
        whole.forEach((it) -> complete.next().collection(it));
        final RunCallEncoder.DocumentsEncoder group = message.documentsCount(documents.size());
        documents.forEach((it) -> group.next().collection(it.collection()).version(it.version()).name(it.name())
            .putContents(it.contents(), 0, it.contents().length));
        return message.name(request.name()).arguments(request.value()).putKey(key, 0, key.length).limit();
    }
}
