package io.muster.failover.history;

import io.aeron.Aeron;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.QueryRefusedDecoder;
import io.muster.codecs.RecordsFoundDecoder;
import io.muster.codecs.RecordsReader;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserFoundDecoder;
import io.muster.failover.history.record.OpenInstance;
import io.muster.failover.history.record.Operation;
import io.muster.node.capture.Capture;
import io.muster.node.link.LinkSettings;
import io.muster.node.link.QueryClient;
import io.muster.node.link.QueryListener;
import io.muster.node.status.Counters;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Sends the queries of all clients to the replicas in turn. */
final class ReplicaReader implements QueryListener, AutoCloseable
{
    private final OperationEncoder encoder = new OperationEncoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final UserFoundDecoder userFound = new UserFoundDecoder();
    private final RecordsFoundDecoder recordsFound = new RecordsFoundDecoder();
    private final RecordsReader records = new RecordsReader();
    private final QueryRefusedDecoder queryRefused = new QueryRefusedDecoder();
    private final Map<Long, Operation> pending = new HashMap<>();
    private final QueryClient queries;
    private final int nodeId;
    private long queryId;
    private long nowNs;

    /** @param endpoint event endpoint of the node, which receives the results. */
    ReplicaReader(final LinkSettings settings, final Aeron aeron, final String endpoint)
    {
        nodeId = settings.nodeId;
        queries = new QueryClient(settings, aeron, endpoint, this, new Counters(), Capture.DISABLED.createRing());
    }

    int poll(final long atNs)
    {
        nowNs = atNs;
        return queries.poll(atNs);
    }

    /** Sends a query; the operation is completed or abandoned in a later poll. */
    void query(final Operation operation, final long position, final long atNs)
    {
        queryId++;
        pending.put(queryId, operation);
        final int length = encoder.query(operation, queryId, nodeId, position);
        if (!queries.send(encoder.buffer, 0, length, queryId, atNs))
        {
            pending.remove(queryId);
        }
    }

    boolean isWaiting(final Operation operation)
    {
        return pending.containsValue(operation);
    }

    @Override
    public void onQueryResult(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        switch (templateId)
        {
            case UserFoundDecoder.TEMPLATE_ID -> on(userFound.wrapAndApplyHeader(buffer, offset, header));
            case RecordsFoundDecoder.TEMPLATE_ID -> on(recordsFound.wrapAndApplyHeader(buffer, offset, header));
            case QueryRefusedDecoder.TEMPLATE_ID -> on(queryRefused.wrapAndApplyHeader(buffer, offset, header));
            default -> throw new IllegalStateException("a replica replied with message " + templateId);
        }
    }

    private void on(final UserFoundDecoder result)
    {
        final Operation operation = pending.remove(result.queryId());
        operation.instance = result.instanceId();
        operation.seat = result.seat();
        operation.eventSeq = result.eventSeq();
        operation.complete(RefusalCode.NONE, result.position(), nowNs);
    }

    private void on(final RecordsFoundDecoder result)
    {
        final Operation operation = pending.remove(result.queryId());
        final List<OpenInstance> found = new ArrayList<>();
        operation.complete(RefusalCode.NONE, result.position(), nowNs);
        records.wrap(result);
        while (records.next())
        {
            found.add(new OpenInstance(records.number(0), (int)records.number(1), (int)records.number(2)));
        }
        operation.found = found;
    }

    private void on(final QueryRefusedDecoder result)
    {
        pending.remove(result.queryId()).complete(result.code(), result.position(), nowNs);
    }

    @Override
    public void onQueryTimeout(final long unansweredId)
    {
        pending.remove(unansweredId);
    }

    @Override
    public void close()
    {
        queries.close();
    }
}
