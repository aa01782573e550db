package io.muster.session.chat;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ChatAdvancedEncoder;
import io.muster.codecs.ChatAppendedDecoder;
import io.muster.codecs.ChatEndedEncoder;
import io.muster.codecs.ChatLastDecoder;
import io.muster.codecs.ChatPostedEncoder;
import io.muster.codecs.CheckChatEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.WatchChatsEncoder;
import io.muster.codecs.world.ChatChannels;
import io.muster.session.feature.CycleClock;
import io.muster.session.feature.Feature;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.world.WorldNodes;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The readers of channels on this node. Copies each message to them without allocating; allocates when a player joins.
 * <p>
 * Any packet may be lost. A reader notices a gap by the numbers, and reads the missing messages itself. A gap at the
 * end of a channel has no later number, so this node compares its last number with each world node once a second. A
 * world node may also crash between storing and sending. So the node has the last number read from the store as well:
 * a second after each change of the slot table, and then at doubling intervals.
 */
public final class ChannelReaders implements Feature
{
    /** Channels that one connection may follow. A further one is refused with CHAT_CHANNELS_TOO_MANY. */
    static final int CHANNELS_MAX = 16;

    private static final long ROUND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long CHECK_PAUSE_NS_MAX = TimeUnit.SECONDS.toNanos(64);
    private static final int SWEPT_MAX = 512;

    private final Long2ObjectHashMap<FollowedChannel> byId = new Long2ObjectHashMap<>();
    private final Int2ObjectHashMap<List<FollowedChannel>> bySlot = new Int2ObjectHashMap<>();
    private final List<FollowedChannel> channels = new ArrayList<>();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ChatPostedEncoder posted = new ChatPostedEncoder();
    private final ChatAdvancedEncoder advanced = new ChatAdvancedEncoder();
    private final ChatEndedEncoder ended = new ChatEndedEncoder();
    private final WatchChatsEncoder watch = new WatchChatsEncoder();
    private final CheckChatEncoder check = new CheckChatEncoder();
    private final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
    private final ExpandableArrayBuffer notice = new ExpandableArrayBuffer();
    private final CycleClock clock;
    private final PlayerPublisher publisher;
    private final WorldNodes world;
    private final ChannelAccess access;

    private int cursor;
    private long roundNs;

    public ChannelReaders(
        final CycleClock clock, final PlayerPublisher publisher, final WorldNodes world, final ChannelAccess access)
    {
        this.clock = clock;
        this.publisher = publisher;
        this.world = world;
        this.access = access;
        roundNs = clock.nanoTime();
    }

    /** Adds a reader, unless it is one. @return false if the player follows too many channels. */
    boolean follow(final Player player, final long channelId)
    {
        final List<FollowedChannel> own = bySlot.computeIfAbsent(player.slot(), (slot) -> new ArrayList<>());
        final FollowedChannel known = byId.get(channelId);
        if (own.contains(known) || own.size() == CHANNELS_MAX)
        {
            return own.contains(known);
        }
        final FollowedChannel channel = known != null ? known : open(channelId);
        own.add(channel);
        channel.readers.add(player);
        return true;
    }

    private FollowedChannel open(final long channelId)
    {
        final FollowedChannel channel = new FollowedChannel(channelId);
        channel.index = channels.size();
        channels.add(channel);
        byId.put(channelId, channel);
        restartChecks(channel);
        sendWatch(channel.index, channels.size());
        return channel;
    }

    void unfollow(final Player player, final long channelId)
    {
        final List<FollowedChannel> own = bySlot.get(player.slot());
        final FollowedChannel channel = byId.get(channelId);
        if (own != null && own.remove(channel))
        {
            removeReader(channel, player);
        }
    }

    private void removeReader(final FollowedChannel channel, final Player player)
    {
        channel.readers.remove(player);
        if (channel.readers.isEmpty())
        {
            byId.remove(channel.id);
            final FollowedChannel moved = channels.remove(channels.size() - 1);
            if (moved != channel)
            {
                moved.index = channel.index;
                channels.set(moved.index, moved);
            }
        }
    }

    @Override
    public void onClosed(final Player player)
    {
        final List<FollowedChannel> own = bySlot.remove(player.slot());
        for (int i = 0; own != null && i < own.size(); i++)
        {
            removeReader(own.get(i), player);
        }
    }

    public void on(final ChatAppendedDecoder packet)
    {
        final FollowedChannel channel = byId.get(packet.channelId());
        if (channel == null)
        {
            return;
        }
        channel.last = Math.max(channel.last, packet.number());
        final long senderId = packet.accountId();
        final int noticeLength = encodeAdvanced(channel, packet.number(), BooleanType.TRUE);
        final int length = posted.wrapAndApplyHeader(message, 0, header)
            .channelId(channel.id).number(packet.number()).timeMs(packet.timeMs()).accountId(senderId)
            .userId(packet.userId()).subject(packet.subject()).kind(packet.kind())
            .putText(packet.buffer(), packet.limit() + ChatAppendedDecoder.textHeaderLength(), packet.textLength())
            .limit();
        for (int i = 0; i < channel.readers.size(); i++)
        {
            final Player reader = channel.readers.get(i);
            if (reader.awaitsBlocks && senderId != 0)
            {
                // The reader fetches the message from a world node instead, which knows the blocks.
                channel.isReaderBehind = true;
                continue;
            }
            final boolean isHidden = reader.hasBlocked(senderId);
            send(channel, reader, isHidden ? notice : message, isHidden ? noticeLength : length);
        }
    }

    public void on(final ChatLastDecoder packet)
    {
        final FollowedChannel channel = byId.get(packet.channelId());
        if (channel == null)
        {
            return;
        }
        if (packet.isChecked() == BooleanType.TRUE && channel.unansweredChecks > 0)
        {
            channel.unansweredChecks = 0;
            channel.checkPauseNs = Math.min(2 * channel.checkPauseNs, CHECK_PAUSE_NS_MAX);
            channel.checkNs = clock.nanoTime() + channel.checkPauseNs;
        }
        if (packet.last() > channel.last)
        {
            channel.last = packet.last();
            announceLast(channel);
        }
    }

    private void announceLast(final FollowedChannel channel)
    {
        channel.isReaderBehind = false;
        final int length = encodeAdvanced(channel, channel.last, BooleanType.FALSE);
        for (int i = 0; i < channel.readers.size(); i++)
        {
            send(channel, channel.readers.get(i), notice, length);
        }
    }

    private int encodeAdvanced(final FollowedChannel channel, final long number, final BooleanType isHidden)
    {
        return advanced.wrapAndApplyHeader(notice, 0, header).channelId(channel.id).number(number).isHidden(isHidden)
            .limit();
    }

    private void send(final FollowedChannel channel, final Player reader, final DirectBuffer frame, final int length)
    {
        if (!channel.isReadableBy(reader) || !publisher.trySend(reader, frame, length))
        {
            channel.isReaderBehind = true;
        }
    }

    /** Visits a part of the channels, and all of them once in a round. */
    @Override
    public void sweep(final long nowNs)
    {
        if (cursor >= channels.size() && nowNs - roundNs >= ROUND_NS)
        {
            cursor = 0;
            roundNs = nowNs;
        }
        final int end = Math.min(channels.size(), cursor + SWEPT_MAX);
        if (cursor < end && !world.isEmpty())
        {
            sendWatch(cursor, end);
            for (int i = cursor; i < end; i++)
            {
                visit(channels.get(i), nowNs);
            }
        }
        cursor = Math.max(cursor, end);
    }

    private void visit(final FollowedChannel channel, final long nowNs)
    {
        if (channel.isReaderBehind)
        {
            announceLast(channel);
        }
        if (channel.slotEpoch != world.slotEpoch())
        {
            restartChecks(channel);
        }
        if (nowNs - channel.checkNs >= 0)
        {
            check.wrapAndApplyHeader(message, 0, header).channelId(channel.id).nodeId(world.ownNodeId());
            world.send(ChatChannels.ownerOf(channel.id), channel.unansweredChecks++, message, check.limit());
        }
    }

    private void restartChecks(final FollowedChannel channel)
    {
        channel.slotEpoch = world.slotEpoch();
        channel.checkPauseNs = ROUND_NS;
        channel.checkNs = clock.nanoTime();
    }

    /** All world nodes get the watch, because a sender's next attempt goes to the next node. */
    private void sendWatch(final int from, final int to)
    {
        final WatchChatsEncoder.ChannelsEncoder watched =
            watch.wrapAndApplyHeader(message, 0, header).nodeId(world.ownNodeId()).channelsCount(to - from);
        for (int i = from; i < to; i++)
        {
            watched.next().channelId(channels.get(i).id).last(channels.get(i).last);
        }
        world.sendToAll(message, watch.limit());
    }

    /** Ends the channels of groups that the player has left. */
    @Override
    public void sweep(final Player player, final long nowNs)
    {
        final List<FollowedChannel> own = bySlot.get(player.slot());
        for (int i = own == null ? -1 : own.size() - 1; i >= 0; i--)
        {
            final FollowedChannel channel = own.get(i);
            if (!channel.isReadableBy(player) && access.isSettled(player))
            {
                unfollow(player, channel.id);
                publisher.send(player, notice, ended.wrapAndApplyHeader(notice, 0, header)
                    .channelId(channel.id).code(RefusalCode.CHAT_NOT_MEMBER).limit());
            }
        }
    }
}
