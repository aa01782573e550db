package io.muster.game.worker;

import io.muster.node.play.Delivery;
import io.muster.node.play.LentSocket;
import io.muster.node.play.SocketLender;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import static org.junit.jupiter.api.Assertions.assertFalse;

/** A session node that lends sockets in memory. It fails a worker that uses a socket after giving it back. */
final class FakeLender implements SocketLender
{
    long unreadMsMax = 35;

    private final Map<Long, Socket> offersByUser = new HashMap<>();
    private final LongSupplier timeMs;
    private Socket writing;

    FakeLender(final LongSupplier timeMs)
    {
        this.timeMs = timeMs;
    }

    /** Offers a socket on which the last input and the last output have these numbers. */
    Socket offer(final long userId, final int attachment, final long inputSeq, final long outputSeq)
    {
        final Socket socket = new Socket(attachment, inputSeq, outputSeq);
        offersByUser.put(userId, socket);
        return socket;
    }

    boolean isWriting()
    {
        return writing != null;
    }

    @Override
    public boolean isLending()
    {
        return true;
    }

    @Override
    public long unreadNsMax()
    {
        return TimeUnit.MILLISECONDS.toNanos(unreadMsMax);
    }

    @Override
    public LentSocket take(final long instanceId, final long userId)
    {
        return offersByUser.remove(userId);
    }

    @Override
    public void endBatch()
    {
        if (writing != null)
        {
            writing.flush();
        }
    }

    final class Socket implements LentSocket
    {
        final Queue<byte[]> unread = new ArrayDeque<>();
        final List<Long> readsMs = new ArrayList<>();
        final List<String> written = new ArrayList<>();
        long writtenMs;
        boolean isGivenBack;
        /** The session node takes the socket back after this many deliveries. */
        int deliveriesLeft = Integer.MAX_VALUE;

        private final List<String> unwritten = new ArrayList<>();
        private final int attachment;
        private final long inputSeq;
        private final long mark;

        private Socket(final int attachment, final long inputSeq, final long mark)
        {
            this.attachment = attachment;
            this.inputSeq = inputSeq;
            this.mark = mark;
        }

        @Override
        public boolean continues(final int seatAttachment, final long receivedInputSeq, final long sentMark)
        {
            return seatAttachment == attachment && receivedInputSeq >= inputSeq && sentMark == mark;
        }

        @Override
        public boolean read(final MessageHandler packets, final long nowNs)
        {
            assertFalse(isGivenBack || isWriting());
            readsMs.add(timeMs.getAsLong());
            final List<byte[]> read = List.copyOf(unread);
            unread.clear();
            read.forEach((packet) -> packets.onMessage(0, new UnsafeBuffer(packet), 0, packet.length));
            return deliveriesLeft > 0;
        }

        @Override
        public boolean send(final Delivery delivery)
        {
            assertFalse(isGivenBack);
            if (writing != this || deliveriesLeft == 0)
            {
                endBatch();
            }
            if (deliveriesLeft == 0)
            {
                return false;
            }
            deliveriesLeft--;
            writing = this;
            return unwritten.add(
                delivery.mark() + " " + delivery.buffer.getStringWithoutLengthAscii(delivery.offset, delivery.length));
        }

        @Override
        public void flush()
        {
            if (writing == this)
            {
                written.addAll(unwritten);
                unwritten.clear();
                writtenMs = timeMs.getAsLong();
                writing = null;
            }
        }

        @Override
        public void giveBack()
        {
            endBatch();
            isGivenBack = true;
        }
    }
}
