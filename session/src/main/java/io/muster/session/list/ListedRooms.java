package io.muster.session.list;

import io.muster.session.frame.FrameCheck;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.util.Arrays;

/** The rooms of one reading of a list, in the order of their ids. Each is a whole {@code ListedRoom}. */
final class ListedRooms
{
    private final long[] ids = new long[FrameCheck.FIND_INSTANCES_MAX];
    private final int[] offsets = new int[FrameCheck.FIND_INSTANCES_MAX + 1];
    private final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
    private int count;

    void clear()
    {
        count = 0;
    }

    /** Appends a room, whose id must be higher than all earlier ones. */
    void add(final long instanceId, final DirectBuffer room)
    {
        bytes.putBytes(offsets[count], room, 0, room.capacity());
        ids[count] = instanceId;
        offsets[count + 1] = offsets[count] + room.capacity();
        count++;
    }

    int count()
    {
        return count;
    }

    long id(final int index)
    {
        return ids[index];
    }

    /** Returns the id of the last room, or 0. */
    long lastId()
    {
        return count == 0 ? 0 : ids[count - 1];
    }

    /** Returns the index of a room, or a negative number. */
    int indexOf(final long instanceId)
    {
        return Arrays.binarySearch(ids, 0, count, instanceId);
    }

    /** True if another reading has the room at an index, with the same content. */
    boolean isUnchangedIn(final ListedRooms other, final int index)
    {
        final int at = other.indexOf(ids[index]);
        return at >= 0 && Arrays.equals(bytes.byteArray(), offsets[index], offsets[index + 1],
            other.bytes.byteArray(), other.offsets[at], other.offsets[at + 1]);
    }

    DirectBuffer buffer()
    {
        return bytes;
    }

    int offset(final int index)
    {
        return offsets[index];
    }

    int length(final int index)
    {
        return offsets[index + 1] - offsets[index];
    }
}
