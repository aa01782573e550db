package io.muster.node.peer;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ImageConnection;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.muster.codecs.StreamIds;
import org.agrona.collections.Hashing;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersManager;
import org.agrona.concurrent.status.CountersReader;

import java.net.InetSocketAddress;
import java.util.concurrent.ThreadLocalRandom;

import static io.muster.node.metrics.CounterNames.NAKS_TYPE_ID;

/**
 * The receiving end of a channel, which repeats a request for lost data (a NAK) only after the stream's round trip.
 * Aeron has one interval for all streams, that of a local network, so a distant sender would resend each packet many
 * times. The round trip is measured when a stream begins and with each NAK, so a stream without loss costs nothing.
 */
public class NakPacingEndpoint extends ReceiveChannelEndpoint
{
    private static final int SLOTS = 256;
    private static final long MARK_MASK = 0xFFFF;

    /** By a hash of the stream. Two streams of a slot that lose packets at the same time repeat their NAKs early. */
    private final NakTimer[] timers = new NakTimer[SLOTS];
    /** The low bits of the own timestamps. The sender of the log replies to all its receivers, whose clocks differ. */
    private final long mark = ThreadLocalRandom.current().nextLong() & MARK_MASK;
    private final AtomicCounter naks;
    private final NanoClock clock;
    private final LinkQuality linkQuality;

    /** @param linkQuality measures the stream of the master's events; null if nobody does. */
    NakPacingEndpoint(
        final LinkQuality linkQuality,
        final UdpChannel channel,
        final DataPacketDispatcher dispatcher,
        final AtomicCounter statusIndicator,
        final MediaDriver.Context context)
    {
        super(channel, dispatcher, statusIndicator, context);
        this.linkQuality = linkQuality;
        clock = context.nanoClock();
        final CountersManager counters = context.countersManager();
        final int id = counters.findByTypeIdAndRegistrationId(NAKS_TYPE_ID, CountersReader.DEFAULT_REGISTRATION_ID);
        naks = new AtomicCounter(counters.valuesBuffer(),
            id == CountersReader.NULL_COUNTER_ID ? counters.allocate("NAKs sent after pacing", NAKS_TYPE_ID) : id);
    }

    @Override
    public void onSetupMessage(
        final SetupFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final int transportIndex)
    {
        super.onSetupMessage(header, buffer, length, source, transportIndex);
        sendRttMeasurement(
            transportIndex, source, header.sessionId(), header.streamId(), marked(clock.nanoTime()), 0, true);
    }

    @Override
    public int onDataPacket(
        final DataHeaderFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final int transportIndex)
    {
        if (linkQuality != null && header.streamId() == StreamIds.EVENTS)
        {
            final long nowNs = marked(clock.nanoTime());
            if (linkQuality.takeProbe(nowNs))
            {
                sendRttMeasurement(transportIndex, source, header.sessionId(), header.streamId(), nowNs, 0, true);
            }
        }
        return super.onDataPacket(header, buffer, length, source, transportIndex);
    }

    @Override
    public void sendNakMessage(
        final ImageConnection[] senders,
        final int sessionId,
        final int streamId,
        final int termId,
        final int termOffset,
        final int length)
    {
        final long nowNs = clock.nanoTime();
        if (timerOf(sessionId, streamId).maySend(termId, termOffset, length, nowNs))
        {
            super.sendNakMessage(senders, sessionId, streamId, termId, termOffset, length);
            sendRttMeasurement(senders, sessionId, streamId, marked(nowNs), 0, true);
            naks.incrementRelease();
        }
    }

    @Override
    public void onRttMeasurement(
        final RttMeasurementFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final int transportIndex)
    {
        if (header.flags() == 0 && (header.echoTimestampNs() & MARK_MASK) == mark)
        {
            timerOf(header.sessionId(), header.streamId()).onRoundTrip(clock.nanoTime() - header.echoTimestampNs());
            if (linkQuality != null)
            {
                linkQuality.onReply(header.echoTimestampNs(), clock.nanoTime());
            }
        }
        super.onRttMeasurement(header, buffer, length, source, transportIndex);
    }

    private long marked(final long nowNs)
    {
        return nowNs & ~MARK_MASK | mark;
    }

    private NakTimer timerOf(final int sessionId, final int streamId)
    {
        final long stream = Hashing.compoundKey(streamId, sessionId);
        final int slot = Hashing.hash(stream, SLOTS - 1);
        if (timers[slot] == null)
        {
            timers[slot] = new NakTimer();
        }
        return timers[slot].of(stream);
    }
}
