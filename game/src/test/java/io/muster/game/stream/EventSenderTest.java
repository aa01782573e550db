package io.muster.game.stream;

import com.sun.management.ThreadMXBean;
import io.muster.codecs.AppendEventsDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.EventsAppendedDecoder;
import io.muster.codecs.EventsAppendedEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.SlotsChangedDecoder;
import io.muster.codecs.SlotsChangedEncoder;
import io.muster.codecs.StreamSwitchedDecoder;
import io.muster.codecs.StreamSwitchedEncoder;
import io.muster.codecs.world.SlotTable;
import io.muster.game.GameEvent;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class EventSenderTest
{
    private final EventSender sender = new EventSender(21, 64 << 10, () -> 5);
    private final EventRecorder recorder = sender.newRecorder();
    private final GameEvent event = new GameEvent("hit");
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);

    private long received;
    private long lost;
    private long nextSequence = 1;

    @BeforeEach
    void switchOn()
    {
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        new StreamSwitchedEncoder().wrapAndApplyHeader(buffer, 0, header).isOn(BooleanType.TRUE);
        sender.on(new StreamSwitchedDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder()));
        new SlotsChangedEncoder().wrapAndApplyHeader(buffer, 0, header).nodesCount(1).next().nodeId(41);
        sender.on(new SlotsChangedDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder()));
    }

    @Test
    void shouldSendOrCountEachEventWithoutAllocating()
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        recorder.record(1, "arena", 0, event.with("text", "x".repeat(GameEvent.FIELDS_LENGTH_MAX)));
        record(2_000);
        final long before = threads.getCurrentThreadAllocatedBytes();
        record(8_000);
        assertTrue(threads.getCurrentThreadAllocatedBytes() - before < 8_000, "less than a byte for each event");

        for (int second = 1; second < 10; second++)
        {
            sender.poll(second * SlotTable.REPEAT_NS, (nodeId, batch, offset, length) -> confirm(batch));
        }

        assertTrue(sender.isSettled() && received > 500 && lost > 500);
        assertEquals(List.of(10_001L, lost), List.of(received + lost, sender.lostCount()));
    }

    @Test
    void shouldWriteFieldsAsJsonInAscii()
    {
        assertEquals("{\"a\":-1.050,\"b\":true,\"c\":\"\\u0022\\u000a\",\"d\":null}",
            event.with("a", -1.05).with("b", true).with("c", "\"\n").with("d", Double.NaN).fields().toString());
    }

    private void record(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            recorder.record(1, "arena", i, event.clear().with("damage", i).with("weapon", "axe"));
        }
    }

    private void confirm(final DirectBuffer message)
    {
        final AppendEventsDecoder batch =
            new AppendEventsDecoder().wrapAndApplyHeader(message, 0, new MessageHeaderDecoder());
        final int count = batch.events().count();
        assertEquals(nextSequence, batch.firstSequence());
        received += count;
        lost += batch.overflowed() + batch.tooLong();
        nextSequence += count + batch.overflowed() + Long.signum(batch.overflowed()) + 2 * batch.tooLong();
        new EventsAppendedEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .startMs(5).nextSequence(nextSequence);
        sender.on(new EventsAppendedDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder()));
    }
}
