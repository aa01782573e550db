package io.muster.session.datagram;

import io.muster.codecs.datagram.DatagramPath;
import io.muster.codecs.datagram.UdpEnvelope;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;

/**
 * The datagrams of a player as a worker uses them. Only the thread that has locked the loan calls the methods; after a
 * loan, that is the event loop. A result of false ends the loan.
 * <p>
 * The event loop keeps the connection and the shared socket. It adds the player's datagrams to the mailbox unopened, so
 * that one thread uses the cipher and the path, just before and just after a tick. A datagram may be delayed on any
 * network. So the datagrams that a loan leaves behind need no order with the messages on the connection.
 */
public final class LentDatagrams implements DatagramReceiver
{
    final DatagramMailbox mailbox = new DatagramMailbox();

    private final PlayerDatagrams player;
    private final DatagramPath path;
    private DatagramReceiver worker;
    private boolean isDeclined;
    /** The body with a message that the worker has left to the event loop, or null. */
    private UnsafeBuffer declined;
    private volatile long pollNs;

    LentDatagrams(final PlayerDatagrams player, final DatagramPath path)
    {
        this.player = player;
        this.path = path;
    }

    /** Passes the waiting datagrams to a worker, up to the first message that it declines. */
    public boolean read(final DatagramBuffers buffers, final DatagramReceiver receiver, final long nowNs)
    {
        worker = receiver;
        player.use(buffers, this);
        while (!isDeclined && !mailbox.isEmpty())
        {
            final int bodyBytes = receiveNext(buffers.mail);
            if (isDeclined)
            {
                declined = new UnsafeBuffer(Arrays.copyOfRange(
                    buffers.mail.byteArray(), UdpEnvelope.BODY_OFFSET, UdpEnvelope.BODY_OFFSET + bodyBytes));
            }
        }
        planPoll(nowNs);
        return !isDeclined && path.isSteady(nowNs);
    }

    /** Adds an output or a state to the next datagram. Returns false, without it, if it needs the connection. */
    public boolean append(final DirectBuffer frame, final int length, final long nowNs)
    {
        final boolean hasRoom = path.hasRoom(length);
        if (hasRoom)
        {
            path.send(frame, 0, length, nowNs);
        }
        return hasRoom;
    }

    /** Sends the datagrams that are due. Returns false, and sends none, if the path needs the connection. */
    public boolean poll(final DatagramBuffers buffers, final long nowNs)
    {
        if (!path.isSteady(nowNs))
        {
            return false;
        }
        player.use(buffers, this);
        path.poll(nowNs);
        planPoll(nowNs);
        return true;
    }

    void planPoll(final long nowNs)
    {
        pollNs = path.nextPollNs(nowNs);
    }

    /** True if a timer of the path has expired. Needs no lock. */
    boolean isDue(final long nowNs)
    {
        return nowNs - pollNs >= 0;
    }

    /** True if a datagram has waited for as long as its acknowledgement may, as for a stuck game. Needs no lock. */
    boolean isNeglected(final long nowNs)
    {
        return mailbox.waitedNs(nowNs) >= DatagramPath.ACK_NS;
    }

    /** Receives all that the last loan has left. Called by the event loop. */
    void receiveRest(final DatagramBuffers buffers)
    {
        if (isDeclined)
        {
            isDeclined = false;
            path.receiveMessages(declined, 0, declined.capacity());
            declined = null;
        }
        while (!mailbox.isEmpty())
        {
            receiveNext(buffers.mail);
        }
    }

    /** Returns the length of the body. The path gets the time of the arrival, since it measures round trips. */
    private int receiveNext(final UnsafeBuffer datagram)
    {
        final int bodyBytes = player.open(datagram, mailbox.take(datagram.byteArray()));
        if (bodyBytes >= 0)
        {
            player.onBody(datagram, UdpEnvelope.BODY_OFFSET, bodyBytes, mailbox.takenArrivalNs);
        }
        return bodyBytes;
    }

    @Override
    public boolean admit(final int bytes)
    {
        return worker.admit(bytes);
    }

    @Override
    public boolean receive(final DirectBuffer buffer, final int offset, final int length)
    {
        isDeclined = !worker.receive(buffer, offset, length);
        return !isDeclined;
    }
}
