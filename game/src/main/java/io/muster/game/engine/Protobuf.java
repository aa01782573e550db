package io.muster.game.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;

import static io.muster.node.text.PlainJson.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

/** Converts the few messages of the Agones SDK between Protocol Buffers and their JSON. */
final class Protobuf
{
    /** The fields of each message in the order of their numbers, by the name of the field that has the message. */
    private static final Map<String, String> FIELDS = Map.of(
        "", "object_meta spec status",
        "object_meta", "name namespace uid resource_version generation creation_timestamp deletion_timestamp " +
        "annotations labels",
        "spec", "health",
        "health", "disabled period_seconds failure_threshold initial_delay_seconds",
        "status", "state address ports players counters lists addresses",
        "players", "count capacity ids",
        "ports", "name port",
        "addresses", "type address");
    /** JSON has these numbers as texts. */
    private static final Set<String> LONGS =
        Set.of("generation", "creation_timestamp", "deletion_timestamp", "count", "capacity");
    private static final int VARINT = 0;
    private static final int DELIMITED = 2;

    private Protobuf()
    {
    }

    /** Encodes a GameServer, or a message with at most one field. */
    static byte[] encode(final JsonNode message)
    {
        if (message.size() > 1)
        {
            return encode("", message);
        }
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        message.forEachEntry((name, value) -> write(out, 1, name, value));
        return out.toByteArray();
    }

    private static byte[] encode(final String type, final JsonNode message)
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final String[] fields = FIELDS.get(type).split(" ");
        for (int i = 0; i < fields.length; i++)
        {
            write(out, i + 1, fields[i], message.path(fields[i]));
        }
        return out.toByteArray();
    }

    private static void write(
        final ByteArrayOutputStream out, final int number, final String name, final JsonNode value)
    {
        if (value.isArray())
        {
            value.forEach((element) -> write(out, number, name, element));
        }
        else if (value.isObject() && FIELDS.containsKey(name))
        {
            write(out, number, encode(name, value));
        }
        else if (value.isObject())
        {
            value.properties().forEach((pair) ->
            {
                final ByteArrayOutputStream entry = new ByteArrayOutputStream();
                write(entry, 1, pair.getKey().getBytes(UTF_8));
                write(entry, 2, pair.getValue().asText().getBytes(UTF_8));
                write(out, number, entry.toByteArray());
            });
        }
        else if (value.isNumber() || value.isBoolean() || value.isTextual() && LONGS.contains(name))
        {
            writeVarint(out, number << 3 | VARINT);
            writeVarint(out, value.asLong());
        }
        else if (value.isTextual())
        {
            write(out, number, value.asText().getBytes(UTF_8));
        }
    }

    private static void write(final ByteArrayOutputStream out, final int number, final byte[] bytes)
    {
        writeVarint(out, number << 3 | DELIMITED);
        writeVarint(out, bytes.length);
        out.writeBytes(bytes);
    }

    private static void writeVarint(final ByteArrayOutputStream out, final long value)
    {
        long rest = value;
        for (; rest >>> 7 != 0; rest >>>= 7)
        {
            out.write((int)rest | 0x80);
        }
        out.write((int)rest);
    }

    /**
     * Decodes Empty, KeyValue or Duration.
     *
     * @param isOfTracking true to decode Empty, PlayerID or Count instead.
     * @throws SdkRefusal for other bytes.
     */
    static ObjectNode decode(final ByteBuffer bytes, final boolean isOfTracking)
    {
        final ObjectNode json = JSON.createObjectNode();
        while (bytes.hasRemaining())
        {
            final long tag = readVarint(bytes);
            final long value = readVarint(bytes);
            if (tag == (1 << 3 | VARINT))
            {
                json.put(isOfTracking ? "count" : "seconds", value);
                continue;
            }
            SdkRefusal.require((tag == (1 << 3 | DELIMITED) || tag == (2 << 3 | DELIMITED)) && value >= 0 &&
                value <= bytes.remaining(), "the message is malformed");
            final byte[] text = new byte[(int)value];
            bytes.get(text);
            json.put(tag >> 3 != 1 ? "value" : isOfTracking ? TrackedPlayers.ID : "key", new String(text, UTF_8));
        }
        return json;
    }

    private static long readVarint(final ByteBuffer bytes)
    {
        long value = 0;
        for (int shift = 0; ; shift += 7)
        {
            SdkRefusal.require(bytes.hasRemaining() && shift < Long.SIZE, "the message is malformed");
            final byte next = bytes.get();
            value |= (long)(next & 0x7f) << shift;
            if (next >= 0)
            {
                return value;
            }
        }
    }
}
