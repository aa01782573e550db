package io.muster.session.list;

import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RoomsChangedEncoder;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import org.agrona.concurrent.UnsafeBuffer;

/** Sends the updates of watched lists, each as one or more {@code RoomsChanged}. */
final class ChangePublisher
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final RoomsChangedEncoder changed = new RoomsChangedEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[PlayerPublisher.RESULT_BYTES_MAX]);
    private final PlayerPublisher publisher;

    ChangePublisher(final PlayerPublisher publisher)
    {
        this.publisher = publisher;
    }

    /**
     * Sends the last change of a list, or the whole list. Returns false if the node is overloaded; the player may have
     * received a part of the update then, so the next one must be a reset.
     */
    boolean send(final Player player, final long queryId, final WatchedList list, final boolean isReset)
    {
        final ListedRooms rooms = list.rooms();
        RoomsChangedEncoder.RoomsEncoder group = begin(queryId, list, isReset, isReset ? 0 : list.removed());
        for (int i = 0; i < rooms.count(); i++)
        {
            if (!isReset && !list.isChanged(i))
            {
                continue;
            }
            if (changed.limit() + RoomsChangedEncoder.RoomsEncoder.roomHeaderLength() + rooms.length(i) >
                buffer.capacity())
            {
                if (!end(player, group, BooleanType.TRUE))
                {
                    return false;
                }
                group = begin(queryId, list, false, 0);
            }
            group.next().putRoom(rooms.buffer(), rooms.offset(i), rooms.length(i));
        }

        return end(player, group, BooleanType.FALSE);
    }

    private RoomsChangedEncoder.RoomsEncoder begin(
        final long queryId, final WatchedList list, final boolean isReset, final int removed)
    {
        final RoomsChangedEncoder.RemovedEncoder group = changed.wrapAndApplyHeader(buffer, 0, header)
            .queryId(queryId)
            .isReset(isReset ? BooleanType.TRUE : BooleanType.FALSE)
            .removedCount(removed);
        for (int i = 0; i < removed; i++)
        {
            group.next().instanceId(list.removedId(i));
        }

        return changed.roomsCount(list.rooms().count());
    }

    private boolean end(final Player player, final RoomsChangedEncoder.RoomsEncoder group, final BooleanType hasMore)
    {
        group.resetCountToIndex();
        return publisher.trySend(player, buffer, changed.hasMore(hasMore).limit());
    }
}
