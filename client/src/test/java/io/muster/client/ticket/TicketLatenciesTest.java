package io.muster.client.ticket;

import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.SubmitTicketDecoder;
import io.muster.codecs.TicketRestoredDecoder;
import io.muster.codecs.TicketRestoredEncoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.match.AttributeValues;
import io.muster.codecs.match.PlayerAttributes;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class TicketLatenciesTest implements TicketSession.TicketChannel, TicketListener
{
    private final List<Integer> sent = new ArrayList<>();

    @Test
    void shouldKeepPackedUuidsBehindTheLatencies()
    {
        final List<String> uuids = IntStream.range(0, 40).mapToObj((i) -> new UUID(-1, i).toString()).toList();

        final EncodedTicket ticket = encoded(new PlayerAttributes().strings("met", uuids)).with(Map.of("eu", 20));

        assertEquals(Map.of("eu", 20.0), ticket.latencies());
        assertEquals(uuids,
            AttributeValues.decode(ticket.attributes()).get(1).values().stream().map(Map.Entry::getKey).toList());
    }

    @Test
    void shouldAddNothingToThirtyTwoAttributes()
    {
        final PlayerAttributes attributes = new PlayerAttributes();
        IntStream.range(0, 32).forEach((i) -> attributes.number("a" + i, i));

        assertEquals(encoded(attributes), encoded(attributes).with(Map.of("eu", 20)));
    }

    @Test
    void shouldContinueARestoredTicketThatHasEarlierMeasurements()
    {
        final TicketSession tickets = new TicketSession(this, () -> Map.of("eu", 25));
        final DirectBuffer earlier = encoded(new PlayerAttributes()).with(Map.of("eu", 20)).attributes();
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final TicketRestoredEncoder restored =
            new TicketRestoredEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).ticketId(9);
        restored.queuesCount(1).next().queue(Keyword.of("duel"));
        restored.partyCount(0);
        restored.putAttributes(earlier, 0, earlier.capacity());
        tickets.on(new TicketRestoredDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder()));

        tickets.submit(new TicketRequest(9, "duel", new PlayerAttributes()), this);

        assertEquals(List.of(SubmitTicketDecoder.TEMPLATE_ID, SubmitTicketDecoder.TEMPLATE_ID), sent);
    }

    private static EncodedTicket encoded(final PlayerAttributes attributes)
    {
        return EncodedTicket.of(new TicketRequest(9, "duel", attributes));
    }

    @Override
    public long eventSeq()
    {
        return 0;
    }

    @Override
    public long nowNs()
    {
        return 0;
    }

    @Override
    public void send(final DirectBuffer message, final int length)
    {
        sent.add(FrameSchema.templateId(message, 0));
    }
}
