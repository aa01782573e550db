package io.muster.replay.instance;

import io.muster.codecs.CaptureWay;
import io.muster.codecs.GameTickedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.node.capture.CaptureReader;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The journal of an instance on one node, from its start or from a takeover. Each part numbers its steps from 1. The
 * two states of a standby that has differed are a part too.
 *
 * @param index     among the parts of the same instance in the capture.
 * @param firstTick of its first message.
 */
record JournalPart(Path capture, int index, long firstTick, JournalTicks ticks)
{
    /** Returns the parts of an instance in the order of their ticks. */
    static List<JournalPart> of(final List<Path> captures, final long instanceId, final boolean isSalvaged)
    {
        final List<JournalPart> parts = new ArrayList<>();
        for (final Path capture : captures)
        {
            final int before = parts.size();
            final PartStarts starts = new PartStarts();
            try (CaptureReader reader = new CaptureReader(capture, isSalvaged))
            {
                while (reader.next())
                {
                    if (!isOf(reader, instanceId))
                    {
                        continue;
                    }
                    if (starts.isAt(reader))
                    {
                        parts.add(
                            new JournalPart(capture, parts.size() - before, stepOf(reader).tick(), new JournalTicks()));
                    }
                    parts.get(parts.size() - 1).ticks.add(reader);
                }
            }
        }
        parts.sort(Comparator.comparingLong(JournalPart::firstTick));
        return parts;
    }

    /** Passes the messages of this part to a handler, until that returns false. */
    void read(final CaptureReader reader, final long instanceId, final Predicate<CaptureReader> handler)
    {
        final PartStarts starts = new PartStarts();
        int present = -1;
        while (present <= index && reader.next())
        {
            if (isOf(reader, instanceId))
            {
                present += starts.isAt(reader) ? 1 : 0;
                if (present == index && !handler.test(reader))
                {
                    return;
                }
            }
        }
    }

    private static boolean isOf(final CaptureReader reader, final long instanceId)
    {
        return reader.direction() == CaptureWay.JOURNAL && reader.captured().peer() == instanceId;
    }

    /** Returns the first fields of a message, which are the same in all messages of a journal. */
    static GameTickedDecoder stepOf(final CaptureReader reader)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(reader.buffer(), reader.offset());
        return new GameTickedDecoder().wrap(reader.buffer(), reader.offset() + MessageHeaderDecoder.ENCODED_LENGTH,
            header.blockLength(), header.version());
    }

    /** In a capture of release 0.3, the first number after a takeover may be above 1. */
    private static final class PartStarts
    {
        private long lastStep = Long.MAX_VALUE;

        /** True if the next message of the instance begins a part. */
        boolean isAt(final CaptureReader reader)
        {
            final long before = lastStep;
            lastStep = stepOf(reader).step();
            return lastStep == 1 || lastStep < before;
        }
    }
}
