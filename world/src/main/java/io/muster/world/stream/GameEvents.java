package io.muster.world.stream;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.muster.codecs.AppendEventsDecoder;
import io.muster.codecs.EventRecordedDecoder;
import io.muster.codecs.EventsAppendedEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.world.link.Outbox;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * Takes the batches of game nodes, and replies when the store has a batch. While the queue of a sink is full, a batch
 * gets no reply. So only a game node ever drops its events, and knows their number.
 */
public final class GameEvents
{
    private static final Flow EVENTS = Flow.of("game>world");

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    /** A repeat is dropped while a batch of its node waits for the store, which bounds the events in memory. */
    private final Set<Integer> waitingNodes = ConcurrentHashMap.newKeySet();
    private final EventPublisher events;
    private final Outbox outbox;

    private String source;
    private long sequence;

    public GameEvents(final EventPublisher events, final Outbox outbox)
    {
        this.events = events;
        this.outbox = outbox;
    }

    public void on(final AppendEventsDecoder batch)
    {
        final int nodeId = batch.nodeId();
        if (events.isFull() || !waitingNodes.add(nodeId))
        {
            return;
        }

        final long startMs = batch.startMs();
        source = "/muster/game/" + nodeId + "/" + startMs;
        sequence = batch.firstSequence();
        final DirectBuffer message = new UnsafeBuffer(0, 0);
        for (final AppendEventsDecoder.EventsDecoder entry : batch.events())
        {
            entry.wrapMessage(message);
            add(message, batch.timeMs());
        }

        announce("buffer-full", batch.overflowed(), batch.timeMs());
        announce("too-long", batch.tooLong(), batch.timeMs());

        final long nextSequence = sequence;
        events.stored().thenRun(() ->
        {
            waitingNodes.remove(nodeId);
            outbox.send(nodeId, (buffer, encoder) -> new EventsAppendedEncoder().wrapAndApplyHeader(buffer, 0, encoder)
                .startMs(startMs).nextSequence(nextSequence).limit());
        });
    }

    /** The notice of a malformed event takes the number of that event. */
    private void add(final DirectBuffer message, final long batchMs)
    {
        final CloudEvent event = eventOf(message);
        events.add(event != null ? event : new CloudEvent(source, sequence, batchMs, EventType.EVENTS_LOST,
            EventType.LOSS_KEY, EventType.EVENTS_LOST.data("malformed", 1L, null, null)));
        sequence++;
    }

    /** Returns null for a malformed message. */
    private CloudEvent eventOf(final DirectBuffer message)
    {
        if (FRAMES.check(EVENTS, message, 0, message.capacity()) != RefusalCode.NONE ||
            FrameSchema.templateId(message, 0) != EventRecordedDecoder.TEMPLATE_ID)
        {
            return null;
        }

        final EventRecordedDecoder event = new EventRecordedDecoder().wrapAndApplyHeader(message, 0, header);
        try
        {
            return new CloudEvent(source, sequence, event.timeMs(), EventType.GAME_RECORDED,
                "instance/" + event.instanceId(), EventType.GAME_RECORDED.data(event.name(), event.gameType(),
                    event.instanceId(), event.tick(), EventType.unlessZero(event.userId()),
                    EventType.unlessZero(event.accountId()), CloudEvent.JSON.readTree(event.fields())));
        }
        catch (final JsonProcessingException ex)
        {
            return null;
        }
    }

    private void announce(final String reason, final long count, final long timeMs)
    {
        if (count > 0)
        {
            sequence += count;
            events.add(CloudEvent.ofGap(source, sequence++, timeMs, reason, count));
        }
    }
}
