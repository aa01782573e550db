package io.muster.client.store;

import io.muster.client.call.CallRefusedException;
import io.muster.client.call.PendingCalls;
import io.muster.codecs.BalancesReadDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.DeleteDocumentEncoder;
import io.muster.codecs.DocumentReadDecoder;
import io.muster.codecs.DocumentWrittenDecoder;
import io.muster.codecs.DocumentsListedDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.ListDocumentsEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.ReadBalancesEncoder;
import io.muster.codecs.ReadDocumentEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteDocumentEncoder;
import io.muster.codecs.world.StoreLimits;
import org.agrona.DirectBuffer;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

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
        final PendingCalls.Encoding message = (buffer, header) -> new ReadBalancesEncoder()
            .wrapAndApplyHeader(buffer, 0, header).takesParts(BooleanType.TRUE).start(earlier.size()).version(version)
            .limit();
        return calls.call(BalancesReadDecoder.TEMPLATE_ID, message).thenCompose((frame) ->
        {
            final BalancesReadDecoder page =
                new BalancesReadDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder());
            final Map<String, Long> all = page.version() == version ? earlier : new TreeMap<>();
            all.putAll(balancesOf(frame));
            return page.hasMore() == BooleanType.TRUE ?
                balancesAfter(all, page.version()) : CompletableFuture.completedFuture(all);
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

    public static Map<String, Long> balancesOf(final DirectBuffer frame)
    {
        final Map<String, Long> balances = new TreeMap<>();
        new BalancesReadDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder()).balances()
            .forEach((it) -> balances.put(it.asset(), it.amount()));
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
        return new DocumentReader(accountId, Keyword.of(collection), checked(name)).readNext()
            .exceptionally(StoreCalls::emptyIfUnknown);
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
        return listAfter(Keyword.of(collection), new ArrayList<>());
    }

    private CompletableFuture<List<ListedDocument>> listAfter(final long collection, final List<ListedDocument> listed)
    {
        final String afterName = listed.isEmpty() ? "" : listed.get(listed.size() - 1).name();
        final PendingCalls.Encoding message = (buffer, header) -> new ListDocumentsEncoder()
            .wrapAndApplyHeader(buffer, 0, header).collection(collection).afterName(afterName).limit();
        return calls.call(DocumentsListedDecoder.TEMPLATE_ID, message).thenCompose((frame) ->
        {
            final DocumentsListedDecoder page =
                new DocumentsListedDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder());
            page.documents().forEach((it) -> listed.add(new ListedDocument(it.name(), it.version(), it.totalBytes())));
            return page.hasMore() == BooleanType.TRUE ?
                listAfter(collection, listed) : CompletableFuture.completedFuture(listed);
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
        return read(accountId, RATINGS, Keyword.text(Keyword.of(queue))).thenApply((found) -> found.map(Rating::of));
    }

    @Override
    public CompletableFuture<Long> write(
        final String collection, final String name, final long expectedVersion, final byte[] contents)
    {
        final long keyword = Keyword.of(collection);
        checked(name);
        if (contents.length > StoreLimits.DOCUMENT_BYTES_MAX)
        {
            return CompletableFuture.failedFuture(new CallRefusedException(RefusalCode.DOCUMENT_TOO_LARGE));
        }
        final long number = ++lastNumber;
        final List<PendingCalls.Encoding> parts = new ArrayList<>();
        for (int at = 0; at == 0 || at < contents.length; at += PART_BYTES)
        {
            final int start = at;
            parts.add((buffer, header) -> new WriteDocumentEncoder().wrapAndApplyHeader(buffer, 0, header)
                .writer(writer).number(number).collection(keyword).expectedVersion(expectedVersion)
                .totalBytes(contents.length).start(start).name(name)
                .putPart(contents, start, Math.min(PART_BYTES, contents.length - start)).limit());
        }
        return calls.write(DocumentWrittenDecoder.TEMPLATE_ID, parts).thenApply((frame) ->
            new DocumentWrittenDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder()).version());
    }

    @Override
    public CompletableFuture<Void> delete(final String collection, final String name, final long expectedVersion)
    {
        final long keyword = Keyword.of(collection);
        checked(name);
        final long number = ++lastNumber;
        final PendingCalls.Encoding message = (buffer, header) ->
            new DeleteDocumentEncoder().wrapAndApplyHeader(buffer, 0, header).writer(writer).number(number)
            .collection(keyword).expectedVersion(expectedVersion).name(name).limit();
        return calls.write(DocumentWrittenDecoder.TEMPLATE_ID, List.of(message)).thenApply((frame) -> null);
    }

    public static String checked(final String name)
    {
        if (name.isEmpty() || name.getBytes(StandardCharsets.UTF_8).length > StoreLimits.NAME_BYTES_MAX)
        {
            throw new IllegalArgumentException("the name of a document has 1 to 48 bytes of UTF-8");
        }
        return name;
    }

    /** Reads a document part by part, and starts again if the document changes in between. */
    private final class DocumentReader
    {
        private final ByteArrayOutputStream contents = new ByteArrayOutputStream();
        private final long owner;
        private final long collection;
        private final String name;
        private long version;

        private DocumentReader(final long owner, final long collection, final String name)
        {
            this.owner = owner;
            this.collection = collection;
            this.name = name;
        }

        private CompletableFuture<Optional<StoredDocument>> readNext()
        {
            final PendingCalls.Encoding message = (buffer, header) ->
                new ReadDocumentEncoder().wrapAndApplyHeader(buffer, 0, header).owner(owner).collection(collection)
                .start(contents.size()).name(name).limit();
            return calls.call(DocumentReadDecoder.TEMPLATE_ID, message).thenCompose(this::onPart);
        }

        private CompletableFuture<Optional<StoredDocument>> onPart(final DirectBuffer frame)
        {
            final DocumentReadDecoder reply =
                new DocumentReadDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder());
            if (contents.size() > 0 && reply.version() != version)
            {
                contents.reset();
                return readNext();
            }
            version = reply.version();
            final byte[] part = new byte[reply.partLength()];
            reply.getPart(part, 0, part.length);
            contents.writeBytes(part);
            return contents.size() < reply.totalBytes() ? readNext() :
                CompletableFuture.completedFuture(Optional.of(new StoredDocument(version, contents.toByteArray())));
        }
    }
}
