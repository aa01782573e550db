package io.muster.game.stream;

import io.muster.codecs.AppendEventsEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.EventsAppendedDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.SlotsChangedDecoder;
import io.muster.codecs.StreamSwitchedDecoder;
import io.muster.codecs.world.SlotTable;
import io.muster.node.Await;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.MessageHandler;

import java.util.concurrent.TimeUnit;

/**
 * Numbers the events of all workers, and sends them to a world node: one batch at a time, which is repeated until the
 * store has it. Dropped events get numbers too, so the stream can name the gap. The ring is created when the master
 * first switches the stream on.
 */
public final class EventSender
{
    /** A batch takes no further event beyond this length. */
    private static final int BATCH_BYTES_MAX = 60 << 10;

    /** Events of this length are sent without waiting for the interval. */
    static final int EAGER_BYTES = BATCH_BYTES_MAX / 2;

    /** Time between batches that are not full. It bounds the transactions that events cost the store. */
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long STOP_WAIT_MS = 2_000;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final AppendEventsEncoder batch = new AppendEventsEncoder();
    private final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
    private final ControlledMessageHandler toBatch = (type, event, index, length) -> add(event, index, length);
    private final SlotTable slots = new SlotTable();
    private final int nodeId;
    private final int ringBytes;
    private final EpochClock clock;
    private final long startMs;

    private EventRing ring;
    private AppendEventsEncoder.EventsEncoder entries;
    private int entryCount;
    private long nextSequence = 1;
    private long sentNs;
    private int attempt;

    /** The ring while the stream is on, or else null. */
    private volatile EventRing openRing;
    private volatile boolean isAwaitingReply;
    private volatile long lostCount;

    /** @param ringBytes a power of two. */
    public EventSender(final int nodeId, final int ringBytes, final EpochClock clock)
    {
        this.nodeId = nodeId;
        this.ringBytes = ringBytes;
        this.clock = clock;
        startMs = clock.time();
    }

    /** Returns the recorder for one worker. */
    public EventRecorder newRecorder()
    {
        return new EventRecorder(() -> openRing, clock);
    }

    public void on(final StreamSwitchedDecoder event)
    {
        final boolean isOn = event.isOn() == BooleanType.TRUE;
        ring = ring == null && isOn ? new EventRing(ringBytes) : ring;
        openRing = isOn ? ring : null;
    }

    public void on(final SlotsChangedDecoder event)
    {
        slots.on(event);
    }

    public void on(final EventsAppendedDecoder reply)
    {
        if (reply.startMs() == startMs && reply.nextSequence() == nextSequence)
        {
            isAwaitingReply = false;
        }
    }

    /**
     * Sends or repeats a batch if it is due.
     *
     * @param packets receives the batch, with the id of the world node as its type.
     */
    public int poll(final long nowNs, final MessageHandler packets)
    {
        if (ring == null || slots.isEmpty() || !isDue(nowNs))
        {
            return 0;
        }

        if (isAwaitingReply)
        {
            attempt++;
        }
        else
        {
            isAwaitingReply = true;
            fillBatch();
        }

        sentNs = nowNs;
        packets.onMessage(slots.nodeOf(nodeId, attempt), buffer, 0, batch.limit());
        return 1;
    }

    private boolean isDue(final long nowNs)
    {
        if (isAwaitingReply)
        {
            return nowNs - sentNs >= SlotTable.REPEAT_NS;
        }

        return !ring.isEmpty() &&
            (nextSequence == 1 || nowNs - sentNs >= INTERVAL_NS || ring.events.size() >= EAGER_BYTES);
    }

    private void fillBatch()
    {
        final long overflowed = ring.overflowed.getAndSet(0);
        final long tooLong = ring.tooLong.getAndSet(0);
        entries = batch.wrapAndApplyHeader(buffer, 0, header)
            .startMs(startMs).firstSequence(nextSequence).timeMs(clock.time()).overflowed(overflowed).tooLong(tooLong)
            .nodeId(nodeId).eventsCount(AppendEventsEncoder.EventsEncoder.countMaxValue());
        entryCount = 0;
        ring.events.controlledRead(toBatch);
        entries.resetCountToIndex();

        // The notice of a gap takes a number of its own.
        nextSequence += entryCount + overflowed + Long.signum(overflowed) + tooLong + Long.signum(tooLong);
        lostCount += overflowed + tooLong;
    }

    private ControlledMessageHandler.Action add(final DirectBuffer event, final int index, final int length)
    {
        entries.next().putMessage(event, index, length);
        entryCount++;
        return batch.limit() < BATCH_BYTES_MAX ?
            ControlledMessageHandler.Action.CONTINUE : ControlledMessageHandler.Action.BREAK;
    }

    /** True if the store has all events, or if the stream is off. Thread-safe. */
    public boolean isSettled()
    {
        // The agent changes the two in the other order, so an event is always in one of them.
        final EventRing present = openRing;
        return present == null || present.isEmpty() && !isAwaitingReply;
    }

    /** Waits a bounded time until the store has all events. The game agent must still run. Thread-safe. */
    public void awaitSettled()
    {
        Await.within(STOP_WAIT_MS, this::isSettled);
    }

    /** Returns the number of events that were dropped. Thread-safe. */
    public long lostCount()
    {
        final EventRing present = openRing;
        return lostCount + (present == null ? 0 : present.overflowed.get() + present.tooLong.get());
    }
}
