package io.muster.client.ticket;

import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.SubmitTicketEncoder;
import io.muster.codecs.TicketAttributesEncoder;
import io.muster.codecs.TicketAttributesEncoder.AttributesEncoder;
import io.muster.codecs.TicketRestoredDecoder;
import io.muster.codecs.ValueKind;
import io.muster.codecs.match.AttributeValues;
import io.muster.codecs.match.PlayerAttributes;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A ticket in the form in which it is sent.
 *
 * @param queues     as keywords.
 * @param party      in ascending order.
 * @param attributes the whole message {@code TicketAttributes}.
 */
record EncodedTicket(long id, List<Long> queues, List<Long> party, DirectBuffer attributes)
{
    /** Further regions are left out of a ticket. */
    private static final int REGIONS_MAX = 8;
    /** The offset of the first attribute. The number of attributes precedes it. */
    private static final int ENTRIES_AT = MessageHeaderEncoder.ENCODED_LENGTH + TicketAttributesEncoder.BLOCK_LENGTH +
        AttributesEncoder.HEADER_SIZE;

    /** @throws IllegalArgumentException if the attributes are too many or too long. */
    static EncodedTicket of(final TicketRequest request)
    {
        return new EncodedTicket(request.id(), request.queues().stream().map(Keyword::of).toList(),
            request.party().stream().sorted().toList(), request.attributes().encode(new TicketAttributesEncoder()));
    }

    static EncodedTicket of(final TicketRestoredDecoder message)
    {
        final List<Long> queues = new ArrayList<>();
        message.queues().forEach((entry) -> queues.add(entry.queue()));
        final List<Long> party = new ArrayList<>();
        message.party().forEach((member) -> party.add(member.userId()));
        final byte[] attributes = new byte[message.attributesLength()];
        message.getAttributes(attributes, 0, attributes.length);
        return new EncodedTicket(message.ticketId(), queues, party, new UnsafeBuffer(attributes));
    }

    /** Returns this ticket with as many of the first latencies as fit, unless it has latencies of its own. */
    EncodedTicket with(final Map<String, ? extends Number> latenciesMs)
    {
        final short count = attributes.getShort(ENTRIES_AT - Short.BYTES, ByteOrder.LITTLE_ENDIAN);
        final int regions = latenciesMs.isEmpty() || count == AttributesEncoder.countMaxValue() ||
            !latencies().isEmpty() ? 0 : Math.min(REGIONS_MAX, latenciesMs.size());
        for (int kept = regions; kept > 0; kept--)
        {
            final PlayerAttributes only = new PlayerAttributes();
            latenciesMs.entrySet().stream().limit(kept)
                .forEach((it) -> only.latency(it.getKey(), it.getValue().doubleValue()));
            final DirectBuffer entry = only.encode();
            final int length = entry.capacity() - ENTRIES_AT - TicketAttributesEncoder.joinDataHeaderLength();
            if (attributes.capacity() + length <= PlayerAttributes.BYTES_MAX)
            {
                final UnsafeBuffer all = new UnsafeBuffer(new byte[attributes.capacity() + length]);
                all.putBytes(0, entry, 0, ENTRIES_AT + length);
                all.putShort(ENTRIES_AT - Short.BYTES, (short)(count + 1), ByteOrder.LITTLE_ENDIAN);
                all.putBytes(ENTRIES_AT + length, attributes, ENTRIES_AT, attributes.capacity() - ENTRIES_AT);
                return new EncodedTicket(id, queues, party, all);
            }
        }
        return this;
    }

    Map<String, Double> latencies()
    {
        final Map<String, Double> latenciesMs = new LinkedHashMap<>();
        AttributeValues.decode(attributes).stream().filter((it) -> it.kind() == ValueKind.LATENCIES)
            .forEach((it) -> it.values().forEach((value) -> latenciesMs.put(value.getKey(), value.getValue())));
        return latenciesMs;
    }

    List<String> queueNames()
    {
        return queues.stream().filter((queue) -> Keyword.isKeyword(queue)).map((queue) -> Keyword.text(queue)).toList();
    }

    /** Writes the id and all parts after the fixed fields. Returns the length of the message. */
    int writeTo(final SubmitTicketEncoder submit)
    {
        final SubmitTicketEncoder.QueuesEncoder entries = submit.ticketId(id).queuesCount(queues.size());
        queues.forEach((queue) -> entries.next().queue(queue));
        final SubmitTicketEncoder.PartyEncoder members = submit.partyCount(party.size());
        party.forEach((userId) -> members.next().userId(userId));
        return submit.putAttributes(attributes, 0, attributes.capacity()).limit();
    }
}
