package io.muster.session.gateway;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.PlayerHeartbeatDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.FrameSchema;
import io.muster.node.time.RunClock;
import io.muster.session.datagram.DatagramBuffers;
import io.muster.session.datagram.DatagramReceiver;
import io.muster.session.frame.FrameCapture;
import io.muster.session.frame.PlayFrames;
import io.muster.session.limit.ConnectionLimits;
import io.muster.session.loan.SocketAccess;
import io.muster.session.overload.WorkerLoad;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;

import static io.muster.session.ring.InboundRing.FRAME_OFFSET;

/**
 * Reads and writes lent connections past Netty's pipeline, with the checks, limits, framing and capture of an event
 * loop. Owned by the thread of one worker. Allocates only for the rest at the end of a loan, apart from TLS.
 */
final class WorkerSockets implements SocketAccess<LentConnection>
{
    /** The inputs of a tick are far shorter. A longer backlog ends inside a frame, and so ends the loan. */
    private static final int READ_BYTES = 8 * 1024;
    /** One record of TLS. */
    private static final int WRITE_BYTES = 16 * 1024;
    /** Holds a record in either form, with the room that an engine demands. */
    private static final int RECORD_BYTES = 40 * 1024;
    private static final long SILENCE_NS_MAX = TimeUnit.MILLISECONDS.toNanos(500);

    private final UnsafeBuffer received = direct(READ_BYTES);
    private final UnsafeBuffer record = direct(RECORD_BYTES);
    private final UnsafeBuffer outgoing = direct(WRITE_BYTES);
    /** The same memory, with the end of the appended frames. */
    private final ByteBuf framed = Unpooled.wrappedBuffer(outgoing.byteBuffer()).clear();
    private final Heartbeats heartbeats = new Heartbeats();
    private final DatagramBuffers datagramBuffers = new DatagramBuffers();
    private final PlayReceiver play = new PlayReceiver();
    private final NanoClock clock;
    private final FrameAdmission admission;
    private final FrameCapture capture;
    private final GatewayCounters counters;
    private final WorkerLoad load;
    private final int frameBytesMax;
    private final long silenceNsMax;
    private long readNs;
    private boolean isInBatch;
    private long batchStartNs;
    /** The time of the batch for the timers of datagrams. The last read may be a whole tick ago. */
    private long batchNs;
    private int framesReceived;
    private int framesSent;
    private int bytesSent;

    WorkerSockets(
        final NanoClock clock,
        final GatewaySettings settings,
        final ConnectionLimits limits,
        final FrameCapture capture,
        final GatewayCounters counters,
        final WorkerLoad load)
    {
        this.clock = clock;
        this.load = load;
        load.addWorker();
        admission = new FrameAdmission(settings, limits);
        this.capture = capture;
        this.counters = counters;
        frameBytesMax = settings.frameBytesMax;
        silenceNsMax = Math.min(SILENCE_NS_MAX, settings.heartbeatIntervalNs);
    }

    private static UnsafeBuffer direct(final int bytes)
    {
        return new UnsafeBuffer(ByteBuffer.allocateDirect(bytes));
    }

    @Override
    public long preload(final LentConnection lent)
    {
        final Connection connection = lent.connection;
        return lent.descriptor() + connection.id + connection.sentNs + connection.userId() + connection.fullNs[0] +
            connection.framing.ordinal();
    }

    @Override
    public boolean read(final LentConnection lent, final long instanceId, final MessageHandler frames, final long nowNs)
    {
        final Connection connection = lent.connection;
        readNs = nowNs;
        beginBatch();
        if (lent.datagrams != null)
        {
            return lent.datagrams.read(datagramBuffers, play.of(connection, instanceId, frames), batchNs) &&
                admission.isReadDue(connection, nowNs);
        }
        // The event loop pauses a connection above its limits, and keeps a silent one alive.
        if (!admission.isReadDue(connection, nowNs) ||
            Math.max(nowNs - connection.receivedNs, nowNs - connection.sentNs) > silenceNsMax)
        {
            return false;
        }
        final int bytes = receive(lent);
        if (bytes <= 0)
        {
            return bytes == 0;
        }
        admission.chargeRead(connection, bytes, nowNs);
        final boolean isDecrypted = lent.tls == null || decrypt(lent, bytes);
        final UnsafeBuffer plain = lent.tls == null ? received : record;
        final int end = lent.tls == null ? bytes : record.byteBuffer().position();
        final int handled = handle(connection, instanceId, frames, plain, end);
        if (handled < end)
        {
            lent.unread = copyOf(plain, handled, end);
        }
        final boolean isReplied = !connection.isHeartbeatPending ||
            append(lent, heartbeats.next(connection), Heartbeats.BYTES) && write(lent);
        return isDecrypted && handled == end && isReplied;
    }

    /** Returns -1 at the end of the stream or after an error. The next read of the event loop finds that too. */
    private int receive(final LentConnection lent)
    {
        try
        {
            return lent.read(received);
        }
        catch (final IOException ex)
        {
            return -1;
        }
    }

    /** Decrypts to {@link #record}. Returns false if the event loop must continue. */
    private boolean decrypt(final LentConnection lent, final int bytes)
    {
        final ByteBuffer from = received.byteBuffer().limit(bytes).position(0);
        final ByteBuffer to = record.byteBuffer().clear();
        try
        {
            while (from.hasRemaining())
            {
                final SSLEngineResult result = lent.tls.unwrap(from, to);
                if (result.getStatus() != SSLEngineResult.Status.OK || result.bytesConsumed() == 0 ||
                    result.getHandshakeStatus() != SSLEngineResult.HandshakeStatus.NOT_HANDSHAKING)
                {
                    lent.undecrypted = copyOf(received, from.position(), bytes);
                    return false;
                }
            }
            return true;
        }
        catch (final SSLException ex)
        {
            lent.isBroken = true;
            return false;
        }
    }

    /** Returns the offset of the first frame that is left to the event loop. */
    private int handle(
        final Connection connection,
        final long instanceId,
        final MessageHandler frames,
        final UnsafeBuffer plain,
        final int end)
    {
        final Framing framing = connection.framing;
        int at = 0;
        while (end - at >= Framing.HEAD_BYTES)
        {
            final long head = plain.getLong(at, ByteOrder.BIG_ENDIAN);
            final int length = framing.wholeLength(head, end - at, frameBytesMax);
            if (length < MessageHeaderDecoder.ENCODED_LENGTH)
            {
                break;
            }
            final int start = at + framing.headerBytes(length);
            plain.getBytes(start, admission.frameBytes, FRAME_OFFSET, length);
            admission.unmask(length, framing.maskOf(head, length));
            if (!accept(connection, instanceId, frames, length))
            {
                break;
            }
            at = start + length;
        }
        return at;
    }

    /** Returns false, and changes nothing, for a message that the event loop must forward or refuse. */
    private boolean accept(
        final Connection connection, final long instanceId, final MessageHandler frames, final int length)
    {
        final UnsafeBuffer frame = admission.frame;
        final boolean isHeartbeat = FrameSchema.templateId(frame, FRAME_OFFSET) == PlayerHeartbeatDecoder.TEMPLATE_ID;
        if (!isHeartbeat && !PlayFrames.isFor(instanceId, frame, FRAME_OFFSET, length) ||
            admission.isOutdated(length) || admission.admit(connection, length, readNs) != RefusalCode.NONE)
        {
            return false;
        }
        admission.chargeFrame(connection, readNs);
        framesReceived++;
        capture.onReceived(connection.id, connection.userId(), frame, FRAME_OFFSET, length);
        capture.onAccepted();
        if (isHeartbeat)
        {
            heartbeats.onReceived(connection, frame, FRAME_OFFSET);
        }
        else
        {
            frames.onMessage(0, frame, FRAME_OFFSET, length);
        }
        return true;
    }

    @Override
    public boolean append(final LentConnection lent, final DirectBuffer frame, final int length)
    {
        beginBatch();
        if (!(lent.datagrams == null ? frame(lent, frame, length) : lent.datagrams.append(frame, length, batchNs)))
        {
            return false;
        }
        capture.onSent(lent.connection.id, lent.connection.userId(), frame, 0, length);
        framesSent++;
        bytesSent += length;
        return true;
    }

    private boolean frame(final LentConnection lent, final DirectBuffer frame, final int length)
    {
        if (framed.writableBytes() < Framing.HEAD_BYTES + length && !write(lent))
        {
            return false;
        }
        lent.connection.framing.putHeader(framed, length);
        outgoing.putBytes(framed.writerIndex(), frame, 0, length);
        framed.writerIndex(framed.writerIndex() + length);
        lent.connection.sentNs = readNs;
        return true;
    }

    @Override
    public boolean write(final LentConnection lent)
    {
        if (lent.datagrams != null)
        {
            return lent.datagrams.poll(datagramBuffers, batchNs);
        }
        final UnsafeBuffer bytes = lent.tls == null ? outgoing : record;
        final int length = lent.tls == null ? framed.writerIndex() : encrypt(lent);
        framed.clear();
        int written = 0;
        try
        {
            written = lent.write(bytes, length);
        }
        catch (final IOException ex)
        {
            // Netty reports the error when it writes the rest.
        }
        if (written < length)
        {
            lent.unwritten = copyOf(bytes, written, length);
        }
        return written == length && !lent.isBroken;
    }

    /** Returns the length in {@link #record}. The engine may put a record of its own first, as for a change of keys. */
    private int encrypt(final LentConnection lent)
    {
        final ByteBuffer from = outgoing.byteBuffer().limit(framed.writerIndex()).position(0);
        final ByteBuffer to = record.byteBuffer().clear();
        try
        {
            while (from.hasRemaining() && !lent.isBroken)
            {
                lent.isBroken = lent.tls.wrap(from, to).bytesProduced() == 0;
            }
        }
        catch (final SSLException ex)
        {
            lent.isBroken = true;
        }
        return to.position();
    }

    private static ByteBuf copyOf(final UnsafeBuffer buffer, final int start, final int end)
    {
        final byte[] rest = new byte[end - start];
        buffer.getBytes(start, rest);
        return Unpooled.wrappedBuffer(rest);
    }

    private void beginBatch()
    {
        if (!isInBatch)
        {
            isInBatch = true;
            batchStartNs = RunClock.INSTANCE.nanoTime();
            batchNs = clock.nanoTime();
            capture.beginBatch();
        }
    }

    @Override
    public void endBatch()
    {
        if (!isInBatch)
        {
            return;
        }
        isInBatch = false;
        load.add(RunClock.INSTANCE.nanoTime() - batchStartNs);
        capture.flush();
        counters.framesReceived.getAndAdd(framesReceived);
        counters.framesSent.getAndAdd(framesSent);
        counters.bytesSent.getAndAdd(bytesSent);
        framesReceived = 0;
        framesSent = 0;
        bytesSent = 0;
    }

    @Override
    public void onGivenBack(final LentConnection lent)
    {
        lent.onGivenBack.accept(lent);
    }

    /** Accepts the play in the datagrams of one player. The event loop replies to heartbeats, on its socket. */
    private final class PlayReceiver implements DatagramReceiver
    {
        private Connection connection;
        private long instanceId;
        private MessageHandler frames;

        PlayReceiver of(final Connection newConnection, final long newInstanceId, final MessageHandler newFrames)
        {
            connection = newConnection;
            instanceId = newInstanceId;
            frames = newFrames;
            return this;
        }

        @Override
        public boolean admit(final int bytes)
        {
            return admission.admitDatagram(connection, bytes, readNs);
        }

        @Override
        public boolean receive(final DirectBuffer buffer, final int offset, final int length)
        {
            buffer.getBytes(offset, admission.frameBytes, FRAME_OFFSET, length);
            return PlayFrames.isFor(instanceId, admission.frame, FRAME_OFFSET, length) &&
                accept(connection, instanceId, frames, length);
        }
    }
}
