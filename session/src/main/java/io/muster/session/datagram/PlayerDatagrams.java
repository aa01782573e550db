package io.muster.session.datagram;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.PlayerNumberingDecoder;
import io.muster.codecs.datagram.DatagramPath;
import io.muster.codecs.datagram.DatagramPath.Verdict;
import io.muster.codecs.datagram.PathEnd;
import io.muster.codecs.datagram.UdpEnvelope;
import io.muster.codecs.frame.FrameSchema;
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

    PlayerDatagrams(final DatagramLoop loop, final PlayerConnection connection, final byte[] secret)
    {
        this.loop = loop;
        this.connection = connection;
        this.secret = secret;
    }

    /** True if the player has accepted the offer. */
    public boolean isAccepted()
    {
        return path != null;
    }

    /** Sends a message by the right path. Returns false if the caller must write it to the connection. */
    public boolean send(final DirectBuffer buffer, final int offset, final int length)
    {
        if (path == null || !DatagramPath.isNumbered(FrameSchema.templateId(buffer, offset)))
        {
            return false;
        }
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
            path = path == null ? new DatagramPath(this, loop.body, loop.nowNs()) : path;
            loop.onAccepted(this);
            path.onNumbering(buffer.getLong(offset + NEXT_OFFSET, ByteOrder.LITTLE_ENDIAN), 0);
            return false;
        }
        return path == null || !DatagramPath.isNumbered(templateId) || path.onRead(loop.nowNs());
    }

    /** Writes all messages to the connection that only datagrams have carried. */
    public void secure()
    {
        if (path != null)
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
        envelope = envelope == null ? new UdpEnvelope(secret) : envelope;
        final int bodyBytes = envelope.open(UdpEnvelope.FROM_PLAYER, datagram, length);
        if (bodyBytes < 0)
        {
            loop.counters.forged.increment();
        }
        else if (onBody(datagram, UdpEnvelope.BODY_OFFSET, bodyBytes))
        {
            socket = at;
            if (!sender.equals(address))
            {
                onNewAddress(sender, UdpEnvelope.challengeOf(datagram, bodyBytes));
            }
        }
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
        if (session != null)
        {
            session.close();
        }
        session = opened;
        return true;
    }

    /** Returns true for the newest datagram. The first may overtake PlayerNumbering; the player repeats it. */
    boolean onBody(final DirectBuffer buffer, final int offset, final int length)
    {
        if (path == null || !connection.admit(length))
        {
            loop.counters.shed.increment();
            return false;
        }
        final long lostBefore = path.packetsLost();
        final Verdict verdict = path.onDatagram(buffer, offset, length, loop.nowNs());
        loop.counters.lost.getAndAdd(path.packetsLost() - lostBefore);
        final AtomicCounter counter = switch (verdict)
        {
            case NEWEST, LATE -> loop.counters.received;
            case REPEATED -> loop.counters.repeated;
            case MALFORMED -> loop.counters.malformed;
        };
        counter.increment();
        loop.pollSoon(this);
        return verdict == Verdict.NEWEST;
    }

    void poll()
    {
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
            loop.transmit(envelope, body, length, challenge, candidate, socket);
        }
        else if (session != null)
        {
            session.transmit(body, length);
            loop.counters.sent.increment();
        }
        else if (address != null)
        {
            loop.transmit(envelope, body, length, 0, address, socket);
        }
    }

    @Override
    public boolean receive(final DirectBuffer buffer, final int offset, final int length)
    {
        return connection.receive(buffer, offset, length);
    }
}
