package io.muster.client.room;

import io.muster.codecs.RefusalCode;

import java.util.List;

/** Receives a list of rooms, in {@code Client.poll}. */
public interface RoomListener
{
    /** The rooms that match the query, oldest first. A list as long as the query's limit may have a continuation. */
    void onRooms(List<ListedRoom> rooms);

    /** The search or the watch has ended without a list, for example with {@code FIELD_UNKNOWN}. */
    void onRefused(RefusalCode code, String sentence);
}
