package io.muster.game.journal;

import io.muster.codecs.GameTicketDecoder;
import io.muster.codecs.GameTicketEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ValueKind;
import io.muster.codecs.match.AttributeValues;
import io.muster.game.TicketAttributes;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Converts between ticket attributes and messages. The journal has its own message for them: a text that was not valid
 * UTF-8 grows when it is encoded again, and might exceed the limit of a ticket.
 */
public final class TicketConverter
{
    private static final byte[] NO_BYTES = {};

    private TicketConverter()
    {
    }

    /** Reads the TicketAttributes of an offer, which may be empty. */
    static TicketAttributes fromOffer(final DirectBuffer message)
    {
        TicketAttributes ticket = TicketAttributes.NONE;
        if (message.capacity() > 0)
        {
            for (final AttributeValues attribute : AttributeValues.decode(message))
            {
                ticket = with(ticket, attribute);
            }
        }
        return ticket;
    }

    /** Reads a GameTicket, which may be empty. */
    public static TicketAttributes fromJournal(final DirectBuffer message)
    {
        TicketAttributes ticket = TicketAttributes.NONE;
        if (message.capacity() > 0)
        {
            for (final GameTicketDecoder.AttributesDecoder it :
                new GameTicketDecoder().wrapAndApplyHeader(message, 0, new MessageHeaderDecoder()).attributes())
            {
                final List<Map.Entry<String, Double>> values = new ArrayList<>();
                it.values().forEach((value) -> values.add(Map.entry(value.text(), value.number())));
                ticket = with(ticket, new AttributeValues(it.kind(), it.name(), values));
            }
        }
        return ticket;
    }

    /** Latencies and blocked players are for matchmaking only, so a game does not get them. */
    private static TicketAttributes with(final TicketAttributes ticket, final AttributeValues attribute)
    {
        final String name = attribute.name();
        final List<Map.Entry<String, Double>> values = attribute.values();
        return switch (attribute.kind())
        {
            case NUMBER -> values.isEmpty() ? ticket : ticket.with(name, values.get(0).getValue());
            case STRING -> values.isEmpty() ? ticket : ticket.with(name, values.get(0).getKey());
            case STRING_LIST -> ticket.with(name, values.stream().map(Map.Entry::getKey).toList());
            case STRING_NUMBER_MAP -> ticket.with(name, values.stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (first, last) -> last)));
            default -> ticket;
        };
    }

    /** Returns a GameTicket, or no bytes if there are no attributes. */
    public static byte[] toJournal(final TicketAttributes ticket)
    {
        if (ticket.values().isEmpty())
        {
            return NO_BYTES;
        }
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final GameTicketEncoder message =
            new GameTicketEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        final GameTicketEncoder.AttributesEncoder attributes = message.attributesCount(ticket.values().size());
        for (final String name : ticket.values().keySet())
        {
            final AttributeValues attribute = attributeOf(ticket, name);
            final GameTicketEncoder.AttributesEncoder.ValuesEncoder values =
                attributes.next().kind(attribute.kind()).valuesCount(attribute.values().size());
            attribute.values().forEach((value) -> values.next().number(value.getValue()).text(value.getKey()));
            attributes.name(name);
        }
        return Arrays.copyOf(buffer.byteArray(), message.limit());
    }

    private static AttributeValues attributeOf(final TicketAttributes ticket, final String name)
    {
        final Object value = ticket.values().get(name);
        if (value instanceof final Double number)
        {
            return new AttributeValues(ValueKind.NUMBER, name, List.of(Map.entry("", number)));
        }
        if (value instanceof final String string)
        {
            return new AttributeValues(ValueKind.STRING, name, List.of(Map.entry(string, 0.0)));
        }
        return value instanceof List ?
            new AttributeValues(
                ValueKind.STRING_LIST, name, ticket.strings(name).stream().map((it) -> Map.entry(it, 0.0)).toList()) :
            new AttributeValues(ValueKind.STRING_NUMBER_MAP, name, List.copyOf(ticket.numbers(name).entrySet()));
    }
}
