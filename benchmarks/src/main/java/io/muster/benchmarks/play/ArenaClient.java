package io.muster.benchmarks.play;

import java.io.IOException;
import java.util.List;

/** The connections of all players to one kind of server. */
interface ArenaClient extends AutoCloseable
{
    /** Starts to connect the players of one room. Each gets {@link ArenaPlayer#onSeated} when it can play. */
    void openRoom(int room, List<ArenaPlayer> players) throws IOException;

    /** Reads the sockets that are ready, and writes waiting inputs. Does not block. */
    void poll(long nowNs) throws IOException;

    @Override
    void close();
}
