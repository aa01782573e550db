package io.muster.codecs.match;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.TicketAttributesDecoder;
import io.muster.codecs.ValueKind;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * One attribute of a ticket, as {@link PlayerAttributes} has encoded it.
 *
 * @param values each text with its number. A NUMBER has an empty text; the numbers of strings are 0.
 */
public record AttributeValues(ValueKind kind, String name, List<Map.Entry<String, Double>> values)
{
    /**
     * Reads a {@code TicketAttributes} that a match node has checked, header first. An attribute of an unknown kind is
     * left out, and a packed list becomes a STRING_LIST.
     */
    public static List<AttributeValues> decode(final DirectBuffer message)
    {
        final List<AttributeValues> attributes = new ArrayList<>();
        for (final TicketAttributesDecoder.AttributesDecoder it :
            new TicketAttributesDecoder().wrapAndApplyHeader(message, 0, new MessageHeaderDecoder()).attributes())
        {
            final boolean isPacked = it.kind() == ValueKind.PACKED_STRING_LIST;
            final boolean mayBePacked = PackedUuids.mayOccurIn(it.kind());
            final short kind = isPacked ? ValueKind.STRING_LIST.value() : it.kindRaw();
            final List<Map.Entry<String, Double>> values = new ArrayList<>();
            it.values().forEach((value) -> add(value, mayBePacked, values));
            final String name = it.name();
            Arrays.stream(ValueKind.values()).filter((known) -> known.value() == kind).findFirst()
                .ifPresent((known) -> attributes.add(new AttributeValues(known, name, values)));
        }
        return attributes;
    }

    private static void add(final TicketAttributesDecoder.AttributesDecoder.ValuesDecoder value,
        final boolean mayBePacked, final List<Map.Entry<String, Double>> values)
    {
        final UnsafeBuffer text = new UnsafeBuffer(0, 0);
        value.wrapText(text);
        final int uuids = mayBePacked ? PackedUuids.count(text) : 0;
        for (int i = 0; i < Math.max(1, uuids); i++)
        {
            final DirectBuffer one = uuids == 0 ? text : new PackedUuids().unpack(text, i);
            values.add(Map.entry(one.getStringWithoutLengthUtf8(0, one.capacity()), value.number()));
        }
    }
}
