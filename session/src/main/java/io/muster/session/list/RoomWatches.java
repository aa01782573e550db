package io.muster.session.list;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.RoomsFoundDecoder;
import io.muster.codecs.UnwatchRoomsDecoder;
import io.muster.codecs.WatchRoomsDecoder;
import io.muster.session.backend.Backend;
import io.muster.session.feature.Feature;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.Players;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.stream.Stream;

/**
 * The watches of the node's players. Allocates only for a connection slot or a list that is used for the first time,
 * and for a list that grows beyond its earlier size.
 * <p>
 * A list does not know its watches. Each watch remembers the version that its player has, and the sweep of the player
 * sends what is missing: the last change, or else the whole list. This spreads the updates of many players over the
 * steps of the sweep, and needs no queue for a player that misses a change.
 */
public final class RoomWatches implements Feature
{
    /** Limit of the watches of one connection; more are refused. */
    public static final int PLAYER_WATCHES_MAX = 4;

    private final PlayerPublisher publisher;
    private final ChangePublisher changes;
    private final ListPoller poller;
    private final AtomicCounter watchCount;
    /** Null for a slot whose connections have never watched a list. */
    private final Watch[][] bySlot;

    /** @param watchCount shows the number of watches. */
    public RoomWatches(
        final ListSettings settings,
        final NanoClock clock,
        final Players players,
        final PlayerPublisher publisher,
        final Backend backend,
        final int nodeId,
        final AtomicCounter watchCount)
    {
        this.publisher = publisher;
        this.watchCount = watchCount;
        changes = new ChangePublisher(publisher);
        poller = new ListPoller(settings, clock, backend, nodeId);
        bySlot = new Watch[players.slots()][];
    }

    /** Begins or replaces a watch. A refusal also ends the earlier watch with that id. */
    public void on(final Player player, final WatchRoomsDecoder message)
    {
        final long queryId = message.queryId();
        if (!player.state().isLoggedIn())
        {
            publisher.queryRefused(player, RefusalCode.NOT_LOGGED_IN, queryId);
            return;
        }

        end(find(player, queryId));
        final Watch watch = freeWatch(player);
        final WatchedList list = watch == null ? null : poller.listFor(message, player.network);
        if (list == null)
        {
            publisher.queryRefused(player, RefusalCode.WATCHES_TOO_MANY, queryId);
            return;
        }

        watch.queryId = queryId;
        watch.list = list;
        watch.version = 0;
        list.watches++;
        watchCount.increment();
    }

    public void on(final Player player, final UnwatchRoomsDecoder message)
    {
        end(find(player, message.queryId()));
    }

    /** Handles a page of a watched list. Returns false if it is the result of a player's own query. */
    public boolean on(final RoomsFoundDecoder page)
    {
        return poller.on(page);
    }

    /** Handles the refusal or the timeout of a query. Ignores the queries of players. */
    public void onQueryFailed(final long queryId, final RefusalCode code)
    {
        poller.onFailure(queryId, code);
    }

    @Override
    public void onClosed(final Player player)
    {
        final Watch[] watches = bySlot[player.slot()];
        for (int i = 0; watches != null && i < watches.length; i++)
        {
            end(watches[i]);
        }
    }

    @Override
    public void sweep(final long nowNs)
    {
        poller.poll(nowNs);
    }

    @Override
    public void sweep(final Player player, final long nowNs)
    {
        final Watch[] watches = bySlot[player.slot()];
        for (int i = 0; watches != null && i < watches.length; i++)
        {
            if (watches[i].list != null)
            {
                update(player, watches[i]);
            }
        }
    }

    private void update(final Player player, final Watch watch)
    {
        final WatchedList list = watch.list;
        if (list.refusal != RefusalCode.NONE)
        {
            publisher.queryRefused(player, list.refusal, watch.queryId);
            end(watch);
        }
        else if (watch.version != list.version())
        {
            final boolean isReset = watch.version == 0 || watch.version != list.version() - 1;
            watch.version = changes.send(player, watch.queryId, list, isReset) ? list.version() : 0;
        }
    }

    private Watch freeWatch(final Player player)
    {
        if (bySlot[player.slot()] == null)
        {
            bySlot[player.slot()] = Stream.generate(Watch::new).limit(PLAYER_WATCHES_MAX).toArray(Watch[]::new);
        }

        return find(player, 0);
    }

    /** Returns the watch of a player with an id, or null. */
    private Watch find(final Player player, final long queryId)
    {
        final Watch[] watches = bySlot[player.slot()];
        for (int i = 0; watches != null && i < watches.length; i++)
        {
            if (watches[i].queryId == queryId)
            {
                return watches[i];
            }
        }

        return null;
    }

    private void end(final Watch watch)
    {
        if (watch != null && watch.list != null)
        {
            watch.list.watches--;
            watch.list = null;
            watch.queryId = 0;
            watchCount.decrement();
        }
    }

    /** The subscription of one connection to a list. A free watch has the id 0 and no list. */
    private static final class Watch
    {
        long queryId;
        WatchedList list;
        /** The version of the list that the player has, or 0. */
        long version;
    }
}
