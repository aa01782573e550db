package io.muster.session.moderation;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.codecs.UserMuteChangedDecoder;
import io.muster.session.feature.CycleClock;
import io.muster.session.feature.Feature;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.Players;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

/** The connected players that may not write to a channel, or to any. Allocates only when a mute begins. */
public final class MutedPlayers implements Feature
{
    /** The channel of a mute that holds in all channels and in private messages. */
    public static final long EVERYWHERE = 0;

    private final Int2ObjectHashMap<List<Mute>> bySlot = new Int2ObjectHashMap<>();
    private final CycleClock clock;
    private final Players players;
    private final PlayerPublisher publisher;

    private record Mute(long channelId, long untilMs, DirectBuffer reason)
    {
    }

    public MutedPlayers(final CycleClock clock, final Players players, final PlayerPublisher publisher)
    {
        this.clock = clock;
        this.players = players;
        this.publisher = publisher;
    }

    /**
     * Refuses the call of a player that is muted in a channel, with the reason and the end of the longest such mute.
     *
     * @return false if the player may write; then nothing was sent.
     */
    public boolean refuse(final Player player, final long callId, final long channelId)
    {
        final Mute longest = longest(player, channelId);
        if (longest != null)
        {
            publisher.callRefused(player, RefusalCode.MUTED, callId,
                longest.untilMs == Long.MAX_VALUE ? 0 : longest.untilMs, longest.reason);
        }

        return longest != null;
    }

    /** Returns the epoch time until which a player is muted in a channel: 0 if it is not, or up to Long.MAX_VALUE. */
    public long untilMs(final Player player, final long channelId)
    {
        final Mute longest = longest(player, channelId);

        return longest == null ? 0 : longest.untilMs;
    }

    private Mute longest(final Player player, final long channelId)
    {
        final List<Mute> mutes = bySlot.get(player.slot());
        Mute longest = null;
        for (int i = 0; mutes != null && i < mutes.size(); i++)
        {
            final Mute mute = mutes.get(i);
            if ((mute.channelId == EVERYWHERE || mute.channelId == channelId) &&
                mute.untilMs > (longest == null ? clock.time() : longest.untilMs))
            {
                longest = mute;
            }
        }

        return longest;
    }

    /** Does the same for a mute in any channel. */
    public boolean refuseAny(final Player player, final long callId)
    {
        return bySlot.getOrDefault(player.slot(), List.of()).stream()
            .anyMatch((mute) -> refuse(player, callId, mute.channelId));
    }

    public void on(final UserMuteChangedDecoder event)
    {
        final Player player = players.byUser(event.userId());
        if (player == null)
        {
            return;
        }

        final List<Mute> mutes = bySlot.computeIfAbsent(player.slot(), (slot) -> new ArrayList<>());
        mutes.removeIf((mute) -> mute.channelId == event.channelId() || mute.untilMs <= clock.time());
        if (event.untilMs() != 0)
        {
            final byte[] reason = new byte[event.reasonLength()];
            event.getReason(reason, 0, reason.length);
            mutes.add(new Mute(event.channelId(), event.untilMs(), new UnsafeBuffer(reason)));
        }
    }

    /** The master sends the user's mutes next. One may have been lifted while the link was down. */
    @Override
    public void onUserEntered(final Player player, final UserEnteredDecoder event)
    {
        bySlot.remove(player.slot());
    }

    @Override
    public void onClosed(final Player player)
    {
        bySlot.remove(player.slot());
    }
}
