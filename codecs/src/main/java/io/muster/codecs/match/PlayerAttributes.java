package io.muster.codecs.match;

import io.muster.codecs.AttributesMessageEncoder;
import io.muster.codecs.JoinBytesEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.TicketAttributesEncoder;
import io.muster.codecs.TicketAttributesEncoder.AttributesEncoder;
import io.muster.codecs.TicketAttributesEncoder.AttributesEncoder.ValuesEncoder;
import io.muster.codecs.ValueKind;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The attributes of one player in a ticket. Together they may take {@link #BYTES_MAX} bytes: about 8 for each attribute
 * and 10 for each value, plus their texts and the join data. If that is too much, each UUID in a list takes only 16.
 * The match node checks the attributes against the rules of the queue, and the game gets them with the player.
 */
public final class PlayerAttributes
{
    public static final int BYTES_MAX = AttributesMessageEncoder.lengthMaxValue();
    private static final int VERSION_WITHOUT_JOIN_DATA = 4;

    private final Map<AttributeName, Map<String, Double>> attributes = new LinkedHashMap<>();
    private byte[] joinData = new byte[0];

    private record AttributeName(ValueKind kind, String name)
    {
    }

    /** An attribute as the message has it, with its texts in UTF-8 or packed. */
    private record EncodedAttribute(AttributeName key, ValueKind kind, List<Map.Entry<byte[], Double>> values)
    {
        long bytes()
        {
            return AttributesEncoder.sbeBlockLength() + ValuesEncoder.HEADER_SIZE +
                AttributesEncoder.nameHeaderLength() + utf8(key.name).length + values.stream().mapToLong((value) ->
                ValuesEncoder.sbeBlockLength() + ValuesEncoder.textHeaderLength() + value.getKey().length).sum();
        }
    }

    /** Sets a number, which must be finite. */
    public PlayerAttributes number(final String name, final double value)
    {
        return put(ValueKind.NUMBER, name, Map.of("", value));
    }

    /** Sets a string. Case matters. */
    public PlayerAttributes string(final String name, final String value)
    {
        return put(ValueKind.STRING, name, Map.of(value, 0.0));
    }

    /** Sets a list of strings. Their order and repetitions do not matter. */
    public PlayerAttributes strings(final String name, final List<String> values)
    {
        final Map<String, Double> entries = new LinkedHashMap<>();
        values.forEach((value) -> entries.put(value, 0.0));
        return put(ValueKind.STRING_LIST, name, entries);
    }

    /** Sets a map from strings to numbers, such as preferences for maps. */
    public PlayerAttributes numbers(final String name, final Map<String, Double> values)
    {
        return put(ValueKind.STRING_NUMBER_MAP, name, new TreeMap<>(values));
    }

    /** Adds a region, of up to 32 bytes. With a latency rule the player plays only in regions that it has added. */
    public PlayerAttributes latency(final String region, final double latencyMs)
    {
        return add(ValueKind.LATENCIES, region, latencyMs);
    }

    /**
     * Adds a player that must not be in the same match. There is room for about 50.
     *
     * @param playerId its user id in decimal digits. To block by ids of your own, such as UUIDs, send them with
     * {@link #strings} and give the queue a collection rule.
     */
    public PlayerAttributes block(final String playerId)
    {
        return add(ValueKind.BLOCKED_PLAYERS, playerId, 0);
    }

    /**
     * Sets opaque data that the game gets when the player joins, such as its loadout. No rule reads the data.
     *
     * @throws IllegalArgumentException if there are more than 256 bytes.
     */
    public PlayerAttributes joinData(final byte[] bytes)
    {
        if (bytes.length > JoinBytesEncoder.lengthMaxValue())
        {
            throw new IllegalArgumentException(
                "join data takes at most " + JoinBytesEncoder.lengthMaxValue() + " bytes, not " + bytes.length);
        }
        joinData = bytes.clone();
        return this;
    }

    private PlayerAttributes add(final ValueKind kind, final String text, final double number)
    {
        attributes.computeIfAbsent(new AttributeName(kind, ""), (key) -> new LinkedHashMap<>()).put(text, number);
        return this;
    }

    private PlayerAttributes put(final ValueKind kind, final String name, final Map<String, Double> values)
    {
        attributes.put(new AttributeName(kind, name), values);
        return this;
    }

    /**
     * Returns the message {@code TicketAttributes}, header first.
     *
     * @throws IllegalArgumentException if there are more than 32 attributes, or they are too long.
     */
    public DirectBuffer encode()
    {
        return encode(new TicketAttributesEncoder());
    }

    /** Like {@link #encode()}, with an encoder of the caller. */
    public DirectBuffer encode(final TicketAttributesEncoder encoder)
    {
        if (attributes.size() > AttributesEncoder.countMaxValue())
        {
            throw new IllegalArgumentException("a player has at most 32 attributes, not " + attributes.size());
        }
        // Only packed lists need a match node of version 5, so the plain form comes first.
        final List<EncodedAttribute> plain = attributes.keySet().stream().map(this::plain).toList();
        final List<EncodedAttribute> encoded = bytesOf(plain) <= BYTES_MAX ? plain :
            plain.stream().map(this::packed).toList();
        requireFits(encoded);
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final AttributesEncoder group = encoder.wrapAndApplyHeader(buffer, 0,
            new MessageHeaderEncoder()).attributesCount(encoded.size());
        for (final EncodedAttribute attribute : encoded)
        {
            final ValuesEncoder entries = group.next().kind(attribute.kind).valuesCount(attribute.values.size());
            attribute.values.forEach(
                (value) -> entries.next().number(value.getValue()).putText(value.getKey(), 0, value.getKey().length));
            group.name(attribute.key.name);
        }
        encoder.putJoinData(joinData, 0, joinData.length);
        if (encoder.limit() > BYTES_MAX)
        {
            // Attributes may fill the whole message. They then have no join data, and not even its length fits.
            encoder.limit(encoder.limit() - TicketAttributesEncoder.joinDataHeaderLength());
            new MessageHeaderEncoder().wrap(buffer, 0).version(VERSION_WITHOUT_JOIN_DATA);
        }
        return new UnsafeBuffer(Arrays.copyOf(buffer.byteArray(), encoder.limit()));
    }

    private EncodedAttribute plain(final AttributeName key)
    {
        return new EncodedAttribute(key, key.kind, attributes.get(key).entrySet().stream()
            .map((value) -> Map.entry(utf8(value.getKey()), value.getValue())).toList());
    }

    /**
     * A packed list has a kind of its own, so that an older match node refuses the ticket and misreads no rule. A block
     * list keeps its kind, so that such a node still honours the user ids in the list.
     */
    private EncodedAttribute packed(final EncodedAttribute plain)
    {
        if (plain.kind != ValueKind.STRING_LIST && plain.kind != ValueKind.BLOCKED_PLAYERS)
        {
            return plain;
        }
        final EncodedAttribute packed = new EncodedAttribute(plain.key,
            plain.kind == ValueKind.STRING_LIST ? ValueKind.PACKED_STRING_LIST : plain.kind,
            PackedUuids.pack(attributes.get(plain.key).keySet()).stream().map((text) -> Map.entry(text, 0.0)).toList());
        return packed.bytes() < plain.bytes() ? packed : plain;
    }

    private void requireFits(final List<EncodedAttribute> encoded)
    {
        if (bytesOf(encoded) > BYTES_MAX)
        {
            final EncodedAttribute largest =
                Collections.max(encoded, Comparator.comparingLong(EncodedAttribute::bytes));
            final String name = largest.kind == ValueKind.BLOCKED_PLAYERS ? "the block list" :
                largest.kind == ValueKind.LATENCIES ? "the list of latencies" : largest.key.name;
            throw new IllegalArgumentException("the attributes of a player take at most " + BYTES_MAX + " bytes, not " +
                bytesOf(encoded) + "; " + name + " takes " + largest.bytes() + " for " +
                attributes.get(largest.key).size() + " values" +
                (joinData.length == 0 ? "" : ", and the join data takes " + joinData.length));
        }
    }

    private long bytesOf(final List<EncodedAttribute> encoded)
    {
        return MessageHeaderEncoder.ENCODED_LENGTH + TicketAttributesEncoder.BLOCK_LENGTH +
            AttributesEncoder.HEADER_SIZE + encoded.stream().mapToLong(EncodedAttribute::bytes).sum() +
            (joinData.length == 0 ? 0 : TicketAttributesEncoder.joinDataHeaderLength() + joinData.length);
    }

    private static byte[] utf8(final String text)
    {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
