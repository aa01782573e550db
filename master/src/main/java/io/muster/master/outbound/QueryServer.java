package io.muster.master.outbound;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.QueryRefusedEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StreamIds;
import io.muster.master.engine.Engine;
import io.muster.node.peer.Publications;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Answers queries from this replica's state, on the leader and on followers. The service's thread owns it.
 * <p>
 * A query is pending until this replica has applied the position that the client has seen. Its result is held back
 * until another replica has applied the same position. After a timeout, or when too many queries are pending, the query
 * is refused and the client retries at another replica. A result that cannot be sent is dropped and counted, since the
 * client also retries after silence.
 * <p>
 * Commands wait while a query runs. Once queries have read {@link #READS_PER_CYCLE} records in a duty cycle, the others
 * are therefore pending until the next one.
 */
public final class QueryServer implements FragmentHandler, AutoCloseable
{
    /** Records that queries may read in a duty cycle, until no other query is started; about 0.2 ms. */
    static final int READS_PER_CYCLE = 10_000;

    private static final int FRAGMENT_LIMIT = 32;
    private static final int REFUSED_BYTES = MessageHeaderEncoder.ENCODED_LENGTH + QueryRefusedEncoder.BLOCK_LENGTH +
        QueryRefusedEncoder.knownHeaderLength();
    private static final byte[] NOTHING = {};

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final QueryRefusedEncoder refused = new QueryRefusedEncoder();
    private final UnsafeBuffer refusal = new UnsafeBuffer(new byte[REFUSED_BYTES]);
    private final Engine engine;
    private final NodeChannels channels;
    private final OperatorQueries operatorQueries;
    private final OutboundCounters counters;
    private final Subscription subscription;
    private final long waitNs;
    /** The first {@link #waiting} entries are pending queries. One more is always free to receive the next query. */
    private final PendingQuery[] queries;
    private int waiting;
    private long applied;
    private long witnessed;
    private long nowNs;
    private long readsMax;

    public QueryServer(
        final Aeron aeron,
        final OutboundSettings settings,
        final Engine engine,
        final NodeChannels channels,
        final OperatorQueries operatorQueries,
        final OutboundCounters counters)
    {
        this.engine = engine;
        this.channels = channels;
        this.operatorQueries = operatorQueries;
        this.counters = counters;
        waitNs = settings.queryWaitNs();
        queries = new PendingQuery[settings.queriesMax() + 1];
        for (int i = 0; i < queries.length; i++)
        {
            queries[i] = new PendingQuery();
        }
        subscription = aeron.addSubscription(settings.queriesChannel(), StreamIds.QUERIES);
    }

    /** Serves the pending queries, then new ones. */
    public int poll(final long appliedPosition, final long witnessedPosition, final long timeNs)
    {
        applied = appliedPosition;
        witnessed = witnessedPosition;
        nowNs = timeNs;
        readsMax = engine.recordsRead() + READS_PER_CYCLE;

        int served = 0;
        for (int index = waiting - 1; index >= 0; index--)
        {
            final PendingQuery query = queries[index];
            if (serve(query))
            {
                queries[index] = queries[--waiting];
                queries[waiting] = query;
                served++;
            }
        }
        return served + pollOperator() + subscription.poll(this, FRAGMENT_LIMIT);
    }

    private int pollOperator()
    {
        final OperatorQueries.OperatorQuery operatorQuery = operatorQueries.next();
        if (operatorQuery == null)
        {
            return 0;
        }
        if (queries[waiting].accept(operatorQuery, nowNs + waitNs))
        {
            serveOrWait(queries[waiting]);
        }
        else
        {
            counters.queriesMalformed.increment();
            operatorQuery.rejectMalformed();
        }
        return 1;
    }

    @Override
    public void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header ignored)
    {
        if (queries[waiting].accept(buffer, offset, length, nowNs + waitNs))
        {
            serveOrWait(queries[waiting]);
        }
        else
        {
            counters.queriesMalformed.increment();
        }
    }

    private void serveOrWait(final PendingQuery query)
    {
        if (serve(query))
        {
            return;
        }
        if (waiting == queries.length - 1)
        {
            refuse(query, RefusalCode.QUERIES_FULL);
        }
        else
        {
            waiting++;
        }
    }

    /** @return false if the query stays pending. */
    private boolean serve(final PendingQuery query)
    {
        if (engine.recordsRead() < readsMax)
        {
            query.execute(engine, applied);
        }
        if (query.isReady(witnessed))
        {
            send(query, query.result(), query.resultLength());
            counters.queriesAnswered.increment();
            return true;
        }
        if (query.isTimedOut(nowNs))
        {
            refuse(query, RefusalCode.POSITION_NOT_REACHED);
            return true;
        }
        return false;
    }

    private void refuse(final PendingQuery query, final RefusalCode code)
    {
        refused.wrapAndApplyHeader(refusal, 0, header)
            .queryId(query.queryId())
            .position(applied)
            .code(code)
            .putKnown(NOTHING, 0, 0);
        send(query, refusal, REFUSED_BYTES);
        counters.queriesRefused.increment();
    }

    private void send(final PendingQuery query, final DirectBuffer message, final int length)
    {
        if (query.operatorQuery() != null)
        {
            query.operatorQuery().complete(message, length);
            return;
        }
        final int slot = channels.slotOf(query.nodeId());
        final ExclusivePublication publication = slot == NodeChannels.NO_SLOT ? null : channels.results(slot);
        if (publication == null || !Publications.offer(publication, message, 0, length))
        {
            counters.resultsDropped.increment();
        }
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(subscription);
    }
}
