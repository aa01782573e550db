package io.muster.client;

import io.muster.client.room.ListedRoom;
import io.muster.client.room.RoomListener;
import io.muster.codecs.RefusalCode;

import java.util.ArrayList;
import java.util.List;

/** Records the lists and refusals of a search or a watch. */
final class RecordingRooms implements RoomListener
{
    final List<List<Long>> lists = new ArrayList<>();
    final List<RefusalCode> refusals = new ArrayList<>();

    @Override
    public void onRooms(final List<ListedRoom> rooms)
    {
        lists.add(rooms.stream().map(ListedRoom::instanceId).toList());
    }

    @Override
    public void onRefused(final RefusalCode code, final String sentence)
    {
        refusals.add(code);
    }
}
