package io.muster.client.ticket;

import io.muster.codecs.Keyword;
import io.muster.codecs.SubmitTicketEncoder;
import io.muster.codecs.TicketAttributesEncoder;
import io.muster.codecs.TicketRestoredDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

/**
 * A ticket in the form in which it is sent.
 *
 * @param queues     as keywords.
 * @param party      in ascending order.
 * @param attributes the whole message {@code TicketAttributes}.
 */
record EncodedTicket(long id, List<Long> queues, List<Long> party, DirectBuffer attributes)
{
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
