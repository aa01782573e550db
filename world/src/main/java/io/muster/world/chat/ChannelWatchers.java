package io.muster.world.chat;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ChatAppendedEncoder;
import io.muster.codecs.ChatLastEncoder;
import io.muster.world.link.Outbox;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The session nodes that have readers of each channel. Any thread may call the methods. */
final class ChannelWatchers
{
    /**
     * Pairs of a channel and a session node. A further watch is ignored until there is room. Meanwhile the checks of
     * its session node find the new messages.
     */
    static final int WATCHES_MAX = 100_000;

    /** The lease at the limit. A session node renews its watches each second, so only abandoned watches end. */
    private static final long SHORT_LEASE_NS = TimeUnit.SECONDS.toNanos(5);

    /** Longer than the longest pause between a session node's checks, which find what an expired watch has missed. */
    private static final long LEASE_NS = TimeUnit.SECONDS.toNanos(70);

    private final Long2ObjectHashMap<WatchedChannel> channels = new Long2ObjectHashMap<>();
    private final Outbox outbox;
    private int watches;

    private static final class WatchedChannel
    {
        final Map<Integer, Long> renewedNsByNode = new TreeMap<>();

        /** The highest number that this node has sent. */
        long last;
    }

    ChannelWatchers(final Outbox outbox)
    {
        this.outbox = outbox;
    }

    /** Begins or renews a watch, and tells the session node if it has missed a packet of this node. */
    synchronized void watch(final int nodeId, final long channelId, final long lastOfNode, final long nowNs)
    {
        final WatchedChannel known = channels.get(channelId);
        if (known == null || !known.renewedNsByNode.containsKey(nodeId))
        {
            if (watches == WATCHES_MAX)
            {
                return;
            }
            watches++;
        }

        final WatchedChannel channel = channels.computeIfAbsent(channelId, (id) -> new WatchedChannel());
        channel.renewedNsByNode.put(nodeId, nowNs);
        if (channel.last > lastOfNode)
        {
            sendLast(nodeId, channelId, channel.last, BooleanType.FALSE);
        }
    }

    void sendLast(final int nodeId, final long channelId, final long last, final BooleanType isChecked)
    {
        outbox.send(nodeId, (buffer, header) -> new ChatLastEncoder().wrapAndApplyHeader(buffer, 0, header)
            .channelId(channelId).last(last).isChecked(isChecked).limit());
    }

    /** Sends a message once to each node. A repeat is sent too if the node that stored it may have crashed since. */
    synchronized void onStored(final long channelId, final StoredMessage message, final boolean isNew)
    {
        final WatchedChannel channel = channels.get(channelId);
        if (channel != null && (isNew || message.number() > channel.last))
        {
            final ChatEntry entry = message.entry();
            channel.last = Math.max(channel.last, message.number());
            channel.renewedNsByNode.keySet().forEach((nodeId) -> outbox.send(nodeId, (buffer, header) ->
                new ChatAppendedEncoder().wrapAndApplyHeader(buffer, 0, header).channelId(channelId)
                .number(message.number()).timeMs(message.timeMs()).accountId(entry.accountId()).userId(entry.userId())
                .subject(entry.subject()).kind(entry.kind()).text(entry.text()).limit()));
        }
    }

    synchronized void expire(final long nowNs)
    {
        final long leaseNs = watches == WATCHES_MAX ? SHORT_LEASE_NS : LEASE_NS;
        channels.values().removeIf((channel) ->
        {
            watches -= channel.renewedNsByNode.size();
            channel.renewedNsByNode.values().removeIf((renewedNs) -> nowNs - renewedNs > leaseNs);
            watches += channel.renewedNsByNode.size();
            return channel.renewedNsByNode.isEmpty();
        });
    }
}
