package io.muster.session.datagram;

import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

/** The counters of datagrams. Shared by the event loops; the counters are atomic. */
final class DatagramCounters
{
    final AtomicCounter udpPlayers;
    final AtomicCounter webTransportPlayers;
    final AtomicCounter fallbacks;
    final AtomicCounter sent;
    final AtomicCounter received;
    final AtomicCounter lost;
    final AtomicCounter forged;
    final AtomicCounter repeated;
    final AtomicCounter malformed;
    final AtomicCounter shed;

    DatagramCounters(final Counters counters)
    {
        udpPlayers = counters.counter("udp_players", "connections that play over UDP");
        webTransportPlayers = counters.counter("web_transport_players", "connections that play over WebTransport");
        fallbacks = counters.counter("datagram_fallbacks_total", "returns of play from datagrams to the connection");
        sent = counters.counter("datagrams_sent_total", "datagrams sent to players");
        received = counters.counter("datagrams_received_total", "valid datagrams of players");
        lost = counters.counter("datagrams_lost_total", "datagrams of players that did not arrive before a later one");
        forged = counters.counter("datagrams_forged_total", "datagrams dropped for a wrong tag or an unknown sender");
        repeated = counters.counter("datagrams_repeated_total", "datagrams dropped because they had arrived before");
        malformed = counters.counter("datagrams_malformed_total", "datagrams dropped as cut, too long or invalid");
        shed = counters.counter("datagrams_shed_total", "datagrams dropped above a rate limit or at a full queue");
    }
}
