package io.muster.world;

import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

/** The counters of the world agent. */
final class WorldCounters
{
    final AtomicCounter registered;
    final AtomicCounter draining;
    final AtomicCounter slots;
    final AtomicCounter slotEpoch;
    final AtomicCounter malformed;
    final AtomicCounter debts;
    final AtomicCounter failedWork;

    WorldCounters(final Counters counters)
    {
        registered = counters.counter("registered", "1 while the master knows this node and its store");
        draining = counters.counter("draining", "1 while the node gives up its slots");
        slots = counters.counter("slots", "slots that this node serves");
        slotEpoch = counters.counter("slot_epoch", "the epoch of the slot table");
        debts = counters.counter("grants_owed", "parked grants that their accounts cannot take yet");
        failedWork = counters.counter("work_failed", "timers, hooks and sends that wait for a release or an operator");
        malformed = counters.counter("packets_malformed_total", "messages that were malformed or unknown");
    }
}
