package io.muster.session.gateway;

import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

/** The counters of the gateway. Shared by the event loops; the counters are atomic. */
final class GatewayCounters
{
    final AtomicCounter connections;
    final AtomicCounter accepted;
    final AtomicCounter evicted;
    final AtomicCounter handshakesFailed;
    final AtomicCounter framesReceived;
    final AtomicCounter framesSent;
    final AtomicCounter bytesSent;
    final AtomicCounter pauses;
    final AtomicCounter heartbeatsConflated;
    final AtomicCounter inboundFull;
    final AtomicCounter bufferedBytes;
    final AtomicCounter allocationsFailed;
    final AtomicCounter bugs;
    final AtomicCounter lateUs;

    GatewayCounters(final Counters counters)
    {
        connections = counters.counter("connections", "open connections of players");
        accepted = counters.counter("connections_accepted_total", "connections accepted");
        evicted = counters.counter(
            "connections_evicted_total", "connections without a login that were closed for others");
        handshakesFailed = counters.counter("handshakes_failed_total", "connections closed during a handshake");
        framesReceived = counters.counter("frames_received_total", "messages received from players, valid or not");
        framesSent = counters.counter("frames_sent_total", "messages sent to players");
        bytesSent = counters.counter("frame_bytes_sent_total", "bytes of messages sent to players, without framing");
        pauses = counters.counter("connection_pauses_total", "pauses of connections above the rate limit");
        heartbeatsConflated = counters.counter("heartbeats_conflated_total", "heartbeats skipped for slow players");
        bufferedBytes = counters.counter(
            "buffered_bytes", "memory of data that players have not read, or not sent completely");
        allocationsFailed = counters.counter(
            "allocations_failed_total", "connections closed because no memory was left");
        lateUs = counters.counter("loop_late_us", "mean delay of an event loop, up to three times session.lateMax");
        bugs = counters.counter("gateway_bugs_total", "connections closed because of a bug");
        inboundFull = counters.counter("inbound_full_total", "frames refused because the agent was too slow");
    }
}
