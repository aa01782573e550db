package io.muster.failover.simulation.player;

import io.muster.codecs.RefusalCode;
import io.muster.failover.simulation.node.SimulatedConnection;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/** The requests of a player that have no answer yet, in the order in which they were sent. */
final class SentRequests
{
    /** The maximum number of unanswered requests that the protocol allows. */
    private static final int UNANSWERED_MAX = 8;

    private static final long RESEND_NS = 400_000_000L;

    private final PlayerFrameWriter writer;
    private final RequestLedger ledger;
    private final Deque<PlayerRequest> unanswered = new ArrayDeque<>();
    /** Numbers of requests that failed to reach the master at least once: a later one may have been applied before. */
    private final Set<Long> unsure = new HashSet<>();
    private PlayerRequest latest;
    private long requestSeq;
    private long sentNs;

    SentRequests(final PlayerFrameWriter writer, final RequestLedger ledger)
    {
        this.writer = writer;
        this.ledger = ledger;
    }

    /** Returns the number of the next request. */
    long nextSeq()
    {
        return requestSeq + 1;
    }

    /** Sends a new request. */
    void send(final SimulatedConnection connection, final PlayerRequest request, final long nowNs)
    {
        sentNs = unanswered.isEmpty() ? nowNs : sentNs;
        ledger.onRequestSent(request.requestSeq());
        requestSeq = request.requestSeq();
        latest = request;
        unanswered.add(request);
        write(connection, request);
    }

    private void write(final SimulatedConnection connection, final PlayerRequest request)
    {
        if (!writer.request(connection, request))
        {
            unsure.add(request.requestSeq());
        }
    }

    /** Repeats the unanswered requests with a number above the given one. */
    void resend(final SimulatedConnection connection, final long appliedSeq, final long nowNs)
    {
        sentNs = nowNs;
        for (final PlayerRequest request : unanswered)
        {
            if (request.requestSeq() > appliedSeq)
            {
                write(connection, request);
            }
        }
    }

    /** Repeats requests that have waited too long for an answer. */
    void poll(final SimulatedConnection connection, final long nowNs)
    {
        if (!unanswered.isEmpty() && nowNs - sentNs > RESEND_NS)
        {
            resend(connection, 0, nowNs);
        }
    }

    /** Repeats the latest request, answered or not. */
    void repeatLatest(final SimulatedConnection connection)
    {
        if (latest != null)
        {
            writer.request(connection, latest);
        }
    }

    void onAnswered(final long answeredSeq)
    {
        unanswered.removeIf((request) -> request.requestSeq() == answeredSeq);
        unsure.remove(answeredSeq);
    }

    /**
     * Handles a refusal that is not an event. Either the request must be repeated, or a later one was applied and this
     * one never will be.
     *
     * @param isOutOfSync true if the master has dropped messages for the player.
     */
    void onRefused(final long refusedSeq, final RefusalCode code, final boolean isOutOfSync)
    {
        if (code != RefusalCode.REQUEST_STALE)
        {
            unsure.add(refusedSeq);
        }
        else if (unanswered.removeIf((request) -> request.requestSeq() == refusedSeq))
        {
            ledger.onOvertaken(refusedSeq, unsure.remove(refusedSeq) || isOutOfSync);
        }
    }

    /** Continues after the last request that the master has applied, which the player may not know. */
    void onWelcome(final long appliedSeq)
    {
        if (unanswered.isEmpty())
        {
            requestSeq = Math.max(requestSeq, appliedSeq);
        }
    }

    void clear()
    {
        unanswered.clear();
        unsure.clear();
        latest = null;
        requestSeq = 0;
    }

    boolean isEmpty()
    {
        return unanswered.isEmpty();
    }

    boolean isFull()
    {
        return unanswered.size() == UNANSWERED_MAX;
    }

    @Override
    public String toString()
    {
        return unanswered.toString();
    }
}
