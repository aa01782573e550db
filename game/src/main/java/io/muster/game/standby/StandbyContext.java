package io.muster.game.standby;

import io.muster.codecs.RefusalCode;
import io.muster.game.instance.Instance;
import io.muster.game.instance.InstanceHost;
import io.muster.game.instance.InstanceRegistry;
import io.muster.game.instance.Replica;
import io.muster.game.instance.SeatPackets;
import io.muster.game.saved.SaveClient;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.ringbuffer.RingBuffer;

import java.util.concurrent.Executor;
import java.util.function.Predicate;

/** The objects that the primaries and standbys of one worker share. */
final class StandbyContext
{
    /** Limit of the steps that one node of a pair keeps for the other. Beyond it the pair ends. */
    static final int STREAM_BYTES_MAX = 32 << 20;
    /** The longest time between two packets of a pair whose nodes both run on time. */
    private static final long HEARTBEAT_GAP_NS = StepSender.INTERVAL_NS + Standbys.POLL_NS;

    final ExpandableArrayBuffer scratch = new ExpandableArrayBuffer();
    final SeatPackets packets = new SeatPackets();
    final InstanceHost host;
    final InstanceRegistry instances;
    final PairMessages messages;
    final DiskStandbys disks;
    /** The instances that have a standby on another node, or are about to get one. */
    final Long2ObjectHashMap<Primary> primaries = new Long2ObjectHashMap<>();
    final Executor loader;
    final long timeoutNs;
    Predicate<String> isPortClosed = (endpoint) -> false;

    /** The primary whose instance was called last. Its output may still be in {@link #held}. */
    private Primary current;
    private DivertedPorts held;
    private DivertedPorts muted;

    StandbyContext(
        final InstanceHost host, final InstanceRegistry instances, final RingBuffer toPeers, final Executor loader,
        final SaveClient saves)
    {
        this.host = host;
        this.instances = instances;
        this.loader = loader;
        messages = new PairMessages(toPeers, host);
        disks = new DiskStandbys(this, saves);
        timeoutNs = host.limits().standbyTimeoutNs();
    }

    /** True if the other process seems to have ended. A closed port may be a false sign, so it needs silence too. */
    boolean isPeerDead(final Pair pair, final long silenceNs)
    {
        return silenceNs > HEARTBEAT_GAP_NS && isPortClosed.test(pair.peerEndpoint());
    }

    /** Lets the last primary take its output, before another is called. @param next null for none. */
    void switchTo(final Primary next)
    {
        if (current != next && current != null)
        {
            current.collect();
        }
        current = next;
    }

    DivertedPorts held()
    {
        held = held == null ? DivertedPorts.held(host) : held;
        return held;
    }

    DivertedPorts muted()
    {
        muted = muted == null ? DivertedPorts.muted(host) : muted;
        return muted;
    }

    /** Removes an instance that continues elsewhere or later. It sends nothing more, and its saved game stays. */
    void leave(final Instance instance, final long nowNs)
    {
        final Primary primary = primaries.remove(instance.id());
        disks.forget(instance.id());
        if (primary == null)
        {
            drop(new Replica(instance, scratch), nowNs);
        }
        else
        {
            primary.drop(nowNs);
        }
        instances.remove(instance, RefusalCode.NONE);
    }

    /** Frees an instance that the other node has, without a trace on this node. */
    void drop(final Replica replica, final long nowNs)
    {
        replica.drop(muted().ports, nowNs);
        muted().drain((typeId, command, index, length) -> {});
    }
}
