package io.muster.world.stream;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Map;

/**
 * An event in the form of CloudEvents 1.0.
 *
 * @param source       with the sequence, identifies the event.
 * @param sequence     rises within a source.
 * @param key          events of one source and key arrive in their order.
 * @param isRestorable true if the sequence goes back when a backup is restored. The id then has the time as well.
 */
record CloudEvent(
    String source,
    long sequence,
    long timeMs,
    EventType type,
    String key,
    Map<String, Object> data,
    boolean isRestorable)
{
    static final ObjectMapper JSON = new ObjectMapper();

    /** The sequence is a text that must sort like the number. */
    private static final int SEQUENCE_DIGITS = 19;

    CloudEvent(
        final String source,
        final long sequence,
        final long timeMs,
        final EventType type,
        final String key,
        final Map<String, Object> data)
    {
        this(source, sequence, timeMs, type, key, data, false);
    }

    /** Returns the notice of the lost events that had the numbers just before the notice's own. */
    static CloudEvent ofGap(
        final String source, final long sequence, final long timeMs, final String reason, final long count)
    {
        return new CloudEvent(source, sequence, timeMs, EventType.EVENTS_LOST, EventType.LOSS_KEY,
            EventType.EVENTS_LOST.data(reason, count, sequence - count, sequence - 1));
    }

    /** Returns the event as one line of JSON. */
    String toJson()
    {
        final String digits = Long.toString(sequence);
        final String id = "0".repeat(SEQUENCE_DIGITS - digits.length()) + digits;
        final StringWriter line = new StringWriter();
        try (JsonGenerator out = JSON.createGenerator(line))
        {
            out.writeStartObject();
            out.writeStringField("specversion", "1.0");
            out.writeStringField("type", type.type());
            out.writeStringField("source", source);
            out.writeStringField("id", isRestorable ? id + "-" + timeMs : id);
            out.writeStringField("sequence", id);
            out.writeStringField("time", Instant.ofEpochMilli(timeMs).toString());
            out.writeStringField("partitionkey", key);
            out.writeStringField("datacontenttype", "application/json");
            out.writeObjectField("data", data);
            out.writeEndObject();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        return line.toString();
    }
}
