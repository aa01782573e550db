package io.muster.codecs.datagram;

import io.muster.codecs.ClosingDecoder;
import io.muster.codecs.InputDecoder;
import io.muster.codecs.OutputAckDecoder;
import io.muster.codecs.OutputDecoder;
import io.muster.codecs.PlayerHeartbeatDecoder;
import io.muster.codecs.PlayerNumberingDecoder;
import io.muster.codecs.SessionHeartbeatDecoder;
import io.muster.codecs.SessionNumberingDecoder;
import io.muster.codecs.StateDecoder;
import io.muster.codecs.frame.FrameSchema;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.util.concurrent.TimeUnit;

import static io.muster.codecs.datagram.DatagramFormat.ACKED;
import static io.muster.codecs.datagram.DatagramFormat.BODY_BYTES_MAX;
import static io.muster.codecs.datagram.DatagramFormat.ECHO;
import static io.muster.codecs.datagram.DatagramFormat.FIRST;
import static io.muster.codecs.datagram.DatagramFormat.FLAGS;
import static io.muster.codecs.datagram.DatagramFormat.HEADER_BYTES;
import static io.muster.codecs.datagram.DatagramFormat.LENGTH_BYTES;
import static io.muster.codecs.datagram.DatagramFormat.LOSS;
import static io.muster.codecs.datagram.DatagramFormat.PACKET;
import static io.muster.codecs.datagram.DatagramFormat.PROBE;
import static io.muster.codecs.datagram.DatagramFormat.entryBytesAt;
import static io.muster.codecs.datagram.DatagramFormat.numberAt;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * One end of the datagrams beside a connection. The messages of each direction have one sequence of numbers on both
 * paths, and the receiver takes each number once and in order. So seats, moves and captures need not know the path.
 * <p>
 * Messages of play travel in datagrams, each of which repeats all that is unacknowledged. Any other message takes the
 * connection, after the unacknowledged messages before it. It is repeated in datagrams too, so that play does not wait
 * for a lost segment. When datagrams fail, all that is unacknowledged takes the connection.
 */
public final class DatagramPath
{
    /** The fate of a datagram. */
    public enum Verdict
    {
        /** No datagram with a higher number has arrived. */
        NEWEST,
        /** It was overtaken. Its messages are dropped: a state may name a predecessor that was replaced since. */
        LATE,
        REPEATED,
        MALFORMED
    }

    /** The longest delay of an acknowledgement. */
    public static final long ACK_NS = TimeUnit.MILLISECONDS.toNanos(70);

    /** Longer than a tick of 50 ms, so that a running game needs no datagram for a repetition or an acknowledgement. */
    private static final long REPEAT_NS = TimeUnit.MILLISECONDS.toNanos(60);
    /** On a link that loses a little, a copy follows each new message, so that a loss costs less than a tick. */
    private static final long COPY_NS = TimeUnit.MILLISECONDS.toNanos(8);
    /** Above a sixth, the loss may come from congestion, which copies would worsen. */
    private static final int COPY_LOSS_MAX = 42;
    /** An input and its output may each wait so long, and still arrive within a second. */
    private static final long STALL_NS = TimeUnit.MILLISECONDS.toNanos(400);
    private static final long PROBE_MIN_NS = TimeUnit.MILLISECONDS.toNanos(200);
    /** Also keeps the mapping of a NAT. */
    private static final long PROBE_MAX_NS = TimeUnit.SECONDS.toNanos(5);
    /** A link that loses more than a third is congested. */
    private static final int LOSS_MAX = 85;
    /** Repetitions may take 32 KB a second, and a quarter of that at once. */
    private static final long REPEATED_BYTE_NS = TimeUnit.SECONDS.toNanos(1) / 32_000;
    private static final long REPEAT_BURST_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long DEAD_NS = TimeUnit.MILLISECONDS.toNanos(800);
    /** A connection that reaches this number of messages or datagrams continues without datagrams. */
    private static final int NUMBER_MAX = Integer.MAX_VALUE - UnackedMessages.BYTES_MAX;

    private final UnackedMessages unacked = new UnackedMessages();
    private final ReceivedPackets packets = new ReceivedPackets();
    private final Congestion congestion = new Congestion();
    private final PathEnd end;

    private MutableDirectBuffer body;
    private boolean isUp;
    private int packet;
    /** The path is up again when the peer has received a later datagram. */
    private int downPacket;
    private long transmittedNs;
    private long probeNs;
    private long probeIntervalNs = PROBE_MIN_NS;
    private int peerLoss;

    private long acked;
    /** The last message that was in a datagram. */
    private long transmitted;
    /** The messages up to this number need no datagram: they are written to the connection, or acknowledged. */
    private long secured;
    private long nextWritten = 1;
    private long progressNs;
    private long repeatNs;
    private long repeatIntervalNs;
    private long repeatsPaidNs;
    /** Since this time, datagrams show no progress of the messages that only the connection has. */
    private long stuckNs;
    private boolean isStuck;
    private boolean isConnectionDead;

    private long received;
    /** The number of the next message on the connection; 0 before the peer has begun to number them. */
    private long nextRead;
    /** A state in a datagram up to this number may name a predecessor that the connection has skipped. */
    private int stalePacket;
    private boolean isAckDue;
    private long ackNs;

    /**
     * Begins to number the messages of this end.
     *
     * @param body has room for a body. All paths of a thread may share it.
     */
    public DatagramPath(final PathEnd end, final MutableDirectBuffer body, final long nowNs)
    {
        this.end = end;
        this.body = body;
        probeNs = nowNs;
        repeatsPaidNs = nowNs;
        end.writeNumbering(nextWritten, packet);
    }

    /** Continues with the buffer for bodies of another thread. */
    public void useBody(final MutableDirectBuffer newBody)
    {
        body = newBody;
    }

    /** False for the messages that concern the connection itself. They bypass the path. */
    public static boolean isNumbered(final int templateId)
    {
        return switch (templateId)
        {
            case PlayerHeartbeatDecoder.TEMPLATE_ID, SessionHeartbeatDecoder.TEMPLATE_ID, ClosingDecoder.TEMPLATE_ID,
                PlayerNumberingDecoder.TEMPLATE_ID, SessionNumberingDecoder.TEMPLATE_ID -> false;
            default -> true;
        };
    }

    private static boolean isPlay(final int templateId)
    {
        return templateId == InputDecoder.TEMPLATE_ID || templateId == OutputAckDecoder.TEMPLATE_ID ||
            templateId == OutputDecoder.TEMPLATE_ID || templateId == StateDecoder.TEMPLATE_ID;
    }

    /** True while play travels in datagrams. */
    public boolean isUp()
    {
        return isUp;
    }

    /** True if {@link #poll} leaves the connection alone, and so does {@link #send} of play that has room. */
    public boolean isSteady(final long nowNs)
    {
        return isUp && acked >= unacked.base && !isFailing(nowNs);
    }

    /** True if datagrams can carry a further message of this length. */
    public boolean hasRoom(final int length)
    {
        return unacked.hasRoom(length);
    }

    /** Returns the time before which {@link #poll} of a steady path does nothing. */
    public long nextPollNs(final long nowNs)
    {
        long waitNs = transmittedNs + PROBE_MAX_NS - nowNs;
        if (acked < unacked.last)
        {
            waitNs = Math.min(waitNs, progressNs + STALL_NS - nowNs);
        }
        if (secured < unacked.last)
        {
            waitNs = Math.min(waitNs, transmitted < unacked.last ? 0 : repeatNs - nowNs);
        }
        return nowNs + (isAckDue ? Math.min(waitNs, ackNs - nowNs) : waitNs);
    }

    /** True if datagrams pass but the connection does not, as after a change of the address. A client reconnects. */
    public boolean isConnectionDead()
    {
        return isConnectionDead;
    }

    /** Returns the recent loss of datagrams in the worse direction, from 0 to 1. */
    public double loss()
    {
        return Math.max(packets.loss, peerLoss / 256.0);
    }

    /** Returns the number of the peer's datagrams that did not arrive before a later one. */
    public long packetsLost()
    {
        return packets.lostTotal;
    }

    /** Sends a numbered message. Its datagram waits for the next {@link #poll}. */
    public void send(final DirectBuffer buffer, final int offset, final int length, final long nowNs)
    {
        progressNs = acked == unacked.last ? nowNs : progressNs;
        if (!isUp || !unacked.hasRoom(length))
        {
            secure();
            write(unacked.last + 1, buffer, offset, length);
            unacked.removeUpTo(++secured);
            return;
        }
        unacked.add(buffer, offset, length, secured);
        // While the peer may lack a message that only the connection has, it would drop the later datagrams.
        if (!isPlay(FrameSchema.templateId(buffer, offset)) || acked < unacked.base)
        {
            secure();
        }
    }

    /** Writes all messages to the connection that only datagrams have carried. Call it before Closing. */
    public void secure()
    {
        for (int at = unacked.offsetAfter(secured); secured < unacked.last; at += entryBytesAt(unacked.entries, at))
        {
            final int length = entryBytesAt(unacked.entries, at) - LENGTH_BYTES;
            secured++;
            if (length > 0)
            {
                write(secured, unacked.entries, at + LENGTH_BYTES, length);
            }
        }
    }

    private void write(final long number, final DirectBuffer buffer, final int offset, final int length)
    {
        if (number != nextWritten)
        {
            end.writeNumbering(number, packet);
        }
        nextWritten = number + 1;
        end.write(buffer, offset, length);
    }

    /** Sends the datagrams that are due. Call it after sending or receiving, and at least every 20 ms. */
    public void poll(final long nowNs)
    {
        if (isUp && isFailing(nowNs))
        {
            fallBack(nowNs);
        }
        else if (secured < unacked.last && (transmitted < unacked.last || nowNs - repeatNs >= 0))
        {
            transmitMessages(nowNs);
        }
        if (isUp ? nowNs - transmittedNs >= PROBE_MAX_NS : nowNs - probeNs >= 0)
        {
            probeNs = nowNs + probeIntervalNs;
            probeIntervalNs = Math.min(PROBE_MAX_NS, 2 * probeIntervalNs);
            transmit(PROBE, 0, 0, nowNs);
        }
        else if (isAckDue && nowNs - ackNs >= 0)
        {
            acknowledge(nowNs);
        }
    }

    private boolean isFailing(final long nowNs)
    {
        return acked < unacked.last && nowNs - progressNs >= STALL_NS || isUnusable(nowNs);
    }

    private boolean isUnusable(final long nowNs)
    {
        return peerLoss > LOSS_MAX || congestion.isCongested(nowNs) ||
            Math.max(packet, Math.max(unacked.last, received)) >= NUMBER_MAX;
    }

    private void fallBack(final long nowNs)
    {
        secure();
        isUp = false;
        congestion.onFallBack(nowNs);
        downPacket = packet;
        probeNs = nowNs;
        probeIntervalNs = PROBE_MIN_NS;
    }

    private void transmitMessages(final long nowNs)
    {
        final boolean isNew = transmitted < unacked.last;
        final boolean isCopied = isNew && peerLoss > 0 && peerLoss <= COPY_LOSS_MAX;
        repeatIntervalNs = isNew ? REPEAT_NS : repeatIntervalNs + REPEAT_NS / 2;
        repeatNs = nowNs + (isCopied ? COPY_NS : repeatIntervalNs);
        final boolean mayRepeat = repeatsPaidNs - nowNs < REPEAT_BURST_NS;
        if (isNew)
        {
            congestion.onSending(packet + 1, nowNs);
        }
        if (mayRepeat)
        {
            repeatsPaidNs =
                nowNs + Math.max(0, repeatsPaidNs - nowNs) + unacked.offsetAfter(transmitted) * REPEATED_BYTE_NS;
        }
        long number = mayRepeat ? unacked.base : Math.max(unacked.base, transmitted);
        for (int at = unacked.offsetAfter(number); at < unacked.bytes;)
        {
            final long first = number + 1;
            final int start = at;
            final int limit = start + BODY_BYTES_MAX - HEADER_BYTES;
            while (at < unacked.bytes && at + entryBytesAt(unacked.entries, at) <= limit)
            {
                at += entryBytesAt(unacked.entries, at);
                number++;
            }
            body.putBytes(HEADER_BYTES, unacked.entries, start, at - start);
            transmit(0, first, at - start, nowNs);
        }
        transmitted = unacked.last;
    }

    /** Sends a datagram without messages, which is the shortest. */
    public void acknowledge(final long nowNs)
    {
        transmit(0, 0, 0, nowNs);
    }

    private void transmit(final int flags, final long first, final int entryBytes, final long nowNs)
    {
        isAckDue = false;
        transmittedNs = nowNs;
        if (packet < Integer.MAX_VALUE && received < NUMBER_MAX)
        {
            body.putInt(PACKET, ++packet, LITTLE_ENDIAN);
            body.putInt(ECHO, packets.highest, LITTLE_ENDIAN);
            body.putInt(ACKED, (int)received, LITTLE_ENDIAN);
            body.putInt(FIRST, (int)first, LITTLE_ENDIAN);
            body.putByte(FLAGS, (byte)flags);
            body.putByte(LOSS, (byte)(packets.loss * 255));
            end.transmit(body, HEADER_BYTES + entryBytes);
        }
    }

    /**
     * Receives PlayerNumbering or SessionNumbering. The messages before it were acknowledged or replaced.
     *
     * @param lastPacket the peer's last datagram before it; 0 from a player, which sends no states.
     */
    public void onNumbering(final long next, final int lastPacket)
    {
        stalePacket = next - 1 > received ? lastPacket : stalePacket;
        nextRead = Math.max(1, next);
        received = Math.max(received, nextRead - 1);
    }

    /** Counts a numbered message on the connection. Returns false if a datagram has brought it before. */
    public boolean onRead(final long nowNs)
    {
        if (nextRead == 0)
        {
            return true;
        }
        if (nextRead++ <= received)
        {
            return false;
        }
        received++;
        if (isUp)
        {
            acknowledgeBy(nowNs + ACK_NS);
        }
        return true;
    }

    /** Receives an authentic body, and passes its new messages on. */
    public Verdict onDatagram(final DirectBuffer buffer, final int offset, final int length, final long nowNs)
    {
        if (!DatagramFormat.isWhole(buffer, offset, length) ||
            numberAt(buffer, offset + ECHO) > packet || numberAt(buffer, offset + ACKED) > unacked.last)
        {
            return Verdict.MALFORMED;
        }
        if (!packets.add(numberAt(buffer, offset + PACKET)))
        {
            return Verdict.REPEATED;
        }
        final boolean isNewest = packets.highest == numberAt(buffer, offset + PACKET);
        if (isNewest)
        {
            peerLoss = Byte.toUnsignedInt(buffer.getByte(offset + LOSS));
            progressNs = isUp ? progressNs : nowNs;
            isUp |= numberAt(buffer, offset + ECHO) > downPacket && !isUnusable(nowNs);
            probeIntervalNs = peerLoss > LOSS_MAX ? PROBE_MIN_NS : probeIntervalNs;
            congestion.onEcho(numberAt(buffer, offset + ECHO), nowNs);
            watchConnection(numberAt(buffer, offset + ACKED), nowNs);
        }
        onAcked(numberAt(buffer, offset + ACKED), nowNs);
        final boolean isProbe = (buffer.getByte(offset + FLAGS) & PROBE) != 0;
        if (isProbe || length > HEADER_BYTES)
        {
            acknowledgeBy(isProbe ? nowNs : nowNs + ACK_NS);
        }
        if (!isNewest)
        {
            return Verdict.LATE;
        }
        if (packets.highest > stalePacket)
        {
            receiveMessages(buffer, offset, length);
        }
        return Verdict.NEWEST;
    }

    private void watchConnection(final long number, final long nowNs)
    {
        final boolean wasStuck = isStuck && number <= acked;
        isStuck = number < unacked.base;
        stuckNs = wasStuck ? stuckNs : nowNs;
        isConnectionDead = isStuck && nowNs - stuckNs >= DEAD_NS;
    }

    private void onAcked(final long number, final long nowNs)
    {
        if (number > acked)
        {
            acked = number;
            secured = Math.max(secured, number);
            progressNs = nowNs;
            unacked.removeUpTo(number);
        }
    }

    private void acknowledgeBy(final long deadlineNs)
    {
        ackNs = isAckDue && ackNs - deadlineNs < 0 ? ackNs : deadlineNs;
        isAckDue = true;
    }

    /**
     * Passes on the new messages of a body that {@link #onDatagram} has accepted. Call it again to continue after the
     * end has declined one. A message after a gap is dropped, since the next datagram repeats both.
     */
    public void receiveMessages(final DirectBuffer buffer, final int offset, final int length)
    {
        long number = numberAt(buffer, offset + FIRST);
        for (int at = offset + HEADER_BYTES; at < offset + length && nextRead != 0; number++)
        {
            final int entryBytes = entryBytesAt(buffer, at);
            if (number == received + 1)
            {
                received++;
                if (entryBytes > LENGTH_BYTES && !end.receive(buffer, at + LENGTH_BYTES, entryBytes - LENGTH_BYTES))
                {
                    received--;
                    return;
                }
            }
            at += entryBytes;
        }
    }
}
