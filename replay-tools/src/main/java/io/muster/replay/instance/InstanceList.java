package io.muster.replay.instance;

import io.muster.codecs.CaptureWay;
import io.muster.codecs.GameBegunDecoder;
import io.muster.codecs.GameTerminatedDecoder;
import io.muster.codecs.GameTickedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.node.capture.CaptureReader;

import java.nio.file.Path;
import java.util.Collection;
import java.util.TreeMap;

/** Lists the instances whose journals are in a capture. */
final class InstanceList
{
    /** An instance, and the part of its journal that was found. */
    static final class JournaledInstance
    {
        final long id;
        RecordedGame game = RecordedGame.UNKNOWN;
        long firstTick = -1;
        long lastTick;
        long steps;
        boolean hasBeginning;
        boolean isOver;

        JournaledInstance(final long id)
        {
            this.id = id;
        }
    }

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GameTickedDecoder any = new GameTickedDecoder();
    private final TreeMap<Long, JournaledInstance> found = new TreeMap<>();
    private String corruption;

    /** @param isSalvaged true to continue after corrupt bytes. */
    InstanceList(final Path capture, final boolean isSalvaged)
    {
        this(new CaptureReader(capture, isSalvaged));
    }

    /** Reads to the end, and closes the reader. */
    InstanceList(final CaptureReader reader)
    {
        try (reader)
        {
            while (reader.next())
            {
                if (reader.direction() == CaptureWay.JOURNAL)
                {
                    take(reader, found.computeIfAbsent(reader.captured().peer(), JournaledInstance::new));
                }
            }
            corruption = reader.corruption();
        }
    }

    private void take(final CaptureReader reader, final JournaledInstance instance)
    {
        header.wrap(reader.buffer(), reader.offset());
        any.wrap(reader.buffer(), reader.offset() + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(),
            header.version());
        instance.firstTick = instance.firstTick < 0 ? any.tick() : instance.firstTick;
        instance.lastTick = any.tick();
        instance.steps++;
        instance.game = JournalTicks.isStart(reader) ? RecordedGame.of(reader) : instance.game;
        instance.hasBeginning |= header.templateId() == GameBegunDecoder.TEMPLATE_ID;
        instance.isOver |= header.templateId() == GameTerminatedDecoder.TEMPLATE_ID;
    }

    /** Returns the instances, ordered by id. */
    Collection<JournaledInstance> instances()
    {
        return found.values();
    }

    /** Describes the corruption that ended the capture early, or null. */
    String corruption()
    {
        return corruption;
    }
}
