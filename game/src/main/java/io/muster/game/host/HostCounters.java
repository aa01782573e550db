package io.muster.game.host;

import io.muster.game.instance.InstanceCounters;
import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

/** The counters of the game agent. */
final class HostCounters
{
    final AtomicCounter registered;
    final AtomicCounter eventsUnknown;
    final AtomicCounter packetsMalformed;
    final AtomicCounter packetsBackPressured;
    final AtomicCounter commandsStale;
    final AtomicCounter workersStuck;
    final AtomicCounter instancesAbandoned;
    final AtomicCounter draining;
    final AtomicCounter masterLate;

    /** The memory of the workers' buffers. */
    final AtomicCounter bufferBytes;

    /** @param ofWorkers the counters of all workers. */
    HostCounters(final Counters counters, final InstanceCounters ofWorkers)
    {
        bufferBytes = ofWorkers.bufferBytes;
        masterLate = ofWorkers.masterLate;
        registered = counters.counter("registered", "1 while this node is registered at the master");
        eventsUnknown = counters.counter("events_unknown_total", "events of a type that game nodes do not handle");
        packetsMalformed = counters.counter("packets_malformed_total", "malformed packets from session nodes");
        packetsBackPressured = counters.counter("packets_pressed_total",
            "packets dropped, a worker's ring buffer was full");
        commandsStale = counters.counter("commands_stale_total", "workers' commands of an earlier incarnation");
        draining = counters.counter("draining", "1 while this node takes no new instances, so that it can stop");
        workersStuck = counters.counter("workers_stuck", "workers that are blocked in a game");
        instancesAbandoned = counters.counter(
            "instances_given_up_total", "instances ended because their worker was stuck for too long");
    }
}
