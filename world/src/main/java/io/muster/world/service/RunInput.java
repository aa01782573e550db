package io.muster.world.service;

import io.muster.codecs.RunCallEncoder;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.Document;
import io.muster.world.store.OwnerState;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * The part of an account that a run gets. An account may be larger than a message, so a run gets small collections
 * whole, and otherwise the documents that an earlier run has wanted.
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

    /** @param collections those that were read. */
    RunInput(final OwnerState state, final Set<Long> collections, final List<Run.Effect> wanted)
    {
        this.state = state;
        for (final long collection : collections)
        {
            final List<Document> all = documentsOf(collection);
            final List<String> names =
                wanted.stream().filter((it) -> it.collection() == collection).map(Run.Effect::name).toList();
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

    /** True if the message with some arguments is within its limit. */
    boolean fits(final String arguments)
    {
        return bytesOf(documents) + arguments.getBytes(StandardCharsets.UTF_8).length + 1_024 +
            whole.size() * Long.BYTES + state.balances().size() * (ENTRY_BYTES / 2 + StoreLimits.NAME_BYTES_MAX) <=
            StoreLimits.MESSAGE_BYTES_MAX;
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
        final RunCallEncoder.BalancesEncoder balances = message.balancesCount(state.balances().size());
        state.balances().forEach((asset, amount) -> balances.next().amount(amount).asset(asset));
        final RunCallEncoder.CollectionsEncoder collections = message.collectionsCount(whole.size());
        whole.forEach((it) -> collections.next().collection(it));
        final RunCallEncoder.DocumentsEncoder group = message.documentsCount(documents.size());
        documents.forEach((it) -> group.next().collection(it.collection()).version(it.version()).name(it.name())
            .putContents(it.contents(), 0, it.contents().length));
        return message.name(request.name()).arguments(request.arguments()).putKey(key, 0, key.length).limit();
    }
}
