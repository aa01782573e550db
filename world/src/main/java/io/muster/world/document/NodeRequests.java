package io.muster.world.document;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.OwnerReadEncoder;
import io.muster.codecs.OwnerWrittenEncoder;
import io.muster.codecs.ReadOwnerDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteOwnerDecoder;
import io.muster.codecs.WriteResult;
import io.muster.codecs.world.StoreLimits;
import io.muster.codecs.world.Writers;
import io.muster.world.link.Outbox;
import io.muster.world.store.Change;
import io.muster.world.store.Document;
import io.muster.world.store.OwnerState;
import io.muster.world.store.Read;
import io.muster.world.store.Store;
import io.muster.world.store.Write;
import io.muster.world.store.WriteOutcome;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Handles the reads and writes of game nodes and match nodes. A game node has checked its writes against the
 * collections of the game, and a spooled write must not fail because a declaration has changed since.
 */
public final class NodeRequests
{
    /** More than the bytes of a group entry beside its name and contents, and than those of the fixed fields. */
    private static final int OVERHEAD_BYTES = 64;

    /** By owner, the release of a seat that is at the store. What its end starts must precede the next load. */
    private final Map<Long, CompletableFuture<Void>> releases = new ConcurrentHashMap<>();
    private final Store store;
    private final Outbox outbox;
    private final UnaryOperator<Write> withWork;
    private final Consumer<Write> onStored;
    private final LongFunction<CompletableFuture<Boolean>> beforeSeat;
    private final Function<List<Long>, CompletableFuture<List<Long>>> missingAmong;

    /** Creates the requests of a node without services and accounts. */
    public NodeRequests(final Store store, final Outbox outbox)
    {
        this(store, outbox, UnaryOperator.identity(), (write) -> {},
            (owner) -> CompletableFuture.completedFuture(true),
            (accountIds) -> CompletableFuture.completedFuture(List.of()));
    }

    /** @param withWork adds the work of a trade to a write, which {@code onStored} then does. */
    public NodeRequests(
        final Store store, final Outbox outbox, final UnaryOperator<Write> withWork, final Consumer<Write> onStored,
        final LongFunction<CompletableFuture<Boolean>> beforeSeat,
        final Function<List<Long>, CompletableFuture<List<Long>>> missingAmong)
    {
        this.beforeSeat = beforeSeat;
        this.withWork = withWork;
        this.onStored = onStored;
        this.missingAmong = missingAmong;
        this.store = store;
        this.outbox = outbox;
    }

    public void on(final WriteOwnerDecoder packet)
    {
        final long requestId = packet.requestId();
        final int nodeId = packet.nodeId();
        final Write write = withWork.apply(new Write(packet.owner(), packet.writer(), packet.number(), packet.fence(),
            packet.instanceId(), packet.isRelease() == BooleanType.TRUE, changesOf(packet), null,
            packet.followsSeat() == BooleanType.TRUE));
        final CompletableFuture<WriteOutcome> written = write(write);
        final CompletableFuture<Void> noted = written.thenAccept((outcome) ->
        {
            if (outcome.result() == WriteResult.STORED)
            {
                onStored.accept(write);
            }
        });
        if (write.isRelease())
        {
            releases.put(write.owner(), noted);
            noted.whenComplete((ignored, error) -> releases.remove(write.owner(), noted));
        }
        written.thenAccept((outcome) -> outbox.send(nodeId, (buffer, header) ->
        {
            final OwnerWrittenEncoder reply = new OwnerWrittenEncoder().wrapAndApplyHeader(buffer, 0, header)
                .requestId(requestId).owner(write.owner()).writer(write.writer()).number(write.number())
                .version(outcome.version()).code(outcome.code()).result(outcome.result()).lastEntry(outcome.entry())
                .newEntries((short)(outcome.result() == WriteResult.STORED ? write.entries() : 0));
            final OwnerWrittenEncoder.BalancesEncoder balances = reply.balancesCount(outcome.balances().size());
            new TreeMap<>(outcome.balances()).forEach((asset, amount) -> balances.next().amount(amount).asset(asset));
            return reply.limit();
        }));
    }

    /**
     * The load of a seat proves that its account exists. A write that an operator has retried goes without that proof,
     * and a restore may have removed its account, which leaves no tombstone in the store.
     */
    private CompletableFuture<WriteOutcome> write(final Write write)
    {
        if (write.followsSeat() || write.instanceId() == 0 || write.changes().isEmpty())
        {
            return store.write(write);
        }
        return missingAmong.apply(List.of(write.owner()))
            .thenCompose((missing) -> missing.isEmpty() ?
                store.write(write) : CompletableFuture.completedFuture(WriteOutcome.refused(RefusalCode.OWNER_DELETED)))
            .exceptionally((away) -> WriteOutcome.UNKNOWN);
    }

    private static List<Change> changesOf(final WriteOwnerDecoder packet)
    {
        final List<Change> changes = new ArrayList<>();
        for (final WriteOwnerDecoder.ChangesDecoder change : packet.changes())
        {
            final String name = change.name();
            final byte[] contents = new byte[change.contentsLength()];
            change.getContents(contents, 0, contents.length);
            changes.add(new Change(
                change.kind(), change.collection(), name, change.expectedVersion(), change.delta(), contents));
        }
        return changes;
    }

    public void on(final ReadOwnerDecoder packet)
    {
        final long requestId = packet.requestId();
        final long owner = packet.owner();
        final int nodeId = packet.nodeId();
        final Set<Long> collections = new TreeSet<>();
        final Set<Long> readOnly = new TreeSet<>();
        for (final ReadOwnerDecoder.CollectionsDecoder entry : packet.collections())
        {
            collections.add(entry.collection());
            if (entry.isReadOnly() == BooleanType.TRUE)
            {
                readOnly.add(entry.collection());
            }
        }
        if (packet.fence() != 0)
        {
            collections.add(StoreLimits.SERVICES);
        }
        final Document after = new Document(packet.afterCollection(), packet.afterName(), 0, null);
        read(packet, collections, readOnly).thenAccept((state) -> outbox.send(nodeId, (buffer, header) ->
            encodePage(new OwnerReadEncoder().wrapAndApplyHeader(buffer, 0, header).requestId(requestId).owner(owner),
            state, after)));
    }

    /** A watching seat leaves a mark with its fence, by which the store lets the player move assets out. */
    private CompletableFuture<OwnerState> read(
        final ReadOwnerDecoder packet, final Set<Long> collections, final Set<Long> readOnly)
    {
        final long owner = packet.owner();
        final long fence = packet.fence();
        final Set<String> assets = fence != 0 && packet.afterCollection() == Keyword.NONE ? null : Set.of();
        final Supplier<CompletableFuture<OwnerState>> read = () -> fence == 0 ?
            store.read(owner, 0, collections, assets) :
            releases.getOrDefault(owner, CompletableFuture.completedFuture(null))
            .thenCompose((ignored) -> beforeSeat.apply(owner))
            .thenCompose((mayLoad) -> mayLoad ?
                store.read(new Read(owner, fence, collections, assets, readOnly, Map.of())) :
            CompletableFuture.completedFuture(OwnerState.refused(RefusalCode.SAVE_PENDING)));
        if (packet.isWatching() != BooleanType.TRUE)
        {
            return read.get();
        }
        return store.write(new Write(owner, Writers.ofWatchingSeats(), fence, 0, 0, false, List.of()))
            .thenCombine(read.get(), (marked, state) ->
            marked.result() == WriteResult.UNKNOWN ? OwnerState.refused(RefusalCode.STORE_AWAY) : state);
    }

    private static int encodePage(final OwnerReadEncoder reply, final OwnerState state, final Document after)
    {
        reply.lastEntry(state.entry());
        final boolean isFirst = after.collection() == Keyword.NONE;
        final Map<String, Long> amounts = isFirst ? new TreeMap<>(state.balances()) : Map.of();
        final OwnerReadEncoder.BalancesEncoder balances = reply.code(state.code()).balancesCount(amounts.size());
        amounts.forEach((asset, amount) -> balances.next().amount(amount).asset(asset));

        final List<Document> left = state.documents().stream()
            .filter((document) -> isFirst || Document.ORDER.compare(document, after) > 0).toList();
        // The last document names the next page, so a page has one also if the balances alone make it a long packet.
        final int count = Math.max(Math.min(1, left.size()),
            countWithin(left, StoreLimits.MESSAGE_BYTES_MAX - reply.limit() - OVERHEAD_BYTES));
        final OwnerReadEncoder.DocumentsEncoder documents =
            reply.hasMore(count < left.size() ? BooleanType.TRUE : BooleanType.FALSE).documentsCount(count);
        for (final Document document : left.subList(0, count))
        {
            documents.next().collection(document.collection()).version(document.version()).name(document.name())
                .putContents(document.contents(), 0, document.contents().length);
        }
        return reply.limit();
    }

    private static int countWithin(final List<Document> documents, final int bytesMax)
    {
        int bytes = 0;
        for (int i = 0; i < documents.size(); i++)
        {
            bytes += OVERHEAD_BYTES + StoreLimits.NAME_BYTES_MAX + documents.get(i).contents().length;
            if (bytes > bytesMax)
            {
                return i;
            }
        }
        return documents.size();
    }
}
