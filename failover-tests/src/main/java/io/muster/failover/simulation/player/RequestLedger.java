package io.muster.failover.simulation.player;

import io.muster.failover.simulation.runtime.InvariantViolation;

import java.util.TreeSet;

/**
 * The requests of one player and the answers to them. Checks that the player keeps its user over all connections, that
 * each request is answered once, and that no answer is older than what the player has seen.
 */
final class RequestLedger
{
    private final SimulatedPlayer player;
    private final TreeSet<Long> unanswered = new TreeSet<>();
    private long answeredSeq;
    private long eventSeq;
    private long describedEventSeq;
    private long queryId;

    RequestLedger(final SimulatedPlayer player)
    {
        this.player = player;
    }

    void onRequestSent(final long requestSeq)
    {
        unanswered.add(requestSeq);
    }

    /** The login has succeeded. */
    void onWelcome(final long userId, final long requestSeq, final long newEventSeq)
    {
        final boolean isOther = player.userId() != 0 && player.userId() != userId;
        if (isOther || requestSeq < answeredSeq || newEventSeq < eventSeq)
        {
            throw new InvariantViolation("SessionContinuity", player + " had an answer to request " + answeredSeq +
                ", and is logged in as user " + userId + " with request " + requestSeq + " and event " + newEventSeq);
        }
    }

    /** Checks an event. @return false if the player has received it before. */
    boolean onEvent(final long newEventSeq, final long requestSeq)
    {
        if (newEventSeq <= eventSeq)
        {
            return false;
        }
        eventSeq = newEventSeq;
        if (requestSeq != 0 && !unanswered.remove(requestSeq))
        {
            throw new InvariantViolation("AnsweredOnce", player + " has an answer in event " + newEventSeq +
                " to request " + requestSeq + ", which it never sent or which was answered before");
        }
        answeredSeq = Math.max(answeredSeq, requestSeq);
        return true;
    }

    /** The master has skipped a request: it has applied a later one, and has no answer to this one. */
    void onOvertaken(final long requestSeq, final boolean isAllowed)
    {
        if (!isAllowed)
        {
            throw new InvariantViolation("AnsweredOnce", player + " has lost the answer to request " + requestSeq);
        }
        unanswered.remove(requestSeq);
    }

    /** The player queries its user. @return the number of the query. */
    long onDescribeUser()
    {
        describedEventSeq = eventSeq;
        return ++queryId;
    }

    /** Checks the result of such a query; only the latest one counts. */
    void onUserDescribed(final long answeredQueryId, final long userId, final long newEventSeq)
    {
        if (answeredQueryId == queryId && userId == player.userId() && newEventSeq < describedEventSeq)
        {
            throw new InvariantViolation("MonotonicReads", player + " had event " + describedEventSeq +
                " before its query, and the result is as of event " + newEventSeq);
        }
    }

    /** Forgets a removed user; the numbers of the next one start at 1. */
    void clear()
    {
        unanswered.clear();
        answeredSeq = 0;
        eventSeq = 0;
        describedEventSeq = 0;
    }

    /** Returns the last event that the player has received. */
    long eventSeq()
    {
        return eventSeq;
    }

    /** Returns the last request that was answered. */
    long answeredSeq()
    {
        return answeredSeq;
    }
}
