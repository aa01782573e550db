package io.muster.session.list;

import io.muster.codecs.BooleanType;
import io.muster.codecs.FindRoomsEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.ListedRoomDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RoomsFoundDecoder;
import io.muster.codecs.WatchRoomsDecoder;
import io.muster.session.backend.Backend;
import io.muster.session.backend.QueryPublisher;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

/** Owns the watched lists, one for each distinct filter, and reads each from the replicas at an interval. */
final class ListPoller
{
    /** Limit of lists that are read at once, so that polls leave room for the queries of players. */
    private static final int POLLS_MAX = 16;
    /** Above all ids of the queries of players. */
    private static final long FIRST_QUERY_ID = 1L << 62;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MessageHeaderDecoder roomHeader = new MessageHeaderDecoder();
    private final FindRoomsEncoder findRooms = new FindRoomsEncoder();
    private final ListedRoomDecoder room = new ListedRoomDecoder();
    private final UnsafeBuffer query = new UnsafeBuffer(new byte[QueryPublisher.QUERY_BYTES_MAX]);
    private final UnsafeBuffer region = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer roomBytes = new UnsafeBuffer(0, 0);
    private final Long2ObjectHashMap<WatchedList> byQuery = new Long2ObjectHashMap<>(4 * POLLS_MAX, 0.55f);
    private final List<WatchedList> lists = new ArrayList<>();
    private final ListSettings settings;
    private final NanoClock clock;
    private final Backend backend;
    private final int nodeId;
    private long nextQueryId = FIRST_QUERY_ID;
    private int cursor;

    ListPoller(final ListSettings settings, final NanoClock clock, final Backend backend, final int nodeId)
    {
        this.settings = settings;
        this.clock = clock;
        this.backend = backend;
        this.nodeId = nodeId;
    }

    /** Returns the list with the filter of a watch. Returns null if it would be a new list beyond the limits. */
    WatchedList listFor(final WatchRoomsDecoder watch, final long network)
    {
        final int length = encodeFilter(watch);
        WatchedList free = null;
        int ofNetwork = 0;
        for (int i = 0; i < lists.size(); i++)
        {
            final WatchedList list = lists.get(i);
            if (list.isFree())
            {
                free = list;
            }
            else if (list.refusal == RefusalCode.NONE && list.hasFilter(query.byteArray(), length))
            {
                return list;
            }
            else if (list.network == network)
            {
                ofNetwork++;
            }
        }
        if (ofNetwork >= settings.listsMax / 2 || free == null && lists.size() == settings.listsMax)
        {
            return null;
        }

        if (free == null)
        {
            free = new WatchedList();
            lists.add(free);
        }
        free.begin(query.byteArray(), length, watch.roomsMax(), network, clock.nanoTime());
        return free;
    }

    /** Begins to read the lists that are due. Continues where the last call stopped, so that no list starves. */
    void poll(final long nowNs)
    {
        for (int i = 0; i < lists.size() && byQuery.size() < POLLS_MAX; i++)
        {
            cursor = (cursor + 1) % lists.size();
            final WatchedList list = lists.get(cursor);
            if (list.watches > 0 && list.queryId == 0 && list.refusal == RefusalCode.NONE && nowNs - list.pollNs >= 0)
            {
                list.reading().clear();
                requestPage(list);
            }
        }
    }

    /** Handles a page of a list. Returns false if it is the result of another query. */
    boolean on(final RoomsFoundDecoder page)
    {
        final WatchedList list = endQuery(page.queryId());
        if (list == null)
        {
            return false;
        }

        list.position = Math.max(list.position, page.position());
        final ListedRooms reading = list.reading();
        final RoomsFoundDecoder.RoomsDecoder rooms = page.rooms();
        while (rooms.hasNext() && reading.count() < list.roomsMax)
        {
            rooms.next().wrapRoom(roomBytes);
            reading.add(room.wrapAndApplyHeader(roomBytes, 0, roomHeader).instanceId(), roomBytes);
        }

        if (page.hasMore() == BooleanType.TRUE && reading.count() < list.roomsMax && list.watches > 0)
        {
            requestPage(list);
        }
        else
        {
            list.completeReading();
        }
        return true;
    }

    /**
     * Handles a query without a result. Only a list that was never read, or whose types are outdated, is refused. Any
     * other list keeps its rooms while the replicas are away, and is empty while no game node declares the names in its
     * conditions.
     */
    void onFailure(final long queryId, final RefusalCode code)
    {
        final WatchedList list = endQuery(queryId);
        if (list == null)
        {
            return;
        }

        if (list.version() == 0 || code == RefusalCode.CLIENT_OUTDATED)
        {
            list.refusal = code;
        }
        else if (code == RefusalCode.GAME_TYPE_UNKNOWN || code == RefusalCode.FIELD_UNKNOWN)
        {
            list.reading().clear();
            list.completeReading();
        }
    }

    private WatchedList endQuery(final long queryId)
    {
        final WatchedList list = byQuery.remove(queryId);
        if (list != null)
        {
            list.queryId = 0;
            list.pollNs = clock.nanoTime() + settings.intervalNs;
        }

        return list;
    }

    /** If too many queries are pending, a later poll begins the reading again. */
    private void requestPage(final WatchedList list)
    {
        final long queryId = nextQueryId++;
        query.putBytes(0, list.filter, 0, list.filterLength);
        findRooms.wrap(query, MessageHeaderEncoder.ENCODED_LENGTH)
            .queryId(queryId)
            .position(Math.max(backend.position(), list.position))
            .nodeId(nodeId)
            .afterInstanceId(list.reading().lastId())
            .roomsMax((short)(list.roomsMax - list.reading().count()));
        if (backend.sendQuery(query, 0, list.filterLength, queryId, clock.nanoTime()))
        {
            list.queryId = queryId;
            byQuery.put(queryId, list);
        }
    }

    /** Writes the filter of a watch into the query's buffer, and returns its length. */
    private int encodeFilter(final WatchRoomsDecoder watch)
    {
        findRooms.wrapAndApplyHeader(query, 0, header)
            .queryId(0).position(0).userId(0).nodeId(0).afterInstanceId(0)
            .roomsMax(watch.roomsMax()).types(Math.max(0, watch.types()))
            .includesFull(watch.includesFull() == BooleanType.TRUE ? BooleanType.TRUE : BooleanType.FALSE);
        query.putBytes(findRooms.offset() + FindRoomsEncoder.gameTypeEncodingOffset(),
            watch.buffer(), watch.offset() + WatchRoomsDecoder.gameTypeEncodingOffset(), GameTypes.LENGTH);

        final WatchRoomsDecoder.ConditionsDecoder source = watch.conditions();
        final FindRoomsEncoder.ConditionsEncoder target = findRooms.conditionsCount(source.count());
        while (source.hasNext())
        {
            source.next();
            target.next().field(source.field()).low(source.low()).high(source.high()).test(source.test());
        }

        watch.wrapRegion(region);
        return findRooms.putRegion(region, 0, region.capacity()).limit();
    }
}
