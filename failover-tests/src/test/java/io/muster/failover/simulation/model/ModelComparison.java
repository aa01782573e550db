package io.muster.failover.simulation.model;

import io.muster.codecs.BooleanType;
import io.muster.codecs.FindUserEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeDownDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.SeatClosedDecoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.codecs.UserFoundDecoder;
import io.muster.codecs.UserMessageDecoder;
import io.muster.codecs.UserRefusedDecoder;
import io.muster.codecs.VacateSeatDecoder;
import io.muster.failover.simulation.event.EventFields;
import io.muster.failover.simulation.event.EventFieldsReader;
import io.muster.failover.simulation.scan.EngineScan;
import io.muster.master.engine.Engine;
import io.muster.master.engine.outbox.OutboxReader;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Compares the engine's events, and its state as queries return it, with those of the model. */
final class ModelComparison
{
    private final EventFieldsReader fields = new EventFieldsReader();
    private final UnsafeBuffer query = new UnsafeBuffer(new byte[128]);
    private final UnsafeBuffer result = new UnsafeBuffer(new byte[Engine.RESULT_BYTES_MAX]);
    private final Engine engine;
    private final EngineScan scan;
    private final MasterModel model;
    private final Set<String> receivedKinds;

    /** @param receivedKinds receives the kinds of all events. */
    ModelComparison(final Engine engine, final MasterModel model, final Set<String> receivedKinds)
    {
        this.engine = engine;
        this.model = model;
        this.receivedKinds = receivedKinds;
        scan = new EngineScan(engine);
    }

    /** Reads the new events of a node, which its next batch acknowledges. */
    void receive(final ScriptedNode node)
    {
        final ModelNode expected = model.node(node.id);
        final int slot = engine.nodes().slotOf(node.id);
        final int readSeq = (int)Math.max(node.receivedSeq, expected.firstSeq() - 1);
        final List<EventFields> received = new ArrayList<>();
        final OutboxReader reader = new OutboxReader(engine.nodes().outbox(slot));
        for (reader.seek(node.receivedSeq + 1); reader.hasEvent(); reader.advance())
        {
            received.add(fields.read(reader.buffer(), reader.offset()));
            node.receivedSeq = reader.eventSeq();
        }

        assertEquals(expected.isUp(), engine.nodes().isUp(slot));
        assertEquals(expected.sentEvents().subList(readSeq, expected.sentEvents().size()).stream()
            .map(ModelNode.OutboxEvent::event).toList(), received);
        assertEquals(expected.sentEvents().size(), engine.nodes().outbox(slot).lastSeq());
        assertEquals(expected.bytes(), engine.nodes().outbox(slot).bytes());
        received.forEach((event) -> receivedKinds.add(kindOf(event)));
    }

    /** Returns the name of an event or of the message in it, with its code or reason. */
    private static String kindOf(final EventFields event)
    {
        final int template =
            event.template() == UserMessageDecoder.TEMPLATE_ID ? (int)event.field(3) : event.template();
        return FRAMES.nameOf(template) + switch (template)
        {
            case NodeDownDecoder.TEMPLATE_ID -> " " + codeOf(event.field(0));
            case UserRefusedDecoder.TEMPLATE_ID -> " " + codeOf(event.field(1));
            case RefusedDecoder.TEMPLATE_ID -> " " + codeOf(event.field(4));
            case SeatClosedDecoder.TEMPLATE_ID -> " " + SeatReason.get((short)event.field(5));
            case VacateSeatDecoder.TEMPLATE_ID -> " " + SeatReason.get((short)event.field(2));
            case UserEnteredDecoder.TEMPLATE_ID -> " " + BooleanType.get((short)event.field(10));
            default -> "";
        };
    }

    private static RefusalCode codeOf(final long value)
    {
        return RefusalCode.get((short)value);
    }

    void compareState()
    {
        assertEquals(model.users().size(), engine.users());
        assertEquals(model.users().stream().filter((user) -> !user.isAttached()).count(), engine.usersDetached());
        assertEquals(model.instances().size(), engine.instances());
        assertEquals(model.mailboxRecords(), engine.mailboxRecords());
        for (final EngineScan.InstanceRow row : scan.instances())
        {
            assertEquals(model.instance(row.id()).seatsTaken(), row.seatsTaken());
            assertEquals(model.instance(row.id()).seatsMax(), row.seatsMax());
        }
        compareOpen("arena");
        compareOpen("chess2");
        model.users().forEach(this::compare);
    }

    private void compareOpen(final String game)
    {
        final byte[] name = GameTypes.bytesOf(game);
        final long type = GameTypes.head(new UnsafeBuffer(name), 0);

        assertEquals(
            model.instances().stream().filter((it) -> it.isOpen() && it.type == type && it.freeSeat() >= 0)
            .map(ModelInstance::id).toList(),
            scan.open(name));
    }

    private void compare(final ModelUser user)
    {
        final int length =
            new FindUserEncoder().wrapAndApplyHeader(query, 0, new MessageHeaderEncoder()).userId(user.id).limit();
        engine.query(query, 0, length, 0, result);
        final UserFoundDecoder found = new UserFoundDecoder().wrapAndApplyHeader(result, 0, new MessageHeaderDecoder());

        assertEquals(user.requestSeq, found.requestSeq());
        assertEquals(user.eventSeq, found.eventSeq());
        assertEquals(user.isSeated() ? user.instance.id : 0, found.instanceId());
    }
}
