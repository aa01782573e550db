package io.muster.master.engine.area;

import io.muster.codecs.Keyword;
import io.muster.codecs.LayerPolicy;
import io.muster.codecs.LayerRecordDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.directory.ClientTypes;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.event.GameEvents;
import io.muster.master.engine.event.InstanceRequest;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.SortedIndex;
import io.muster.master.engine.index.tree.SortedCursor;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.seat.Placement;
import io.muster.master.engine.seat.SeatRequests;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.table.ResultColumn;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;

import static io.muster.master.engine.area.AreaDirectory.CAPACITY;
import static io.muster.master.engine.area.AreaDirectory.RESERVE;
import static io.muster.master.engine.index.IndexDefinition.Kind.GROUP;
import static io.muster.master.engine.index.IndexDefinition.Kind.SORTED_NONZERO;
import static io.muster.master.engine.slab.Slab.NONE;

/**
 * Chooses, opens and closes the layers of areas. A layer belongs to its area while their keys are equal. So after a
 * change of the game, the capacity or the parameters, the earlier layers get no new players, and close when empty.
 * The same holds for the layers of an old version.
 */
final class Layers
{
    static final int LAYERS_MAX = 4_096;

    private static final TableDefinition LAYERS =
        new TableDefinition("layers", LayerRecordDecoder.TEMPLATE_ID, LayerRecordDecoder.BLOCK_LENGTH)
            .limit(LAYERS_MAX)
            .recordBytes(148)
            .firstLevel(FeatureLevel.SURVIVAL);

    private static final Field ID = LAYERS.id("id", LayerRecordDecoder.instanceIdEncodingOffset(), Long.BYTES);
    private static final Field AREA = LAYERS.keyword("area", LayerRecordDecoder.areaEncodingOffset());
    private static final Field KEY =
        LAYERS.internal("layer-key", LayerRecordDecoder.layerKeyEncodingOffset(), Long.BYTES, GROUP);
    private static final Field DUE_MS =
        LAYERS.internal("due-ms", LayerRecordDecoder.dueMsEncodingOffset(), Long.BYTES, SORTED_NONZERO);

    private final SortedCursor cursor = new SortedCursor();
    private final IntArrayList idle = new IntArrayList();
    private final NodeDirectory nodes;
    private final Table table;
    private final GroupIndex byKey;
    private final SortedIndex byDue;
    private final AreaDirectory areas;
    private final InstanceDirectory instances;
    private final ClientTypes clientTypes;
    private final Placement placement;
    private final SeatRequests requests;
    private final GameEvents events;
    private final LogClock clock;
    private int chosen;

    Layers(
        final Directories directories,
        final AreaDirectory areas,
        final Placement placement,
        final SeatRequests requests,
        final GameEvents events,
        final LogClock clock)
    {
        table = directories.tables().add(LAYERS);
        byKey = (GroupIndex)table.index(GROUP, KEY);
        byDue = (SortedIndex)table.index(SORTED_NONZERO, DUE_MS);
        instances = directories.instances();
        nodes = directories.nodes();
        clientTypes = directories.clientTypes();
        this.areas = areas;
        this.placement = placement;
        this.requests = requests;
        this.events = events;
        this.clock = clock;
        table.show(ResultColumn.number("players", Short.BYTES,
            (layer, nowMs) -> instances.seatsTakenCount(instanceOf(layer))));
        table.show(ResultColumn.number("node", Integer.BYTES,
            (layer, nowMs) -> instances.nodeId(instanceOf(layer))));
    }

    /**
     * Chooses the layer for a player, and opens one if needed. A layer with a member of its party comes first.
     *
     * @param presentId the instance of the player, or 0.
     * @param mates     for each other member of the party, its instance or 0.
     * @return NONE if there is a {@link #chosen} layer.
     */
    RefusalCode choose(final int user, final long name, final long presentId, final LongArrayList mates)
    {
        final int area = areas.byName(name);
        if (area == NONE)
        {
            return RefusalCode.AREA_UNKNOWN;
        }

        for (int i = 0; i < mates.size(); i++)
        {
            final long id = mates.getLong(i);
            if (isOf(area, id) && (id == presentId || admits(user, id)))
            {
                chosen = instances.byId(id);
                return id == presentId ? RefusalCode.ALREADY_THERE : RefusalCode.NONE;
            }
        }

        if (isOf(area, presentId))
        {
            return RefusalCode.ALREADY_THERE;
        }

        final long partySeats = Math.min(1 + mates.size(), areas.get(area, CAPACITY) - areas.get(area, RESERVE));
        final RefusalCode refusal = findRoom(user, area, partySeats) ? RefusalCode.NONE : open(user, area);
        return refusal == RefusalCode.NONE || findRoom(user, area, 1) ? RefusalCode.NONE : refusal;
    }

    /** Returns the instance that {@link #choose} has found. */
    int chosen()
    {
        return chosen;
    }

    private boolean isOf(final int area, final long instanceId)
    {
        final int layer = find(instanceId);
        return layer != NONE && get(layer, KEY) == areas.get(area, AreaDirectory.KEY) && !isOld(layer);
    }

    private boolean isOld(final int layer)
    {
        return instances.versions().isOld(instanceOf(layer));
    }

    private boolean admits(final int user, final long instanceId)
    {
        return requests.refusalOfJoin(instanceId) == RefusalCode.NONE &&
            clientTypes.isChoice(user, instances.versions().gameOf(instances.byId(instanceId)));
    }

    /** Among layers with equally many players, the oldest is chosen. */
    private boolean findRoom(final int user, final int area, final long seats)
    {
        final int sign = areas.get(area, AreaDirectory.POLICY) == LayerPolicy.FILL.value() ? 1 : -1;
        final long takenMax = areas.get(area, CAPACITY) - areas.get(area, RESERVE) - seats;
        chosen = NONE;
        for (int layer = byKey.first(areas.get(area, AreaDirectory.KEY)); layer != NONE; layer = byKey.next(layer))
        {
            final int taken = instances.seatsTakenCount(instanceOf(layer));
            if (taken <= takenMax && (chosen == NONE || sign * taken > sign * instances.seatsTakenCount(chosen)) &&
                admits(user, get(layer, ID)))
            {
                chosen = instanceOf(layer);
            }
        }

        return chosen != NONE;
    }

    private RefusalCode open(final int user, final int area)
    {
        placement.newPlayers().addInt(user);
        final long key = areas.get(area, AreaDirectory.KEY);
        final InstanceRequest request = areas.requestOf(area);
        final RefusalCode refusal = table.slab().isFull() || countPlaying(key) >= areas.get(area,
            AreaDirectory.LAYERS_MAX) ? RefusalCode.AREA_FULL :
            placement.find(request.typeHead(), request.typeTail(), request.seats());
        if (refusal == RefusalCode.NONE)
        {
            chosen = placement.open(clock.nowMs(), true);
            final int layer = table.allocate();
            table.slab().put(layer, ID, instances.id(chosen));
            table.slab().put(layer, AREA, areas.get(area, AreaDirectory.NAME));
            table.slab().put(layer, KEY, key);
            table.link(layer);
            events.startInstance(
                chosen, Hash64.of(instances.id(chosen), clock.timestampMs()), request, get(layer, AREA));
        }

        return refusal;
    }

    private int countPlaying(final long key)
    {
        int count = 0;
        for (int layer = byKey.first(key); layer != NONE; layer = byKey.next(layer))
        {
            count += instances.rooms().isOver(instanceOf(layer)) || isOld(layer) ? 0 : 1;
        }

        return count;
    }

    /** Returns the area of an instance as a keyword; 0 if the instance is no layer. */
    long areaOf(final long instanceId)
    {
        final int layer = find(instanceId);
        return layer == NONE ? Keyword.NONE : get(layer, AREA);
    }

    /** Starts the idle time of an instance that has become empty. Returns false if the instance is no layer. */
    boolean onEmpty(final int instance)
    {
        final int layer = find(instances.id(instance));
        if (layer != NONE)
        {
            final int area = areas.byName(get(layer, AREA));
            table.put(layer, DUE_MS, 1 + clock.nowMs() + (area == NONE ? 0 : areas.get(area, AreaDirectory.IDLE_MS)));
        }

        return layer != NONE;
    }

    /** Returns the empty instances that have reached their idle time, or that their area can no longer use. */
    IntArrayList takeIdle()
    {
        idle.clear();
        if (table.slab().count() > 0)
        {
            for (cursor.seek(byDue.tree(), 1, 0); cursor.slot() != NONE; cursor.advance())
            {
                if (cursor.value() <= clock.nowMs() || !isUsable(cursor.slot()))
                {
                    idle.addInt(cursor.slot());
                }
            }
        }

        int count = 0;
        for (int i = 0; i < idle.size(); i++)
        {
            final int instance = instanceOf(idle.getInt(i));
            table.put(idle.getInt(i), DUE_MS, 0);
            idle.setInt(count, instance);
            count += instances.isEmpty(instance) ? 1 : 0;
        }

        while (idle.size() > count)
        {
            idle.popInt();
        }

        return idle;
    }

    private boolean isUsable(final int layer)
    {
        final int area = areas.byName(get(layer, AREA));
        return area != NONE && isOf(area, get(layer, ID)) && nodes.byId(instances.nodeId(instanceOf(layer))).isOpen();
    }

    void onClosed(final long instanceId)
    {
        if (find(instanceId) != NONE)
        {
            table.remove(find(instanceId));
        }
    }

    private int find(final long instanceId)
    {
        return table.slab().count() == 0 || instanceId == 0 ? NONE : table.find(instanceId);
    }

    private int instanceOf(final int layer)
    {
        return instances.byId(get(layer, ID));
    }

    private long get(final int layer, final Field field)
    {
        return table.slab().get(layer, field);
    }
}
