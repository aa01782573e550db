package io.muster.session.guild;

import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildChangedDecoder;
import io.muster.codecs.GuildMembershipEncoder;
import io.muster.codecs.GuildStatesChangedDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.UserGuildChangedDecoder;
import io.muster.session.feature.Feature;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.Players;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.BitSet;

/**
 * The connected members of each guild. The master sends a change once to this node, which copies it to them. A member
 * whose ring has no room misses the copy, and gets GuildMembership later, after which its client reads the roster.
 */
public final class ConnectedMembers implements Feature
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final GuildMembershipEncoder membership = new GuildMembershipEncoder();
    private final UnsafeBuffer buffer =
        new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + GuildMembershipEncoder.BLOCK_LENGTH]);
    private final UnsafeBuffer event = new UnsafeBuffer(0, 0);
    private final Long2ObjectHashMap<Player> firstByGuild = new Long2ObjectHashMap<>();
    private final BitSet behind = new BitSet();
    private final Players players;
    private final PlayerPublisher publisher;
    private final Player[] next;
    private final byte[] ranks;

    public ConnectedMembers(final Players players, final PlayerPublisher publisher)
    {
        this.players = players;
        this.publisher = publisher;
        next = new Player[players.slots()];
        ranks = new byte[players.slots()];
    }

    public void on(final UserGuildChangedDecoder change)
    {
        final Player player = players.byUser(change.userId());
        if (player == null)
        {
            return;
        }
        remove(player);
        if (change.guildId() != 0)
        {
            next[player.slot()] = firstByGuild.put(change.guildId(), player);
            player.relations().guildId = change.guildId();
            player.relations().guildPermissions = change.permissions();
            ranks[player.slot()] = (byte)change.rank();
        }
        publisher.send(player, buffer, encodeMembership(player));
    }

    /** Copies a change to the members. The end of a guild and a new definition of a rank change memberships too. */
    public void on(final GuildChangedDecoder change, final int offset, final int length)
    {
        copy(change.guildId(), change.buffer(), offset, length);
        Player player = firstByGuild.get(change.guildId());
        while (player != null)
        {
            final Player following = next[player.slot()];
            if (change.action() == GuildAction.DISBAND)
            {
                remove(player);
                publisher.send(player, buffer, encodeMembership(player));
            }
            else if (change.action() == GuildAction.DEFINE_RANK && ranks[player.slot()] == change.rank())
            {
                player.relations().guildPermissions = change.permissions();
                publisher.send(player, buffer, encodeMembership(player));
            }
            player = following;
        }
    }

    public void on(final GuildStatesChangedDecoder change, final int offset, final int length)
    {
        copy(change.guildId(), change.buffer(), offset, length);
    }

    private void copy(final long guildId, final DirectBuffer source, final int offset, final int length)
    {
        event.wrap(source, offset, length);
        for (Player player = firstByGuild.get(guildId); player != null; player = next[player.slot()])
        {
            if (!publisher.trySend(player, event, length))
            {
                behind.set(player.slot());
            }
        }
    }

    @Override
    public void sweep(final Player player, final long nowNs)
    {
        if (behind.get(player.slot()) && publisher.trySend(player, buffer, encodeMembership(player)))
        {
            behind.clear(player.slot());
        }
    }

    @Override
    public void onClosed(final Player player)
    {
        remove(player);
    }

    private void remove(final Player player)
    {
        behind.clear(player.slot());
        if (player.guildId() == 0)
        {
            return;
        }
        final Player following = next[player.slot()];
        Player previous = firstByGuild.get(player.guildId());
        if (previous != player)
        {
            while (next[previous.slot()] != player)
            {
                previous = next[previous.slot()];
            }
            next[previous.slot()] = following;
        }
        else if (following == null)
        {
            firstByGuild.remove(player.guildId());
        }
        else
        {
            firstByGuild.put(player.guildId(), following);
        }
        player.relations().guildId = 0;
        player.relations().guildPermissions = 0;
        ranks[player.slot()] = 0;
    }

    private int encodeMembership(final Player player)
    {
        return membership.wrapAndApplyHeader(buffer, 0, header)
            .guildId(player.guildId()).permissions(player.guildPermissions()).rank(ranks[player.slot()]).limit();
    }
}
