package io.muster.session.chat;

import io.muster.codecs.ChatKind;
import io.muster.codecs.world.ChatChannels;
import io.muster.session.player.Player;

import java.util.ArrayList;
import java.util.List;

/** A channel with readers on this node. */
final class FollowedChannel
{
    final List<Player> readers = new ArrayList<>();
    final long id;
    final ChatKind kind;

    /** The place among the channels of the node. */
    int index;
    /** The highest number that this node knows. */
    long last;
    /** True if a reader may not know {@link #last}. */
    boolean isReaderBehind;

    /** The slot table with which the store was last checked. */
    long slotEpoch;
    long checkNs;
    long checkPauseNs;
    int unansweredChecks;

    FollowedChannel(final long id)
    {
        this.id = id;
        kind = ChatChannels.kindOf(id);
    }

    boolean isReadableBy(final Player player)
    {
        return ChannelAccess.mayRead(player, kind, ChatChannels.keyOf(id));
    }
}
