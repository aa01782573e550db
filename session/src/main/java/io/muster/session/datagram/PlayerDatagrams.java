package io.muster.session.datagram;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.PlayerNumberingDecoder;
import io.muster.codecs.datagram.DatagramPath;
import io.muster.codecs.datagram.DatagramPath.Verdict;
import io.muster.codecs.datagram.PathEnd;
import io.muster.codecs.datagram.UdpEnvelope;
import io.muster.codecs.frame.FrameSchema;
import io.muster.session.loan.Loan;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.nio.ByteOrder;
import java.security.MessageDigest;

/**
 * The datagrams of one connection, from the offer on.
 * <p>
 * A player knows its key, but could name another host as its sender. So a new address gets only one short datagram with
 * a challenge for each that it has sent, until a datagram from there returns the challenge.
 * <p>
 * Owned by the event loop of the connection, which may lend the path to a worker: see {@link LentDatagrams}. The loop
 * ends that loan before anything that concerns both the path and the connection.
 */
public final class PlayerDatagrams implements PathEnd
{
    private static final int NEXT_OFFSET =
        MessageHeaderDecoder.ENCODED_LENGTH + PlayerNumberingDecoder.nextSeqEncodingOffset();

    /** True while this object is in the list of those with work. */
    boolean isDue;

    private final DatagramLoop loop;
    private final PlayerConnection connection;
    private final byte[] secret;
    /** Null until the player has accepted the offer. */
    private DatagramPath path;
    private UdpEnvelope envelope;
    private WebTransportSession session;
    private InetSocketAddress address;
    private InetSocketAddress candidate;
    /** Replies leave from the address at which the newest datagram has arrived. */
    private DatagramSocket socket;
    private long challenge;
    private boolean isChallenging;
    /** The gauge that counts this player, or null. */
    private AtomicCounter gauge;
    private boolean isClosed;
    /** Of the thread that has the path. */
    private DatagramBuffers buffers;
    private DatagramReceiver receiver;
    /** Null before the first loan. */
    private LentDatagrams lent;
    /** Null unless the path is lent. The worker never uses this field. */
    private Loan<?> loan;

    PlayerDatagrams(final DatagramLoop loop, final PlayerConnection connection, final byte[] secret)
    {
        this.loop = loop;
        this.connection = connection;
        this.secret = secret;
        buffers = loop.buffers;
        receiver = connection;
    }

    /** True if the player has accepted the offer. */
    public boolean isAccepted()
    {
        return path != null;
    }

    /** Returns the side of a worker, or null unless play needs only UDP. Call it after {@link DatagramLoop#flush}. */
    public LentDatagrams lendableOrNull()
    {
        if (isDue || address == null || session != null || !path.isSteady(loop.nowNs()))
        {
            return null;
        }
        lent = lent == null ? new LentDatagrams(this, path) : lent;
        lent.planPoll(loop.nowNs());
        return lent;
    }

    /** Begins a loan of the path. */
    public void onLent(final Loan<?> newLoan)
    {
        loan = newLoan;
    }

    /** Continues after a loan. The next flush receives the datagrams that the worker has left. */
    public void onTakenBack()
    {
        loan = null;
        use(loop.buffers, connection);
        loop.pollSoon(this);
    }

    private void takeBack()
    {
        if (loan != null)
        {
            connection.takeBack();
        }
    }

    void use(final DatagramBuffers newBuffers, final DatagramReceiver newReceiver)
    {
        if (buffers != newBuffers || receiver != newReceiver)
        {
            buffers = newBuffers;
            receiver = newReceiver;
            path.useBody(newBuffers.body);
        }
    }

    /** Sends a message by the right path. Returns false if the caller must write it to the connection. */
    public boolean send(final DirectBuffer buffer, final int offset, final int length)
    {
        if (path == null || !DatagramPath.isNumbered(FrameSchema.templateId(buffer, offset)))
        {
            return false;
        }
        takeBack();
        path.send(buffer, offset, length, loop.nowNs());
        loop.pollSoon(this);
        return true;
    }

    /** Sees each frame from the connection before its checks. Returns false if the frame needs no further handling. */
    public boolean onRead(final DirectBuffer buffer, final int offset, final int length)
    {
        final int templateId =
            length < MessageHeaderDecoder.ENCODED_LENGTH ? 0 : FrameSchema.templateId(buffer, offset);
        if (templateId == PlayerNumberingDecoder.TEMPLATE_ID && length >= NEXT_OFFSET + Long.BYTES)
        {
            takeBack();
            path = path == null ? new DatagramPath(this, buffers.body, loop.nowNs()) : path;
            loop.onAccepted(this);
            path.onNumbering(buffer.getLong(offset + NEXT_OFFSET, ByteOrder.LITTLE_ENDIAN), 0);
            return false;
        }
        if (path == null || !DatagramPath.isNumbered(templateId))
        {
            return true;
        }
        takeBack();
        return path.onRead(loop.nowNs());
    }

    /** Ends a loan. @param isSecured true to write all messages to the connection that only datagrams have carried. */
    public void beforeClosing(final boolean isSecured)
    {
        takeBack();
        if (path != null && isSecured)
        {
            path.secure();
        }
    }

    /** Ends the datagrams with their connection. */
    public void close()
    {
        isClosed = true;
        countIn(null);
        loop.remove(connection.id());
        if (session != null)
        {
            session.close();
        }
    }

    void onUdp(final UnsafeBuffer datagram, final int length, final InetSocketAddress sender, final DatagramSocket at)
    {
        if (loan != null && at == socket && sender.equals(address) &&
            lent.mailbox.add(datagram.byteArray(), length, loop.nowNs()))
        {
            pollIfDue();
            return;
        }
        final int bodyBytes = loan == null ? open(datagram, length) : openLent(datagram, length);
        if (bodyBytes < 0)
        {
            return;
        }
        takeBack();
        receiveRest();
        loop.pollSoon(this);
        if (onBody(datagram, UdpEnvelope.BODY_OFFSET, bodyBytes, loop.nowNs()))
        {
            socket = at;
            if (!sender.equals(address))
            {
                onNewAddress(sender, UdpEnvelope.challengeOf(datagram, bodyBytes));
            }
        }
    }

    /** Opens a datagram before the loan ends, so that a forged one does not end it. */
    private int openLent(final UnsafeBuffer datagram, final int length)
    {
        loan.hold();
        try
        {
            return open(datagram, length);
        }
        finally
        {
            loan.release();
        }
    }

    /** Decrypts a datagram in place. Returns the length of its body, or counts it as forged and returns -1. */
    int open(final UnsafeBuffer datagram, final int length)
    {
        envelope = envelope == null ? new UdpEnvelope(secret) : envelope;
        final int bodyBytes = envelope.open(UdpEnvelope.FROM_PLAYER, datagram, length);
        if (bodyBytes < 0)
        {
            loop.counters.forged.increment();
        }
        return bodyBytes;
    }

    /** Receives a body from WebTransport. */
    void onWebTransport(final DirectBuffer body, final int length)
    {
        takeBack();
        loop.pollSoon(this);
        onBody(body, 0, length, loop.nowNs());
    }

    private void onNewAddress(final InetSocketAddress sender, final long response)
    {
        if (!sender.equals(candidate))
        {
            candidate = sender;
            challenge = loop.random.nextLong() | 1;
        }
        if (response == challenge)
        {
            address = sender;
            candidate = null;
        }
        else
        {
            isChallenging = true;
            path.acknowledge(loop.nowNs());
            isChallenging = false;
        }
    }

    /** Takes the session of a browser in place of an earlier one. Returns false if its secret is wrong. */
    boolean onSession(final WebTransportSession opened, final byte[] shownSecret)
    {
        if (!MessageDigest.isEqual(secret, shownSecret))
        {
            return false;
        }
        takeBack();
        if (session != null)
        {
            session.close();
        }
        session = opened;
        return true;
    }

    /** Returns true for the newest datagram. The first may overtake PlayerNumbering; the player repeats it. */
    boolean onBody(final DirectBuffer buffer, final int offset, final int length, final long arrivalNs)
    {
        if (path == null || !receiver.admit(length))
        {
            loop.counters.shed.increment();
            return false;
        }
        final long lostBefore = path.packetsLost();
        final Verdict verdict = path.onDatagram(buffer, offset, length, arrivalNs);
        if (path.packetsLost() != lostBefore)
        {
            loop.counters.lost.getAndAdd(path.packetsLost() - lostBefore);
        }
        final AtomicCounter counter = switch (verdict)
        {
            case NEWEST, LATE -> loop.counters.received;
            case REPEATED -> loop.counters.repeated;
            case MALFORMED -> loop.counters.malformed;
        };
        counter.increment();
        return verdict == Verdict.NEWEST;
    }

    /** Adds this player to the next flush, unless a worker is in time with all its work. */
    void pollIfDue()
    {
        if (loan == null || lent.isDue(loop.nowNs()) || lent.isNeglected(loop.nowNs()))
        {
            loop.pollSoon(this);
        }
    }

    void poll()
    {
        if (loan != null && pollLent())
        {
            return;
        }
        takeBack();
        receiveRest();
        if (path != null && !isClosed && (address != null || session != null || path.isUp()))
        {
            path.poll(loop.nowNs());
            if (!path.isUp() && gauge != null)
            {
                loop.counters.fallbacks.increment();
            }
            countIn(!path.isUp() || isClosed ? null :
                session == null ? loop.counters.udpPlayers : loop.counters.webTransportPlayers);
        }
    }

    /** Serves the timers of a lent path, since a worker wakes only for ticks. Returns false to end the loan. */
    private boolean pollLent()
    {
        loan.hold();
        try
        {
            return !lent.isNeglected(loop.nowNs()) && lent.poll(loop.buffers, loop.nowNs());
        }
        finally
        {
            loan.release();
        }
    }

    private void receiveRest()
    {
        if (lent != null)
        {
            lent.receiveRest(buffers);
        }
    }

    private void countIn(final AtomicCounter next)
    {
        if (next != gauge && gauge != null)
        {
            gauge.decrement();
        }
        if (next != gauge && next != null)
        {
            next.increment();
        }
        gauge = next;
    }

    @Override
    public void write(final DirectBuffer buffer, final int offset, final int length)
    {
        connection.write(buffer, offset, length);
    }

    @Override
    public void writeNumbering(final long next, final int lastPacket)
    {
        loop.writeNumbering(connection, next, lastPacket);
    }

    @Override
    public void transmit(final DirectBuffer body, final int length)
    {
        if (isChallenging)
        {
            socket.send(buffers.seal(envelope, body, length, challenge), candidate);
        }
        else if (session != null)
        {
            session.transmit(body, length);
            loop.counters.sent.increment();
        }
        else if (address != null)
        {
            socket.send(buffers.seal(envelope, body, length, 0), address);
        }
    }

    @Override
    public boolean receive(final DirectBuffer buffer, final int offset, final int length)
    {
        return receiver.receive(buffer, offset, length);
    }
}
