package io.muster.session.loan;

import io.muster.node.error.CodedException;
import io.muster.node.play.SocketLender;
import io.muster.node.status.Counters;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.function.Supplier;

/**
 * The sockets that event loops have offered, and that no worker has taken yet. Thread-safe.
 *
 * @param <C> a connection.
 */
public final class SocketLoans<C>
{
    final long unreadNsMax;
    final LoanCounters counters;

    private final Long2ObjectHashMap<Loan<C>> offersByUser = new Long2ObjectHashMap<>();
    private final long inputsPerSecondMin;
    private final Supplier<SocketAccess<C>> accesses;
    private volatile boolean hasOffers;
    private volatile boolean isLending;
    private volatile boolean lacksMemory;

    /**
     * @param inputsPerSecondMin of the node, from which it lends.
     * @param unreadNsMax        the longest time between two reads of a worker.
     * @param accesses           returns the access for one worker.
     */
    public SocketLoans(
        final long inputsPerSecondMin,
        final long unreadNsMax,
        final Supplier<SocketAccess<C>> accesses,
        final Counters counters)
    {
        this.unreadNsMax = unreadNsMax;
        this.inputsPerSecondMin = inputsPerSecondMin;
        this.accesses = accesses;
        this.counters = new LoanCounters(counters);
    }

    /** Returns the loans of a node that never lends. */
    public static SocketLoans<Void> none()
    {
        return new SocketLoans<>(Long.MAX_VALUE, 0, () -> null, new Counters());
    }

    /** Returns the lender for one worker, or null until this node lends, since its buffers need memory. */
    public SocketLender newLenderOrNull()
    {
        try
        {
            return isLending ? new WorkerLender<>(this, accesses.get()) : null;
        }
        catch (final OutOfMemoryError | CodedException noMemory)
        {
            // This worker would take no offer. The way between the nodes needs no further memory.
            lacksMemory = true;
            isLending = false;
            return null;
        }
    }

    /**
     * Offers a connection, which its event loop must not use before {@link Loan#takeBack}.
     *
     * @param inputSeq the last input that the loop has forwarded.
     * @param mark     of the last delivery that the loop has written.
     */
    public synchronized Loan<C> offer(
        final C connection, final LoanTerms terms, final long inputSeq, final long mark, final long nowNs)
    {
        final Loan<C> loan = new Loan<>(this, connection, terms, inputSeq, mark, nowNs);
        offersByUser.put(terms.userId(), loan);
        hasOffers = true;
        counters.loans.increment();
        counters.lent.increment();
        return loan;
    }

    /** Removes and returns the offer for a seat, or returns null. */
    Loan<C> take(final long instanceId, final long userId)
    {
        return hasOffers ? takeOffer(instanceId, userId) : null;
    }

    private synchronized Loan<C> takeOffer(final long instanceId, final long userId)
    {
        final Loan<C> loan = offersByUser.get(userId);
        if (loan == null || loan.terms.instanceId() != instanceId)
        {
            return null;
        }
        withdraw(loan);
        return loan;
    }

    synchronized void withdraw(final Loan<C> loan)
    {
        if (offersByUser.get(loan.terms.userId()) == loan)
        {
            offersByUser.remove(loan.terms.userId());
            hasOffers = !offersByUser.isEmpty();
        }
    }

    /** True while the node is busy enough. */
    public boolean isLending()
    {
        return isLending;
    }

    /** Lets workers add their packets to the counters of the session agent. */
    public void countIn(final AtomicCounter inputs, final AtomicCounter outputs, final AtomicCounter states)
    {
        counters.countAlsoIn(new LoanCounters.NodeTotals(inputs, outputs, states));
    }

    /** Begins or ends the lending. Called by the agent. */
    public void onInputRate(final long inputsPerSecond)
    {
        isLending = inputsPerSecond >= inputsPerSecondMin && !lacksMemory;
    }
}
