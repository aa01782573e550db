package io.muster.session.friend;

import io.muster.codecs.PresenceState;
import io.muster.session.player.Player;

import java.util.ArrayList;
import java.util.List;

/** An account whose presence players of this node receive, with the presence that was read last. */
final class WatchedAccount
{
    final long id;
    final List<Player> watchers = new ArrayList<>(2);

    /** Null until the first result. */
    PresenceState state;
    long instanceId;
    long gameHead;
    long gameTail;
    /** True while the account waits for a query. */
    boolean isQueued;

    WatchedAccount(final long id)
    {
        this.id = id;
    }

    /** Returns the state that a player may see, or null. Only the account itself learns that it is invisible. */
    PresenceState stateFor(final Player watcher)
    {
        return watcher.accountId == id ? state : stateForOthers();
    }

    PresenceState stateForOthers()
    {
        return state == PresenceState.INVISIBLE ? PresenceState.OFFLINE : state;
    }
}
