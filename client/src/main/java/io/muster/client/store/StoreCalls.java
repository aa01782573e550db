package io.muster.client.store;

import io.muster.client.call.CallRefusedException;
import io.muster.client.call.PendingCalls;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.player.Messages.BalancesRead;
import io.muster.codecs.player.Messages.DeleteDocument;
import io.muster.codecs.player.Messages.DocumentWritten;
import io.muster.codecs.player.Messages.DocumentsListed;
import io.muster.codecs.player.Messages.ListDocuments;
import io.muster.codecs.player.Messages.ReadBalances;
import io.muster.codecs.player.Messages.ReadDocument;
import io.muster.codecs.player.Messages.WriteDocument;
import io.muster.codecs.player.PlayerRequest;
import io.muster.codecs.world.StoreLimits;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;

/** The facet of a player's documents and balances. Applications use it as {@link PlayerStore}. */
public final class StoreCalls implements PlayerStore
{
    /** The bytes of a document in one message, which is as much as the longest input. */
    private static final int PART_BYTES = 4_096;
    private static final long OWN = 0;
    private static final String RATINGS = Keyword.text(StoreLimits.RATINGS);

    private final PendingCalls calls;
    private final long writer;
    private final BalanceWatch watch = new BalanceWatch(this::balances);
    private long lastNumber;

    /** @param writer a random number, which keeps the writes of this player apart from those of other clients. */
    public StoreCalls(final PendingCalls calls, final long writer)
    {
        this.calls = calls;
        this.writer = writer;
    }

    @Override
    public CompletableFuture<Map<String, Long>> balances()
    {
        return balancesAfter(new TreeMap<>(), 0);
    }

    private CompletableFuture<Map<String, Long>> balancesAfter(final Map<String, Long> earlier, final long version)
    {
        final ReadBalances message = new ReadBalances().takesParts(true).start(earlier.size()).version(version);
        return calls.start(message).thenCompose((page) ->
        {
            final Map<String, Long> all = page.version() == version ? earlier : new TreeMap<>();
            all.putAll(balancesOf(page));
            return page.hasMore() ? balancesAfter(all, page.version()) : CompletableFuture.completedFuture(all);
        });
    }

    @Override
    public void watchBalances(final Consumer<Map<String, Long>> listener)
    {
        watch.listen(listener);
    }

    /** Returns the part of this facet that follows the connection. */
    public BalanceWatch watch()
    {
        return watch;
    }

    public static Map<String, Long> balancesOf(final BalancesRead page)
    {
        final Map<String, Long> balances = new TreeMap<>();
        page.balances().forEach((it) -> balances.put(it.asset(), it.amount()));
        return balances;
    }

    @Override
    public CompletableFuture<Optional<StoredDocument>> read(final String collection, final String name)
    {
        return read(OWN, collection, name);
    }

    @Override
    public CompletableFuture<Optional<StoredDocument>> read(
        final long accountId, final String collection, final String name)
    {
        final ReadDocument call = new ReadDocument().owner(accountId).collection(word(collection)).name(checked(name));
        return readRest(call, 0, new ByteArrayOutputStream()).exceptionally(StoreCalls::emptyIfUnknown);
    }

    /** Reads a document part by part, and starts again if the document changes in between. */
    private CompletableFuture<Optional<StoredDocument>> readRest(
        final ReadDocument call, final long version, final ByteArrayOutputStream bytes)
    {
        return calls.start(call.start(bytes.size())).thenCompose((page) ->
        {
            if (bytes.size() > 0 && page.version() != version)
            {
                return readRest(call, 0, new ByteArrayOutputStream());
            }
            bytes.writeBytes(page.part());
            return bytes.size() < page.totalBytes() ? readRest(call, page.version(), bytes) :
                CompletableFuture.completedFuture(Optional.of(new StoredDocument(page.version(), bytes.toByteArray())));
        });
    }

    public static Optional<StoredDocument> emptyIfUnknown(final Throwable failure)
    {
        if (failure.getCause() instanceof CallRefusedException refusal &&
            refusal.code() == RefusalCode.DOCUMENT_UNKNOWN)
        {
            return Optional.empty();
        }
        throw new CompletionException(failure.getCause());
    }

    @Override
    public CompletableFuture<List<ListedDocument>> list(final String collection)
    {
        return listAfter(calls, new ListDocuments().collection(word(collection))::afterName, new ArrayList<>());
    }

    /** Adds the remaining pages to a list. @param pageAfter returns the call for the page after a name. */
    public static CompletableFuture<List<ListedDocument>> listAfter(
        final PendingCalls calls,
        final Function<String, PlayerRequest<DocumentsListed>> pageAfter,
        final List<ListedDocument> listed)
    {
        final String afterName = listed.isEmpty() ? "" : listed.get(listed.size() - 1).name();
        return calls.start(pageAfter.apply(afterName)).thenCompose((page) ->
        {
            page.documents().forEach((it) -> listed.add(new ListedDocument(it.name(), it.version(), it.totalBytes())));
            return page.hasMore() ? listAfter(calls, pageAfter, listed) : CompletableFuture.completedFuture(listed);
        });
    }

    @Override
    public CompletableFuture<Optional<Rating>> rating(final String queue)
    {
        return rating(OWN, queue);
    }

    @Override
    public CompletableFuture<Optional<Rating>> rating(final long accountId, final String queue)
    {
        return read(accountId, RATINGS, word(queue)).thenApply((found) -> found.map(Rating::of));
    }

    @Override
    public CompletableFuture<Long> write(
        final String collection, final String name, final long expectedVersion, final byte[] contents)
    {
        word(collection);
        checked(name);
        if (contents.length > StoreLimits.DOCUMENT_BYTES_MAX)
        {
            return CompletableFuture.failedFuture(new CallRefusedException(RefusalCode.DOCUMENT_TOO_LARGE));
        }
        final List<PlayerRequest<DocumentWritten>> parts = new ArrayList<>();
        for (int at = 0; at == 0 || at < contents.length; at += PART_BYTES)
        {
            parts.add(new WriteDocument().collection(collection).name(name).expectedVersion(expectedVersion)
                .totalBytes(contents.length).start(at)
                .part(Arrays.copyOfRange(contents, at, Math.min(at + PART_BYTES, contents.length))));
        }
        return calls.start(parts, writer, ++lastNumber).thenApply(DocumentWritten::version);
    }

    @Override
    public CompletableFuture<Void> delete(final String collection, final String name, final long expectedVersion)
    {
        return calls.start(List.of(new DeleteDocument().collection(word(collection)).name(checked(name))
            .expectedVersion(expectedVersion)), writer, ++lastNumber).thenApply((reply) -> null);
    }

    public static String checked(final String name)
    {
        if (name.isEmpty() || name.getBytes(StandardCharsets.UTF_8).length > StoreLimits.NAME_BYTES_MAX)
        {
            throw new IllegalArgumentException("the name of a document has 1 to 48 bytes of UTF-8");
        }
        return name;
    }

    /** Throws unless a text is a keyword. A message would also take an empty text. */
    private static String word(final String text)
    {
        return Keyword.text(Keyword.of(text));
    }
}
