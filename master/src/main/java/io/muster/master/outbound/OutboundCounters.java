package io.muster.master.outbound;

import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

/** The counters of everything sent to nodes, updated by the service's thread. */
public final class OutboundCounters
{
    final AtomicCounter eventBatchesSent;
    final AtomicCounter eventResends;
    final AtomicCounter queriesAnswered;
    final AtomicCounter queriesRefused;
    final AtomicCounter queriesMalformed;
    final AtomicCounter resultsDropped;
    final AtomicCounter endpointsRefused;

    public OutboundCounters(final Counters counters)
    {
        eventBatchesSent = counters.counter("event_batches_sent_total", "datagrams of events sent to nodes");
        eventResends = counters.counter("event_resends_total", "times that events were resent");
        queriesAnswered = counters.counter("queries_answered_total", "queries answered");
        queriesRefused = counters.counter("queries_refused_total", "queries refused; the client tries another replica");
        queriesMalformed = counters.counter("queries_malformed_total", "malformed queries, dropped");
        resultsDropped = counters.counter("answers_dropped_total", "query results that could not be sent");
        endpointsRefused = counters.counter("endpoints_refused_total", "failed attempts to connect to a node");
    }
}
