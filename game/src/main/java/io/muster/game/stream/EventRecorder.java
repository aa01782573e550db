package io.muster.game.stream;

import io.muster.codecs.EventRecordedEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.game.GameEvent;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.ringbuffer.RingBuffer;

import java.util.function.Supplier;

/** One worker's end of the stream. An event that does not fit is dropped and counted, so no tick ever waits. */
public final class EventRecorder
{
    /** The recorder of a host without a stream. */
    public static final EventRecorder OFF = new EventRecorder(() -> null, () -> 0);

    private static final int TYPE_ID = 1;
    private static final int FIXED_BYTES = MessageHeaderEncoder.ENCODED_LENGTH + EventRecordedEncoder.BLOCK_LENGTH +
        EventRecordedEncoder.nameHeaderLength() + EventRecordedEncoder.fieldsHeaderLength();

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final EventRecordedEncoder encoder = new EventRecordedEncoder();
    private final Supplier<EventRing> rings;
    private final EpochClock clock;

    /** The ring of a recorder whose events wait for a standby, or null. */
    private final RingBuffer held;
    private final int typeId;

    /** @param rings returns the ring, or null while the stream is off. */
    EventRecorder(final Supplier<EventRing> rings, final EpochClock clock)
    {
        this(rings, clock, null, TYPE_ID);
    }

    private EventRecorder(
        final Supplier<EventRing> rings, final EpochClock clock, final RingBuffer held, final int typeId)
    {
        this.held = held;
        this.typeId = typeId;
        this.rings = rings;
        this.clock = clock;
    }

    /** Returns a recorder that writes to another ring. Its reader passes each message to {@link #forward}. */
    public EventRecorder holdingIn(final RingBuffer ring, final int heldTypeId)
    {
        return new EventRecorder(rings, clock, ring, heldTypeId);
    }

    /** Returns the time of this node, or 0 on a host without a clock. */
    public long nowMs()
    {
        return clock.time();
    }

    /** True if so many events wait that the game agent must not sleep until its next timer. */
    public boolean hasManyWaiting()
    {
        final EventRing ring = rings.get();
        return ring != null && ring.events.size() >= Math.min(EventSender.EAGER_BYTES, ring.events.capacity() / 4);
    }

    /** Copies an event that was held for the game agent. */
    public void forward(final DirectBuffer message, final int offset, final int length)
    {
        final EventRing ring = rings.get();
        if (ring != null && !ring.events.write(TYPE_ID, message, offset, length))
        {
            ring.overflowed.incrementAndGet();
        }
    }

    /** Copies an event for the game agent. */
    public void record(final long instanceId, final String gameType, final long tick, final GameEvent event)
    {
        final EventRing ring = rings.get();
        if (ring == null)
        {
            return;
        }

        if (event.isTooLong())
        {
            ring.tooLong.incrementAndGet();
            return;
        }

        final RingBuffer events = held == null ? ring.events : held;
        final int index = events.tryClaim(typeId, FIXED_BYTES + event.name().length() + event.fields().length());
        if (index < 0)
        {
            ring.overflowed.incrementAndGet();
            return;
        }

        encoder.wrapAndApplyHeader(events.buffer(), index, header)
            .instanceId(instanceId).tick(tick).timeMs(clock.time()).userId(event.userId()).accountId(event.accountId())
            .gameType(gameType).name(event.name()).fields(event.fields());
        events.commit(index);
    }
}
