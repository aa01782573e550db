package io.muster.world.stream;

import com.fasterxml.jackson.databind.ObjectMapper;

import java.time.Instant;
import java.util.Map;

/**
 * An event in the form of CloudEvents 1.0.
 *
 * @param source   with the sequence, identifies the event.
 * @param sequence rises within a source.
 * @param key      events of one source and key arrive in their order.
 */
record CloudEvent(String source, long sequence, long timeMs, EventType type, String key, Map<String, Object> data)
{
    static final ObjectMapper JSON = new ObjectMapper();

    /** The sequence is a text that must sort like the number. */
    private static final int SEQUENCE_DIGITS = 19;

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
        return JSON.createObjectNode()
            .put("specversion", "1.0")
            .put("type", type.type())
            .put("source", source)
            .put("id", id)
            .put("sequence", id)
            .put("time", Instant.ofEpochMilli(timeMs).toString())
            .put("partitionkey", key)
            .put("datacontenttype", "application/json")
            .set("data", JSON.valueToTree(data))
            .toString();
    }
}
