package io.muster.failover.simulation.node;

import io.muster.failover.simulation.runtime.SimulatedFault;
import io.muster.session.frame.PlayFrames;
import io.muster.session.loan.SocketAccess;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.MessageHandler;

import static io.muster.session.ring.InboundRing.FRAME_OFFSET;

/** The reads and writes of one worker on simulated connections. Some writes are short. */
final class SimulatedSocketAccess implements SocketAccess<SimulatedLoan>
{
    private static final int SHORT_WRITE_PER_MILLE = 50;
    /** Stands for a batch that exceeds the buffer of a worker, and so needs a write before its end. */
    private static final int EARLY_WRITE_PER_MILLE = 100;

    private final SimulatedLoans loans;
    private final SimulatedSessionNode node;
    /** The last connection that this batch has read, or null. */
    private SimulatedLoan lastRead;

    SimulatedSocketAccess(final SimulatedLoans loans, final SimulatedSessionNode node)
    {
        this.loans = loans;
        this.node = node;
    }

    @Override
    public boolean read(final SimulatedLoan lent, final long instanceId, final MessageHandler frames, final long nowNs)
    {
        lent.isUsed = true;
        lastRead = lent;
        while (!lent.unread.isEmpty())
        {
            final DirectBuffer frame = lent.unread.peek();
            final int length = frame.capacity() - FRAME_OFFSET;
            if (!PlayFrames.isFor(instanceId, frame, FRAME_OFFSET, length))
            {
                return false;
            }
            node.context().observer().onLentRead(lent.route, frame, FRAME_OFFSET);
            frames.onMessage(0, lent.unread.remove(), FRAME_OFFSET, length);
        }
        return true;
    }

    @Override
    public boolean append(final SimulatedLoan lent, final DirectBuffer frame, final int length)
    {
        if (!lent.unwritten.isEmpty() && node.random().perMille(EARLY_WRITE_PER_MILLE) && !write(lent))
        {
            return false;
        }
        node.context().observer().onLentWrite(lent.route, lent.seatEventSeq, frame, node.schedule().nowNs());
        lent.unwritten.add(SimulatedNode.copyOf(frame, 0, length));
        return true;
    }

    @Override
    public boolean write(final SimulatedLoan lent)
    {
        final boolean isShort = node.random().perMille(SHORT_WRITE_PER_MILLE);
        final int frames = lent.unwritten.size();
        for (int left = isShort ? node.random().below(frames) : frames; left > 0; left--)
        {
            lent.connection.onFrame(lent.unwritten.remove());
        }
        if (isShort)
        {
            node.context().counters().count(SimulatedFault.SHORT_WRITE);
        }
        return !isShort;
    }

    /** The gateway may take a connection back between its read and the writes of the tick. */
    @Override
    public void endBatch()
    {
        if (lastRead != null)
        {
            loans.sometimesTakeBack(lastRead);
            lastRead = null;
        }
    }

    @Override
    public void onGivenBack(final SimulatedLoan lent)
    {
        loans.onGivenBack(lent);
    }
}
