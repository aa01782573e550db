package io.muster.client.room;

import io.muster.client.facet.FacetChannel;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RoomsFoundDecoder;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Reads a list of rooms page by page, until it has the length that its query asks for. */
final class RoomSearch
{
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(0);
    private final List<ListedRoom> rooms = new ArrayList<>();
    private final FacetChannel channel;
    private RoomQuery query;
    /** Null while there is no search. */
    private RoomListener listener;
    /** 0 while the next page waits for its turn. */
    private long queryId;
    private long dueNs;

    RoomSearch(final FacetChannel channel)
    {
        this.channel = channel;
    }

    boolean start(final RoomQuery newQuery, final RoomListener newListener)
    {
        if (listener != null)
        {
            return false;
        }
        query = newQuery;
        rooms.clear();
        queryId = channel.query(buffer, query.encodeFind(buffer));
        listener = queryId == 0 ? null : newListener;
        return listener != null;
    }

    void on(final RoomsFoundDecoder message)
    {
        if (!isAnswered(message.queryId()))
        {
            return;
        }
        final int earlierCount = rooms.size();
        final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
        for (final RoomsFoundDecoder.RoomsDecoder room : message.rooms())
        {
            room.wrapRoom(bytes);
            ListedRoom.decode(bytes).ifPresent(rooms::add);
        }
        if (message.hasMoreRaw() != 0 && rooms.size() > earlierCount && rooms.size() < query.roomsMax)
        {
            dueNs = channel.nowNs();
            poll(dueNs);
        }
        else
        {
            final List<ListedRoom> found = List.copyOf(rooms);
            end((it) -> it.onRooms(found));
        }
    }

    /** Returns true if the refusal belongs to this search. The pages of a long list may exceed the rate of queries. */
    boolean onRefused(final long refusedId, final RefusalCode code, final String sentence)
    {
        if (!isAnswered(refusedId))
        {
            return false;
        }
        dueNs = channel.nowNs() + RETRY_NS;
        if (code != RefusalCode.RATE_LIMITED || rooms.isEmpty())
        {
            end((it) -> it.onRefused(code, sentence));
        }
        return true;
    }

    void poll(final long nowNs)
    {
        if (listener != null && queryId == 0 && nowNs - dueNs >= 0)
        {
            final RoomQuery page =
                query.after(rooms.get(rooms.size() - 1).instanceId()).limit(query.roomsMax - rooms.size());
            queryId = channel.query(buffer, page.encodeFind(buffer));
        }
    }

    void cancel()
    {
        listener = null;
    }

    private boolean isAnswered(final long answeredId)
    {
        final boolean isOwn = listener != null && answeredId == queryId && channel.acceptResult(answeredId);
        queryId = isOwn ? 0 : queryId;
        return isOwn;
    }

    private void end(final Consumer<RoomListener> result)
    {
        final RoomListener ended = listener;
        listener = null;
        channel.callback(() -> result.accept(ended));
    }
}
