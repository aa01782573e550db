package io.muster.client.room;

import io.muster.client.facet.FacetChannel;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RoomsChangedDecoder;
import io.muster.codecs.player.RefusalClass;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The copy of a watched list. Subscribes on each connection, and repeats that until the first update arrives. */
final class WatchedList implements RoomWatch
{
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(2);

    final long id;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(0);
    private final Map<Long, ListedRoom> byId = new TreeMap<>();
    private final FacetChannel channel;
    private final RoomQuery query;
    private final RoomListener listener;
    private final Consumer<WatchedList> onClose;
    /** Null before the first update. */
    private List<ListedRoom> rooms;
    private boolean isSubscribed;
    private long dueNs;

    WatchedList(
        final long id,
        final FacetChannel channel,
        final RoomQuery query,
        final RoomListener listener,
        final Consumer<WatchedList> onClose)
    {
        this.id = id;
        this.channel = channel;
        this.query = query;
        this.listener = listener;
        this.onClose = onClose;
        resubscribe();
    }

    @Override
    public List<ListedRoom> rooms()
    {
        return rooms == null ? List.of() : rooms;
    }

    @Override
    public void close()
    {
        onClose.accept(this);
    }

    void resubscribe()
    {
        isSubscribed = false;
        dueNs = channel.nowNs();
    }

    void poll(final long nowNs)
    {
        if (isSubscribed || nowNs - dueNs < 0)
        {
            return;
        }
        dueNs = nowNs + RETRY_NS;
        channel.send(buffer, query.encodeWatch(buffer, id));
    }

    void on(final RoomsChangedDecoder message)
    {
        isSubscribed = true;
        if (message.isResetRaw() != 0)
        {
            byId.clear();
        }
        message.removed().forEach((room) -> byId.remove(room.instanceId()));
        final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
        for (final RoomsChangedDecoder.RoomsDecoder room : message.rooms())
        {
            room.wrapRoom(bytes);
            ListedRoom.decode(bytes).ifPresent((it) -> byId.put(it.instanceId(), it));
        }
        final List<ListedRoom> updated = List.copyOf(byId.values());
        if (message.hasMoreRaw() == 0 && !updated.equals(rooms))
        {
            rooms = updated;
            channel.callback(() -> listener.onRooms(updated));
        }
    }

    void onRefused(final RefusalCode code, final String sentence)
    {
        if (RefusalClass.TEMPORARY.has(code))
        {
            isSubscribed = false;
            dueNs = channel.nowNs() + RETRY_NS;
        }
        else
        {
            close();
            channel.callback(() -> listener.onRefused(code, sentence));
        }
    }
}
