package io.muster.world.service;

import io.muster.codecs.BooleanType;
import io.muster.codecs.RunCallEncoder;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.link.Outbox;
import io.muster.world.store.Document;
import io.muster.world.store.OwnerState;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

import static java.nio.charset.StandardCharsets.UTF_8;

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

    final OwnerCopy copy;
    final Books books;

    private final List<Long> whole = new ArrayList<>();
    private final List<Document> documents;
    private final Wants.Needs needs;

    RunInput(final Request request, final OwnerCopy copy, final Wants.Needs needs, final List<Document> facts)
    {
        this.copy = copy;
        this.needs = needs;
        books = Books.of(copy.state());
        documents = new ArrayList<>(facts);
        request.factsIn(books).forEach((name, text) -> documents.add(factOf(name, text)));
        needs.names().forEach((collection, names) ->
        {
            final List<Document> all = documentsOf(collection);
            if (names.contains("") || knows(collection, "") && bytesOf(documents) + bytesOf(all) <= WHOLE_BYTES_MAX)
            {
                whole.add(collection);
                documents.addAll(all);
            }
            else
            {
                names.forEach((name) -> documents.add(documentOf(collection, name)));
            }
        });
    }

    static Document factOf(final String name, final String text)
    {
        return new Document(StoreLimits.SERVICES, name, 1, text.getBytes(UTF_8));
    }

    /**
     * True if a document was read from the store, or for an empty name its whole collection. Of any other, a run can
     * only have read its own write.
     */
    boolean knows(final long collection, final String name)
    {
        return needs.names().containsKey(collection) &&
            (!copy.state().partial().contains(collection) || needs.names().get(collection).contains(name));
    }

    /** True if the run gets only some documents of a collection. */
    boolean isPartial()
    {
        return whole.size() < needs.names().size();
    }

    List<Document> documentsOf(final long collection)
    {
        return copy.state().documentsOf(collection);
    }

    /** Returns a document, which has the version ABSENT if it does not exist. */
    Document documentOf(final long collection, final String name)
    {
        return Document.find(copy.state().documents(), collection, name);
    }

    static int bytesOf(final List<Document> some)
    {
        int bytes = 0;
        for (final Document it : some)
        {
            bytes += ENTRY_BYTES + StoreLimits.NAME_BYTES_MAX + it.contents().length;
        }
        return bytes;
    }

    static byte[] newKey(final RandomGenerator secrets)
    {
        final byte[] key = new byte[KEY_BYTES];
        secrets.nextBytes(key);
        return key;
    }

    /** Returns the RunCall for the id of a request. */
    LongFunction<Outbox.Encoding> messageOf(final ServiceCall call, final int nodeId, final byte[] key)
    {
        final Request request = call.request;
        return (requestId) -> (buffer, header) -> encode(new RunCallEncoder().wrapAndApplyHeader(buffer, 0, header)
            .requestId(requestId).callId(call.id).accountId(request.owner() == Books.CLUSTER ? 0 : request.owner())
            .timeMs(call.timeMs).nodeId(nodeId).trigger(request.trigger())
            .isFromCopy(call.isFromCopy() ? BooleanType.TRUE : BooleanType.FALSE), request, key);
    }

    private int encode(final RunCallEncoder message, final Request request, final byte[] key)
    {
        final OwnerState state = copy.state();
        final Map<String, Long> amounts = state.hasAllBalances() ? state.balances() : needs.assets().stream()
            .collect(Collectors.toMap((it) -> it, (it) -> state.balances().getOrDefault(it, 0L)));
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
