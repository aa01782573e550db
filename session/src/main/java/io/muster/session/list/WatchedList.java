package io.muster.session.list;

import io.muster.codecs.RefusalCode;
import io.muster.session.backend.QueryPublisher;
import io.muster.session.frame.FrameCheck;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;

/**
 * The rooms that match one filter, and their last change. All watches with that filter share the list. The object is
 * reused for another filter when nobody watches it.
 */
final class WatchedList
{
    /** The filter, as the FindRooms for the first page without the fields that name its sender. */
    final UnsafeBuffer filter = new UnsafeBuffer(new byte[QueryPublisher.QUERY_BYTES_MAX]);
    int filterLength;
    int roomsMax;
    /** The network of the player that has begun the list. */
    long network;
    int watches;
    /** The pending query, or 0. */
    long queryId;
    /** The log position of the last result; later results must not be older. */
    long position;
    long pollNs;
    /** NONE, or the reason for which the list could not be read the first time. */
    RefusalCode refusal = RefusalCode.NONE;

    private final long[] removedIds = new long[FrameCheck.FIND_INSTANCES_MAX];
    private final boolean[] isChanged = new boolean[FrameCheck.FIND_INSTANCES_MAX];
    private ListedRooms rooms = new ListedRooms();
    private ListedRooms reading = new ListedRooms();
    private int removed;
    private long version;

    void begin(final byte[] newFilter, final int length, final int newRoomsMax, final long newNetwork, final long nowNs)
    {
        filter.putBytes(0, newFilter, 0, length);
        filterLength = length;
        roomsMax = newRoomsMax;
        network = newNetwork;
        position = 0;
        pollNs = nowNs;
        refusal = RefusalCode.NONE;
        version = 0;
        rooms.clear();
    }

    boolean isFree()
    {
        return watches == 0 && queryId == 0;
    }

    boolean hasFilter(final byte[] other, final int length)
    {
        return Arrays.equals(filter.byteArray(), 0, filterLength, other, 0, length);
    }

    /** Returns the rooms whose pages are arriving. Players see them only after {@link #completeReading}. */
    ListedRooms reading()
    {
        return reading;
    }

    /** Makes the reading the next version, unless it equals the present one. */
    void completeReading()
    {
        if (version != 0 && isReadingUnchanged())
        {
            return;
        }

        removed = 0;
        for (int i = 0; i < rooms.count(); i++)
        {
            if (reading.indexOf(rooms.id(i)) < 0)
            {
                removedIds[removed++] = rooms.id(i);
            }
        }
        for (int i = 0; i < reading.count(); i++)
        {
            isChanged[i] = !reading.isUnchangedIn(rooms, i);
        }

        final ListedRooms previous = rooms;
        rooms = reading;
        reading = previous;
        version++;
    }

    private boolean isReadingUnchanged()
    {
        boolean isUnchanged = reading.count() == rooms.count();
        for (int i = 0; isUnchanged && i < reading.count(); i++)
        {
            isUnchanged = reading.isUnchangedIn(rooms, i);
        }

        return isUnchanged;
    }

    /** Returns the number of the present version, from 1; 0 until the list was read. */
    long version()
    {
        return version;
    }

    ListedRooms rooms()
    {
        return rooms;
    }

    /** True if the previous version had no such room, or another content for it. */
    boolean isChanged(final int index)
    {
        return isChanged[index];
    }

    /** Returns the number of rooms that only the previous version had. */
    int removed()
    {
        return removed;
    }

    long removedId(final int index)
    {
        return removedIds[index];
    }
}
