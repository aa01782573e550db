package io.muster.codecs.match;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.TicketAttributesDecoder;
import io.muster.codecs.ValueKind;
import org.agrona.DirectBuffer;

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
     * left out.
     */
    public static List<AttributeValues> decode(final DirectBuffer message)
    {
        final List<AttributeValues> attributes = new ArrayList<>();
        for (final TicketAttributesDecoder.AttributesDecoder it :
            new TicketAttributesDecoder().wrapAndApplyHeader(message, 0, new MessageHeaderDecoder()).attributes())
        {
            final short kind = it.kindRaw();
            final List<Map.Entry<String, Double>> values = new ArrayList<>();
            it.values().forEach((value) -> values.add(Map.entry(value.text(), value.number())));
            final String name = it.name();
            Arrays.stream(ValueKind.values()).filter((known) -> known.value() == kind).findFirst()
                .ifPresent((known) -> attributes.add(new AttributeValues(known, name, values)));
        }
        return attributes;
    }
}
