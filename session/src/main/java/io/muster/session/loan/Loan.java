package io.muster.session.loan;

import io.muster.node.play.Delivery;
import io.muster.node.play.LentSocket;
import org.agrona.concurrent.MessageHandler;

import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.TimeUnit;

/**
 * One loan of a connection, from its offer to its end. The event loop and one worker share it.
 * <p>
 * The worker locks the connection only while it reads or writes, and never while a game runs. So the event loop can
 * take the connection back at any time, also from a stuck game, and waits for at most a few system calls. It can also
 * hold the connection for a moment, without ending the loan.
 *
 * @param <C> a connection.
 */
public final class Loan<C> implements LentSocket
{
    /** A worker whose read is this late is stuck, or no longer has the instance. */
    private static final long LATE_NS_MAX = TimeUnit.MILLISECONDS.toNanos(65);

    private static final int IDLE = 0;
    private static final int LOCKED = 1;
    private static final int HELD = 2;
    private static final int ENDED = 3;
    private static final VarHandle STATE =
        ConstantBootstraps.fieldVarHandle(MethodHandles.lookup(), "state", VarHandle.class, Loan.class, int.class);

    final LoanTerms terms;
    /** Null until a worker has taken the offer. Only that worker uses it. */
    WorkerLender<C> lender;

    private final SocketLoans<C> loans;
    private final C connection;
    private final long inputSeq;
    private final long mark;
    private volatile int state;
    private volatile long readNs;

    Loan(
        final SocketLoans<C> loans,
        final C connection,
        final LoanTerms terms,
        final long inputSeq,
        final long mark,
        final long nowNs)
    {
        this.loans = loans;
        this.connection = connection;
        this.terms = terms;
        this.inputSeq = inputSeq;
        this.mark = mark;
        readNs = nowNs;
    }

    /** True if the event loop must take the connection back, although it has nothing to write. */
    public boolean isOver(final long nowNs)
    {
        return state == ENDED || nowNs - readNs > loans.unreadNsMax + LATE_NS_MAX;
    }

    /** Ends the loan. Called once, by the event loop, which owns the connection again afterwards. */
    public void takeBack()
    {
        revoke();
        loans.withdraw(this);
        loans.counters.lent.decrement();
    }

    /** Keeps the worker from any further read or write. */
    public void revoke()
    {
        hold();
        state = ENDED;
    }

    /** Lets the event loop use the connection until {@link #release}. The worker waits meanwhile. */
    public void hold()
    {
        while ((int)STATE.compareAndExchange(this, IDLE, HELD) == LOCKED)
        {
            Thread.yield();
        }
    }

    /** Ends a {@link #hold}. A loan that has ended stays so. */
    public void release()
    {
        STATE.compareAndSet(this, HELD, IDLE);
    }

    @Override
    public boolean continues(final int attachment, final long receivedInputSeq, final long sentMark)
    {
        return attachment == terms.attachment() && receivedInputSeq >= inputSeq && sentMark == mark;
    }

    @Override
    public long preload()
    {
        return inputSeq + terms.userId() + lender.access.preload(connection);
    }

    @Override
    public boolean read(final MessageHandler packets, final long nowNs)
    {
        if (!lock())
        {
            return false;
        }
        readNs = nowNs;
        boolean isKept = false;
        try
        {
            isKept = loans.isLending() && lender.read(connection, terms, nowNs);
        }
        finally
        {
            unlock(isKept);
        }
        lender.passPackets(packets);
        return isKept;
    }

    @Override
    public boolean send(final Delivery delivery)
    {
        if (lender.writing != this && !lock())
        {
            return false;
        }
        lender.writing = this;
        if (lender.append(connection, terms.instanceId(), delivery))
        {
            return true;
        }
        unlock(false);
        return false;
    }

    @Override
    public void flush()
    {
        if (lender.writing == this)
        {
            unlock(lender.access.write(connection));
        }
    }

    @Override
    public void giveBack()
    {
        if (lock())
        {
            unlock(false);
        }
    }

    /** All connections of a worker share one buffer, so an earlier write is completed first. */
    private boolean lock()
    {
        lender.flush();
        int found;
        while ((found = (int)STATE.compareAndExchange(this, IDLE, LOCKED)) == HELD)
        {
            Thread.yield();
        }
        return found == IDLE;
    }

    private void unlock(final boolean isKept)
    {
        lender.writing = null;
        STATE.setRelease(this, isKept ? IDLE : ENDED);
        if (!isKept)
        {
            lender.access.onGivenBack(connection);
        }
    }
}
