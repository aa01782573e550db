package io.muster.replay.text;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.ProbeDecoder;
import org.agrona.DirectBuffer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** Recognizes the entries with which {@code promote} and {@code demote} measure how long commands wait. */
public final class ProbeEntries
{
    /** The name of the message. */
    public static final String TYPE = "Probe";

    private ProbeEntries()
    {
    }

    /** Returns the number of a probe, from 1; or 0 for any other message. */
    public static long idOf(final DirectBuffer buffer, final int offset, final int length)
    {
        if (!FRAMES.isWhole(buffer, offset, length))
        {
            return 0;
        }
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        return header.templateId() != ProbeDecoder.TEMPLATE_ID ? 0 :
            new ProbeDecoder().wrapAndApplyHeader(buffer, offset, header).probeId();
    }
}
