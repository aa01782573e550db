package io.muster.game.store;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OwnerReadDecoder;
import io.muster.codecs.ReadOwnerEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.SlotTable;
import io.muster.game.Account;
import io.muster.game.Document;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The state of one load: the pages that have arrived, and the request for the next page. */
final class AccountLoad
{
    final Holding holding;
    /** The owner's writes in this node's spool at the start of the load, or null. */
    final OwnerLane lane;
    /** The code with which the load ends at its deadline. */
    RefusalCode waitingFor = RefusalCode.SAVE_PENDING;
    long deadlineNs;
    /** The time at which the request is sent, or sent again. */
    long dueNs;
    long pauseNs;
    long requestId;
    /** The world node whose reply is awaited, or NO_NODE. */
    int nodeId = SlotTable.NO_NODE;
    int attempts;
    /** True once the seat is among those that the node must release. */
    boolean isHeld;
    int refusals;

    /** The entry of the ledger that the balances include. */
    long entry = Holding.UNWATCHED;

    private final long[] collections;
    private final long finishedMin;
    private final boolean isWatching;
    private final Map<String, Long> balances = new HashMap<>();
    private final List<Document> documents = new ArrayList<>();
    private Account account;

    AccountLoad(final Holding holding, final long[] collections, final OwnerLane lane, final boolean isWatching)
    {
        this.holding = holding;
        this.collections = collections;
        this.lane = lane;
        this.isWatching = isWatching;
        finishedMin = lane == null ? 0 : lane.finished + lane.writes.size();
    }

    /** True while writes that were made before the load have no result. Later writes do not delay the load. */
    boolean isBehindWrites()
    {
        return lane != null && lane.finished < finishedMin;
    }

    /** True if the seat gets a {@link LedgerWatch}, which also reads its read-only documents. */
    boolean followsLedger()
    {
        return isWatching || holding.readOnly.length > 0;
    }

    byte[] request(final int senderId)
    {
        final Document last = documents.isEmpty() ? null : documents.get(documents.size() - 1);
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final ReadOwnerEncoder request = new ReadOwnerEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).requestId(requestId).owner(holding.owner)
            .fence(holding.fence).afterCollection(last == null ? Keyword.NONE : Keyword.of(last.collection()))
            .nodeId(senderId).isWatching(isWatching && last == null ? BooleanType.TRUE : BooleanType.FALSE);
        final ReadOwnerEncoder.CollectionsEncoder group = request.collectionsCount(collections.length);
        Arrays.stream(collections).forEach((collection) -> group.next().collection(collection).isReadOnly(
            Arrays.stream(holding.readOnly).anyMatch((it) -> it == collection) ? BooleanType.TRUE : BooleanType.FALSE));
        final int length = request.afterName(last == null ? "" : last.name()).limit();
        return Arrays.copyOf(buffer.byteArray(), length);
    }

    void add(final OwnerReadDecoder page)
    {
        if (followsLedger() && documents.isEmpty())
        {
            entry = Math.max(Holding.UNWATCHED, page.lastEntry());
        }
        for (final OwnerReadDecoder.BalancesDecoder balance : page.balances())
        {
            balances.put(balance.asset(), balance.amount());
        }
        final UnsafeBuffer contents = new UnsafeBuffer(0, 0);
        for (final OwnerReadDecoder.DocumentsDecoder document : page.documents())
        {
            final String name = document.name();
            document.wrapContents(contents);
            documents.add(new Document(Keyword.text(document.collection()), name, document.version(), contents));
        }
    }

    /** Returns the account, after the last page. */
    Account account()
    {
        account = account == null ? new Account(holding.owner, balances, documents) : account;
        return account;
    }
}
