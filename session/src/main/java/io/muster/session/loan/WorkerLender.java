package io.muster.session.loan;

import io.muster.codecs.InputDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OutputAckDecoder;
import io.muster.node.play.Delivery;
import io.muster.node.play.LentSocket;
import io.muster.node.play.SocketLender;
import io.muster.session.frame.PlayFrames;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;

/**
 * The buffers in which one worker translates the frames of its lent sockets. Owned by the thread of that worker.
 *
 * @param <C> a connection.
 */
final class WorkerLender<C> implements SocketLender
{
    private static final int FRAME_BYTES_MAX = 8 * 1024;

    final SocketAccess<C> access;
    /** The loan that has appended frames, and is locked until they are written; or null. */
    Loan<C> writing;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final InputDecoder input = new InputDecoder();
    private final OutputAckDecoder ack = new OutputAckDecoder();
    private final PlayFrames frames = new PlayFrames();
    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[FRAME_BYTES_MAX]);
    /** The packets of one read, each after its length. They wait until the connection is unlocked. */
    private final UnsafeBuffer packets = new UnsafeBuffer(new byte[2 * PlayFrames.PACKET_BYTES_MAX]);
    private final MessageHandler translate = this::translate;
    private final SocketLoans<C> loans;
    private LoanTerms reading;
    private int packetBytes;
    private int inputs;
    private int outputs;
    private int states;

    WorkerLender(final SocketLoans<C> loans, final SocketAccess<C> access)
    {
        this.loans = loans;
        this.access = access;
    }

    @Override
    public boolean isLending()
    {
        return loans.isLending();
    }

    @Override
    public long unreadNsMax()
    {
        return loans.unreadNsMax;
    }

    @Override
    public LentSocket take(final long instanceId, final long userId)
    {
        final Loan<C> loan = loans.take(instanceId, userId);
        if (loan != null)
        {
            loan.lender = this;
        }
        return loan;
    }

    @Override
    public void endBatch()
    {
        flush();
        access.endBatch();
        if ((inputs | outputs | states) != 0)
        {
            loans.counters.add(inputs, outputs, states);
            inputs = 0;
            outputs = 0;
            states = 0;
        }
    }

    void flush()
    {
        if (writing != null)
        {
            writing.flush();
        }
    }

    boolean read(final C connection, final LoanTerms terms, final long nowNs)
    {
        reading = terms;
        return access.read(connection, terms.instanceId(), translate, nowNs);
    }

    private void translate(final int type, final DirectBuffer buffer, final int offset, final int length)
    {
        final int at = packetBytes + Integer.BYTES;
        if (packets.capacity() - at < PlayFrames.PACKET_BYTES_MAX)
        {
            packets.wrap(Arrays.copyOf(packets.byteArray(), 2 * packets.capacity()));
        }
        final boolean isInput = header.wrap(buffer, offset).templateId() == InputDecoder.TEMPLATE_ID;
        final int packetLength = isInput ?
            frames.seatInput(reading, input.wrapAndApplyHeader(buffer, offset, header), packets, at) :
            frames.seatAck(reading, ack.wrapAndApplyHeader(buffer, offset, header), packets, at);
        packets.putInt(packetBytes, packetLength);
        packetBytes = at + packetLength;
        inputs += isInput ? 1 : 0;
    }

    void passPackets(final MessageHandler handler)
    {
        final int end = packetBytes;
        packetBytes = 0;
        for (int at = 0; at < end; at += Integer.BYTES + packets.getInt(at))
        {
            handler.onMessage(0, packets, at + Integer.BYTES, packets.getInt(at));
        }
    }

    boolean append(final C connection, final long instanceId, final Delivery delivery)
    {
        frames.encode(instanceId, delivery, frame, 0);
        final boolean isTaken = access.append(connection, frame, PlayFrames.lengthOf(delivery));
        outputs += isTaken && delivery.isOutput() ? 1 : 0;
        states += isTaken && !delivery.isOutput() ? 1 : 0;
        return isTaken;
    }
}
