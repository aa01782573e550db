package io.muster.replay.instance;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.muster.codecs.CaptureWay;
import io.muster.codecs.GameBegunDecoder;
import io.muster.codecs.GameTerminatedDecoder;
import io.muster.codecs.GameTickedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.node.capture.CaptureReader;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;

import static io.muster.node.text.PlainJson.JSON;

/** Lists the instances whose journals are in a capture. */
public final class InstanceList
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
    public InstanceList(final Path capture, final boolean isSalvaged)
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

    /** Prints the instances as a table or as JSON. */
    public void print(final PrintWriter out, final boolean isJson)
    {
        if (isJson)
        {
            final ArrayNode all = JSON.createArrayNode();
            instances().forEach((it) -> all.addObject().put("instance", it.id).put("gameType", it.game.name())
                .put("version", it.game.versionName())
                .put("seats", it.game.seatsMax()).put("firstTick", it.firstTick).put("lastTick", it.lastTick)
                .put("steps", it.steps).put("hasBeginning", it.hasBeginning).put("over", it.isOver));
            out.println(all);
        }
        else
        {
            out.printf(Locale.ROOT,
                "%10s  %-16s  %5s  %10s  %10s  %10s  %s%n", "instance", "game", "seats", "from tick", "to tick",
                "steps", "version");
            instances().forEach((it) -> out.printf(Locale.ROOT,
                "%10d  %-16s  %5d  %,10d  %,10d  %,10d  %s%s%s%n",
                it.id, it.game.name(), it.game.seatsMax(), it.firstTick, it.lastTick, it.steps,
                Objects.requireNonNullElse(it.game.versionName(), "-"),
                it.isOver ? "  over" : "", it.hasBeginning ? "" : "  its first steps are missing"));
        }
    }

    /** Describes the corruption that ended the capture early, or null. */
    public String corruption()
    {
        return corruption;
    }
}
