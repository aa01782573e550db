package io.muster.session.gateway;

import io.muster.session.frame.BatchClock;
import io.muster.session.loan.LoanTerms;
import io.muster.session.loan.SocketLoans;
import io.netty.util.concurrent.EventExecutor;

import java.util.ArrayDeque;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/** Lends the connections of one event loop, and takes them back. Owned by the thread of that loop. */
final class LoopLoans
{
    private final ArrayDeque<Connection> asked = new ArrayDeque<>();
    private final ArrayDeque<LoanTerms> askedTerms = new ArrayDeque<>();
    private final Consumer<LentConnection> givenBack = this::onGivenBack;
    private final SocketLoans<LentConnection> loans;
    private final EventExecutor eventLoop;
    private final BatchClock clock;
    private final GatewayErrorHandler errors;
    private final Runnable flush;
    private int count;

    LoopLoans(
        final SocketLoans<LentConnection> loans,
        final EventExecutor eventLoop,
        final BatchClock clock,
        final GatewayErrorHandler errors,
        final Runnable flush)
    {
        this.loans = loans;
        this.eventLoop = eventLoop;
        this.clock = clock;
        this.errors = errors;
        this.flush = flush;
    }

    /** Returns the number of lent connections. */
    int count()
    {
        return count;
    }

    /** Notes a request of the agent. The frames before it are not written yet. */
    void ask(final Connection connection, final LoanTerms terms)
    {
        asked.add(connection);
        askedTerms.add(terms);
    }

    /** Offers the connections that have written everything, and whose last message is a delivery. */
    void offerAsked()
    {
        while (!asked.isEmpty())
        {
            final Connection connection = asked.remove();
            final LoanTerms terms = askedTerms.remove();
            final LentConnection lent =
                connection.lent == null && connection.mark != 0 ? LentConnection.of(connection, givenBack) : null;
            if (lent != null)
            {
                count++;
                connection.lent = lent;
                lent.begin(loans.offer(lent, terms, connection.inputSeq, connection.mark, clock.nanoTime()));
            }
        }
    }

    /** Ends the loan of a connection, if it has one. The frames that the worker has left may close the connection. */
    void takeBack(final Connection connection)
    {
        final LentConnection lent = connection.lent;
        if (lent != null)
        {
            connection.lent = null;
            count--;
            lent.loan.takeBack();
            clock.update(); // The capture must not show a frame before those of the worker.
            lent.resume();
        }
    }

    /** Ends a loan that is over. Returns false while a worker keeps the connection alive. */
    boolean takeBackIfOver(final Connection connection)
    {
        if (connection.lent != null && connection.lent.loan.isOver(clock.nanoTime()))
        {
            takeBack(connection);
        }
        return connection.lent == null || connection.lent.datagrams != null;
    }

    /** Keeps a worker from the rate limits of a connection, which the loop still reads while its datagrams are lent. */
    void hold(final Connection connection)
    {
        if (connection.lent != null)
        {
            connection.lent.loan.hold();
        }
    }

    /** Ends a {@link #hold}. */
    void release(final Connection connection)
    {
        if (connection.lent != null)
        {
            connection.lent.loan.release();
        }
    }

    /** Called by a worker. */
    private void onGivenBack(final LentConnection lent)
    {
        try
        {
            eventLoop.execute(() -> errors.attempt(() ->
            {
                if (lent.connection.lent == lent)
                {
                    takeBack(lent.connection);
                    flush.run();
                }
            }));
        }
        catch (final RejectedExecutionException stopped)
        {
            // The loop has closed all its connections.
        }
    }
}
