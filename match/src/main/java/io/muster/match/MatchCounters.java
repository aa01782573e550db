package io.muster.match;

import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

/** The counters of the match agent. */
final class MatchCounters
{
    final AtomicCounter registered;
    final AtomicCounter draining;
    final AtomicCounter tickets;
    final AtomicCounter ratings;
    final AtomicCounter resultsMissed;
    final AtomicCounter malformed;

    MatchCounters(final Counters counters)
    {
        registered = counters.counter("registered", "1 while the master knows this node");
        draining = counters.counter("draining", "1 while the node gives up its ranges");
        tickets = counters.counter("tickets", "players in all queues, guest copies included");
        ratings = counters.counter("ratings", "stored ratings of visitors");
        resultsMissed =
            counters.counter("results_missed_total", "ranks that the master had dropped before this node read them");
        malformed = counters.counter("packets_malformed_total", "messages that were malformed or unknown");
    }
}
