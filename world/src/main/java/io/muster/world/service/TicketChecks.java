package io.muster.world.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.CheckTicketDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TicketCheckedEncoder;
import io.muster.codecs.Trigger;
import io.muster.codecs.ValueKind;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.match.AttributeValues;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.codecs.match.TicketContents;
import io.muster.world.link.Outbox;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** Converts between the attributes of a ticket and the JSON of the record {@code Ticket}, which its check gets. */
final class TicketChecks
{
    private static final Flow ATTRIBUTES = Flow.of("player>match");

    private TicketChecks()
    {
    }

    static void on(final CheckTicketDecoder packet, final Hooks hooks, final Outbox outbox)
    {
        final int nodeId = packet.nodeId();
        final long connectionId = packet.connectionId();
        final long checkId = packet.checkId();
        final long accountId = packet.accountId();
        final ObjectNode ticket = Task.JSON.createObjectNode();
        packet.queues().forEach((it) ->
            ticket.withArrayProperty("queues").add(Keyword.isKeyword(it.queue()) ? Keyword.text(it.queue()) : ""));
        final UnsafeBuffer given = new UnsafeBuffer(new byte[packet.attributesLength()]);
        packet.getAttributes(given, 0, given.capacity());
        if (FRAMES.check(ATTRIBUTES, given, 0, given.capacity()) != RefusalCode.NONE)
        {
            return;
        }
        AttributeValues.decode(given).forEach((it) -> add(ticket, it));

        hooks.check(Trigger.TICKET, accountId, ticket).thenAccept((reply) ->
        {
            final DirectBuffer checked = reply.code() == RefusalCode.NONE ? attributesOf(reply.text(), given) : null;
            final RefusalCode code =
                checked == null && reply.code() == RefusalCode.NONE ? RefusalCode.TICKET_INVALID : reply.code();
            if (code != RefusalCode.RATE_LIMITED)
            {
                outbox.send(nodeId, (buffer, header) -> new TicketCheckedEncoder().wrapAndApplyHeader(buffer, 0, header)
                    .connectionId(connectionId).checkId(checkId).code(code)
                    .putAttributes(checked == null ? given : checked, 0, checked == null ? 0 : checked.capacity())
                    .detail(checked != null ? "" : code == reply.code() ?
                        reply.text() : "the checked ticket is too long")
                    .limit());
            }
        });
    }

    private static void add(final ObjectNode ticket, final AttributeValues attribute)
    {
        final String name = attribute.name();
        for (final Map.Entry<String, Double> it : attribute.values())
        {
            final double number = Double.isFinite(it.getValue()) ? it.getValue() : 0;
            switch (attribute.kind())
            {
                case NUMBER -> ticket.withObjectProperty("numbers").put(name, number);
                case STRING -> ticket.withObjectProperty("strings").put(name, it.getKey());
                case STRING_LIST -> ticket.withObjectProperty("lists").withArrayProperty(name).add(it.getKey());
                case STRING_NUMBER_MAP -> ticket.withObjectProperty("maps").withObjectProperty(name)
                    .put(it.getKey(), number);
                default ->
                {
                    return;
                }
            }
        }
        if (attribute.values().isEmpty() && attribute.kind() == ValueKind.STRING_LIST)
        {
            ticket.withObjectProperty("lists").putArray(name);
        }
    }

    /** Returns null if the attributes do not fit into a ticket. */
    private static DirectBuffer attributesOf(final String json, final DirectBuffer given)
    {
        final JsonNode ticket = Task.read(json.getBytes(StandardCharsets.UTF_8), JsonNode.class);
        final PlayerAttributes all = new PlayerAttributes();
        ticket.path("numbers").forEachEntry((name, it) -> all.number(name, it.asDouble()));
        ticket.path("strings").forEachEntry((name, it) -> all.string(name, it.asText()));
        ticket.path("lists")
            .forEachEntry((name, it) -> all.strings(name, it.valueStream().map(JsonNode::asText).toList()));
        ticket.path("maps").forEachEntry((name, it) -> all.numbers(name,
            it.propertyStream().collect(Collectors.toMap(Map.Entry::getKey, (entry) -> entry.getValue().asDouble()))));
        for (final AttributeValues it : AttributeValues.decode(given))
        {
            if (it.kind() == ValueKind.LATENCIES)
            {
                it.values().forEach((value) -> all.latency(value.getKey(), value.getValue()));
            }
            else if (it.kind() == ValueKind.BLOCKED_PLAYERS)
            {
                it.values().forEach((value) -> all.block(value.getKey()));
            }
        }
        final TicketContents contents = new TicketContents();
        contents.read(given);
        final byte[] joinData = new byte[contents.joinData().capacity()];
        contents.joinData().getBytes(0, joinData);
        try
        {
            return all.joinData(joinData).encode();
        }
        catch (final IllegalArgumentException tooLong)
        {
            return null;
        }
    }
}
