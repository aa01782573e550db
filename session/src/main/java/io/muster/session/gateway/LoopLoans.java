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
    private int count;

    LoopLoans(
        final SocketLoans<LentConnection> loans,
        final EventExecutor eventLoop,
        final BatchClock clock,
        final GatewayErrorHandler errors)
    {
        this.loans = loans;
        this.eventLoop = eventLoop;
        this.clock = clock;
        this.errors = errors;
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
            if (connection.lent == null && connection.mark != 0 && LentConnection.isAtRest(connection))
            {
                connection.channel.config().setAutoRead(false);
                count++;
                connection.lent = new LentConnection(connection, givenBack);
                connection.lent.loan =
                    loans.offer(connection.lent, terms, connection.inputSeq, connection.mark, clock.nanoTime());
                ((PlayerChannel)connection.channel).loan = connection.lent.loan;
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
            lent.resume();
        }
    }

    /** Returns false while a worker keeps a connection alive, and otherwise ends its loan. */
    boolean takeBackIfOver(final Connection connection)
    {
        if (connection.lent != null && connection.lent.loan.isOver(clock.nanoTime()))
        {
            takeBack(connection);
        }
        return connection.lent == null;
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
                    clock.update();
                    takeBack(lent.connection);
                }
            }));
        }
        catch (final RejectedExecutionException stopped)
        {
            // The loop has closed all its connections.
        }
    }
}
