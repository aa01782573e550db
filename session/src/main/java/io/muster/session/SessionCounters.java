package io.muster.session;

import io.muster.node.status.Counters;
import io.muster.session.frame.RefusalCounters;
import org.agrona.concurrent.status.AtomicCounter;

/** The counters of the session agent. Its thread alone increments them, except for the refusals. */
public final class SessionCounters
{
    /** Refusals by code; the gateway increments them too. */
    final RefusalCounters refusals;
    final AtomicCounter registered;
    final AtomicCounter users;
    final AtomicCounter logins;
    final AtomicCounter resumes;
    final AtomicCounter tickets;
    final AtomicCounter roomWatches;
    final AtomicCounter calls;
    final AtomicCounter checkIns;
    final AtomicCounter sdkVersionMax;
    final AtomicCounter inputs;
    final AtomicCounter outputs;
    final AtomicCounter states;
    final AtomicCounter outputsDropped;
    final AtomicCounter packetsStray;
    final AtomicCounter attachesRetried;
    final AtomicCounter nearerNodes;
    final AtomicCounter seatWaits;
    final AtomicCounter flushesTimedOut;
    final AtomicCounter linkDowns;
    final AtomicCounter usersReentered;
    final AtomicCounter messagesUnknown;
    final AtomicCounter draining;

    /** @param refusals those of the gateway, or of a test without a gateway. */
    public SessionCounters(final Counters counters, final RefusalCounters refusals)
    {
        this.refusals = refusals;
        registered = counters.counter("registered", "1 while this node is registered with the master");
        tickets = counters.counter("tickets", "open tickets of the players");
        roomWatches = counters.counter("room_watches", "subscriptions of the players to lists of rooms");
        users = counters.counter("users", "users that are connected to this node");
        logins = counters.counter("logins_total", "players welcomed as new users");
        resumes = counters.counter("resumes_total", "players welcomed as users that the master still had");
        calls = counters.counter("calls_total", "calls of players forwarded to world nodes");
        checkIns = counters.counter("check_ins_total", "requests for the list of session nodes");
        sdkVersionMax = counters.counter("sdk_version_max", "latest client version that has checked in");
        inputs = counters.counter("inputs_total", "inputs forwarded to game nodes");
        outputs = counters.counter("outputs_total", "outputs received from game nodes");
        states = counters.counter("states_total", "states received from game nodes");
        outputsDropped = counters.counter("outputs_dropped_total", "outputs and states dropped: ring full");
        packetsStray = counters.counter("packets_stray_total", "packets of game nodes for players without that seat");
        attachesRetried = counters.counter("attaches_retried_total", "AttachSeat packets sent again without a reply");
        nearerNodes = counters.counter("nearer_nodes_total", "times that a player was told the front node of its game");
        seatWaits = counters.counter("seat_waits_total", "times that a request or ticket had to wait in an overload");
        flushesTimedOut = counters.counter("flushes_timed_out_total",
            "seats that closed before their game node had confirmed the last inputs and outputs");
        linkDowns = counters.counter("link_downs_total", "times that the master declared this node down");
        usersReentered = counters.counter("users_reentered_total", "users attached again after a loss of the link");
        messagesUnknown = counters.counter("messages_unknown_total",
            "malformed messages of nodes, and messages that session nodes do not handle");
        draining = counters.counter("draining", "1 while this node takes no new players, so that it can stop");
    }
}
