package io.muster.node.play;

import io.muster.codecs.TickOutputsDecoder;
import io.muster.codecs.TickOutputsDecoder.DeliveriesDecoder;
import org.agrona.DirectBuffer;

/** An output or a state on its way to one player. Each thread reuses one object, which refers to a foreign buffer. */
public final class Delivery
{
    /** The key of an output. */
    public static final short NO_KEY = DeliveriesDecoder.keyNullValue();

    public short key;
    public long seq;
    /** 0 for an output. */
    public long previousStateSeq;
    public long ackedInputSeq;
    public long tick;
    public DirectBuffer buffer;
    public int offset;
    public int length;

    /** Returns a number that names a delivery among all outputs and states of its seat; never 0. */
    public static long markOf(final boolean isOutput, final long seq)
    {
        return isOutput ? seq : -seq;
    }

    public long mark()
    {
        return markOf(isOutput(), seq);
    }

    public boolean isOutput()
    {
        return key == NO_KEY;
    }

    public Delivery output(final long outputSeq)
    {
        return state(NO_KEY, outputSeq, 0);
    }

    public Delivery state(final int stateKey, final long stateSeq, final long previousSeq)
    {
        key = (short)stateKey;
        seq = stateSeq;
        previousStateSeq = previousSeq;
        return this;
    }

    public Delivery at(final long newTick, final long newAckedInputSeq)
    {
        tick = newTick;
        ackedInputSeq = newAckedInputSeq;
        return this;
    }

    public Delivery payload(final DirectBuffer newBuffer, final int newOffset, final int newLength)
    {
        buffer = newBuffer;
        offset = newOffset;
        length = newLength;
        return this;
    }

    /** Returns the entries of a packet, and wraps the payloads that follow them. */
    public static DeliveriesDecoder entriesOf(final TickOutputsDecoder packet, final DirectBuffer payloads)
    {
        for (final DeliveriesDecoder entry : packet.deliveries())
        {
            entry.sbeSkip();
        }
        packet.wrapPayloads(payloads);
        return packet.sbeRewind().deliveries();
    }

    /** Reads an entry of TickOutputs. */
    public Delivery of(final DeliveriesDecoder entry, final DirectBuffer payloads)
    {
        return state(entry.key(), entry.seq(), entry.previousStateSeq()).at(entry.tick(), entry.ackedInputSeq())
            .payload(payloads, entry.payloadOffset(), entry.payloadLength());
    }
}
