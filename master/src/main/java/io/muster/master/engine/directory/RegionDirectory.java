package io.muster.master.engine.directory;

import io.muster.codecs.Capability;
import io.muster.codecs.RegionRecordDecoder;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.stream.IntStream;

import static io.muster.master.engine.slab.Slab.NONE;

/**
 * The nodes that have a {@code node.region}. A region is known by the {@link Node#hashOfRegion hash} of its name, and 0
 * stands for all regions. A record has the slot of its node, and lasts until the next registration of that node. So the
 * neighbours of a region are still known when all of its nodes are down.
 */
public final class RegionDirectory
{
    /** Further neighbours of a region are in no order. */
    public static final int NEXT_MAX = RegionRecordDecoder.nextHashesLength() / Long.BYTES;

    private static final TableDefinition REGIONS =
        new TableDefinition("regions", RegionRecordDecoder.TEMPLATE_ID, RegionRecordDecoder.BLOCK_LENGTH)
        .limit(EngineSettings.NODES_MAX)
        .neverWarns()
        .recordBytes(168)
        .firstLevel(Capability.REGIONS.level());

    private static final Field ID = REGIONS.id("node", RegionRecordDecoder.nodeIdEncodingOffset(), Long.BYTES);
    private static final Field NAME =
        REGIONS.text("region", RegionRecordDecoder.nameEncodingOffset(), RegionRecordDecoder.nameLength());
    private static final Field HASH =
        REGIONS.internal("hash", RegionRecordDecoder.regionHashEncodingOffset(), Long.BYTES);
    private static final Field SILENT_MS =
        REGIONS.internal("silent-ms", RegionRecordDecoder.silentMsEncodingOffset(), Long.BYTES);
    private static final Field HELD_UNTIL_MS =
        REGIONS.internal("held-until-ms", RegionRecordDecoder.heldUntilMsEncodingOffset(), Long.BYTES);
    private static final List<Field> NEXT = IntStream.range(0, NEXT_MAX).mapToObj((i) -> REGIONS.internal(
        "next" + i, RegionRecordDecoder.nextHashesEncodingOffset() + i * Long.BYTES, Long.BYTES)).toList();

    private final UnsafeBuffer name = new UnsafeBuffer(0, 0);
    private final Table table;
    private final Slab slab;
    private final NodeDirectory nodes;
    private final InstanceDirectory instances;
    private final UserDirectory users;

    RegionDirectory(
        final Tables tables, final NodeDirectory nodes, final InstanceDirectory instances, final UserDirectory users)
    {
        table = tables.add(REGIONS);
        slab = table.slab();
        this.nodes = nodes;
        this.instances = instances;
        this.users = users;
    }

    /** Sets the region of a node, without neighbours. @param newName not empty. */
    public void set(final Node node, final DirectBuffer newName)
    {
        remove(node);
        node.setRegion(newName);
        slab.allocateAt(node.slot());
        slab.put(node.slot(), ID, node.nodeId());
        slab.put(node.slot(), HASH, node.region());
        slab.putText(node.slot(), NAME, newName, 0, newName.capacity());
        table.link(node.slot());
    }

    /** Sets a neighbour of a node that has a region. @param rank 0 for the nearest. */
    public void setNext(final Node node, final int rank, final long region)
    {
        slab.put(node.slot(), NEXT.get(rank), region);
    }

    /** Returns the time until which the commands of a node may wait for the other nodes of its region, or 0. */
    public long heldUntilMs(final Node node)
    {
        return slab.isLive(node.slot()) ? slab.get(node.slot(), HELD_UNTIL_MS) : 0;
    }

    /** Does nothing for a node without a region. */
    public void setHeldUntilMs(final Node node, final long untilMs)
    {
        if (slab.isLive(node.slot()))
        {
            slab.put(node.slot(), HELD_UNTIL_MS, untilMs);
        }
    }

    public void remove(final Node node)
    {
        if (slab.isLive(node.slot()))
        {
            table.remove(node.slot());
        }
    }

    /** Returns the region of a node, or 0. The node may be null. */
    public long of(final Node node)
    {
        return node != null && slab.isLive(node.slot()) ? slab.get(node.slot(), HASH) : 0;
    }

    /** Returns the name of the region of a node, or no bytes. Valid until the next call. */
    public DirectBuffer nameOf(final Node node)
    {
        int length = 0;
        if (of(node) != 0)
        {
            final DirectBuffer buffer = slab.buffer(node.slot());
            final int offset = slab.offset(node.slot()) + NAME.offset();
            while (length < NAME.bytes() && buffer.getByte(offset + length) != 0)
            {
                length++;
            }
            name.wrap(buffer, offset, length);
        }
        else
        {
            name.wrap(0, 0);
        }
        return name;
    }

    /** Returns the region in which most of some users are, and among equals that of the first user; or 0. */
    public long ofMost(final IntArrayList players)
    {
        long best = 0;
        int bestCount = 0;
        for (int i = 0; slab.count() > 0 && bestCount < players.size() - i; i++)
        {
            final long region = ofUser(players.getInt(i));
            int count = 0;
            for (int k = i; k < players.size() && region != 0 && region != best; k++)
            {
                count += ofUser(players.getInt(k)) == region ? 1 : 0;
            }
            best = count > bestCount ? region : best;
            bestCount = Math.max(count, bestCount);
        }
        return best;
    }

    /** A user without a connection counts as near its game. */
    private long ofUser(final int user)
    {
        return !users.isDetached(user) ? of(nodes.byId(users.nodeId(user))) : users.instanceId(user) == 0 ? 0 :
            of(nodes.byId(instances.nodeId(instances.byId(users.instanceId(user)))));
    }

    /** True if an instance runs in a region, which may be 0. A {@code game.region} counts too. */
    public boolean hasInstance(final long region, final int instance)
    {
        return region == 0 || nodes.byId(instances.nodeId(instance)).region() == region;
    }

    /**
     * Returns the regions in the order of their distance from one region.
     *
     * @param rank 0 for that region itself. Each sequence ends with the result 0.
     */
    public long nearest(final long region, final int rank)
    {
        if (rank == 0 || region == 0 || rank > NEXT_MAX)
        {
            return rank == 0 ? region : 0;
        }
        int record = NONE;
        for (int next = slab.next(0); next != NONE; next = slab.next(next + 1))
        {
            if (slab.get(next, HASH) == region && slab.get(next, NEXT.get(0)) != 0 &&
                (record == NONE || !nodes.at(record).isUp()))
            {
                record = next;
            }
        }
        return record == NONE ? 0 : slab.get(record, NEXT.get(rank - 1));
    }

    /** Notes the time for each node whose whole region has sent nothing after another time. */
    public void noteSilence(final long sinceMs, final long nowMs)
    {
        for (int record = slab.next(0); record != NONE; record = slab.next(record + 1))
        {
            final Node node = nodes.at(record);
            if (node.isUp() && node.lastContactMs() <= sinceMs && isSilentSince(slab.get(record, HASH), sinceMs))
            {
                slab.put(record, SILENT_MS, nowMs);
            }
        }
    }

    private boolean isSilentSince(final long region, final long sinceMs)
    {
        for (Node node = nodes.first(); node != null; node = nodes.next(node))
        {
            if (of(node) == region && node.isUp() && node.lastContactMs() > sinceMs)
            {
                return false;
            }
        }
        return true;
    }

    /** True if {@link #noteSilence} has found the region of a node silent after a time. */
    public boolean wasSilentAfter(final Node node, final long afterMs)
    {
        return slab.isLive(node.slot()) && slab.get(node.slot(), SILENT_MS) > Math.max(0, afterMs);
    }
}
