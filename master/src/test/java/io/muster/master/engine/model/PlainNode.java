package io.muster.master.engine.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A node in the model. */
final class PlainNode
{
    final int id;
    final int slot;
    final boolean isSession;
    final int capacity;

    /** Each game with its maximum number of seats. The minimum is always 1. */
    final Map<String, Integer> games = new TreeMap<>();

    /** Events that the node has not received. */
    final List<String> events = new ArrayList<>();
    boolean isUp;
    long commandSeq;
    long lastContactMs;
    boolean isGapReported;

    PlainNode(final int id, final int slot, final boolean isSession, final int capacity)
    {
        this.id = id;
        this.slot = slot;
        this.isSession = isSession;
        this.capacity = capacity;
    }

    void send(final String event)
    {
        if (isUp)
        {
            events.add(event);
        }
    }

    /** Sends an event about another node. Game nodes do not need each other. */
    void sendAbout(final PlainNode other, final String event)
    {
        if (isSession || other.isSession)
        {
            send(event);
        }
    }

    List<String> receive()
    {
        final List<String> received = List.copyOf(events);
        events.clear();
        return received;
    }

    String up()
    {
        return "NodeUp " + id + " " + (isSession ? 40_000 + id : 0) + " " + (isSession ? "SESSION" : "GAME") +
            " localhost:" + (30_000 + id) + " " + (isSession ? "localhost" : "");
    }
}
