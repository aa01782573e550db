package io.muster.client.room;

import java.util.List;

/** A list of rooms that the session node keeps up to date. */
public interface RoomWatch extends AutoCloseable
{
    /** Returns the list of the last update; empty before the first. */
    List<ListedRoom> rooms();

    /** Ends the watch. Its listener gets no further call. */
    @Override
    void close();
}
