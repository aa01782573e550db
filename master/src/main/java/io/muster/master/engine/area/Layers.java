package io.muster.master.engine.area;

import io.muster.codecs.Capability;
import io.muster.codecs.Keyword;
import io.muster.codecs.LayerPolicy;
import io.muster.codecs.LayerRecordDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.directory.ClientTypes;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.RegionDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.GameEvents;
import io.muster.master.engine.event.InstanceRequest;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.SortedIndex;
import io.muster.master.engine.index.tree.SortedCursor;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.seat.Companions;
import io.muster.master.engine.seat.Placement;
import io.muster.master.engine.seat.SeatRequests;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.table.ResultColumn;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import org.agrona.collections.IntArrayList;

import static io.muster.master.engine.area.AreaDirectory.CAPACITY;
import static io.muster.master.engine.area.AreaDirectory.RESERVE;
import static io.muster.master.engine.index.IndexDefinition.Kind.GROUP;
import static io.muster.master.engine.index.IndexDefinition.Kind.SORTED_NONZERO;
import static io.muster.master.engine.slab.Slab.NONE;

/**
 * Chooses, opens and closes the layers of areas. A layer belongs to its area while their keys are equal. So after a
 * change of the game, the capacity or the parameters, the earlier layers get no new players, and close when empty.
 * The same holds for the layers of an old version. Only the members of a party that plays there still enter them.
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
    private final Companions travelling = new Companions();
    private final ExpectedMembers expected;
    private final UserDirectory users;
    private final FeatureLevel level;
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
    private final RegionDirectory regions;
    private int chosen;
    /** The region that is being searched for a layer, or 0 for all. */
    private long region;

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
        regions = directories.regions();
        clientTypes = directories.clientTypes();
        users = directories.users();
        level = directories.settings().level();
        expected = new ExpectedMembers(directories.tables());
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
     * Chooses the layer for a player and its companions, and opens one if needed. A layer with a member of its party
     * comes first. The caller must reserve the seats, and leave out the companions that are in the layer already.
     *
     * @return NONE if there is a {@link #chosen} layer.
     */
    RefusalCode choose(final int user, final Companions group, final long name, final Mates mates)
    {
        final int area = areas.byName(name);
        final RefusalCode refusal = area == NONE ? RefusalCode.AREA_UNKNOWN : choose(user, group, area, mates);
        if (refusal == RefusalCode.NONE)
        {
            for (int i = 0; i < mates.count(); i++)
            {
                if (mates.destination(i) != instances.id(chosen))
                {
                    expected.add(users.id(mates.user(i)), instances.id(chosen), clock.nowMs());
                }
            }
            for (int i = 0; i < group.seats(); i++)
            {
                expected.remove(users.id(group.member(user, i)));
            }
        }
        return refusal;
    }

    private RefusalCode choose(final int user, final Companions group, final int area, final Mates mates)
    {
        final long presentId = users.instanceId(user);
        for (int i = 0; i < mates.count(); i++)
        {
            final long id = mates.destination(i);
            if (isOf(area, id) && (id == presentId || admits(user, group, id)))
            {
                chosen = instances.byId(id);
                return id == presentId ? RefusalCode.ALREADY_THERE : RefusalCode.NONE;
            }
        }

        // A group leaves an earlier layer together, and a game may send its players to the current layers one by one.
        for (int i = 0; i < mates.count() && group.count() == 0 && level.has(Capability.GROUP_TRAVEL); i++)
        {
            final long id = mates.destination(i);
            if (areaOf(id) == areas.get(area, AreaDirectory.NAME) &&
                (id == presentId ? mates.isOwnRequest() && fits(user, id) : admits(user, group, id)))
            {
                chosen = instances.byId(id);
                return id == presentId ? RefusalCode.ALREADY_THERE : RefusalCode.NONE;
            }
        }

        return isOf(area, presentId) ? RefusalCode.ALREADY_THERE :
            group.seats() > areas.get(area, CAPACITY) ? RefusalCode.PARTY_TOO_LARGE :
            chooseAmongStrangers(user, group, area, 1 + mates.count());
    }

    /** The nearest region with room wins. Nobody is refused for the sake of members that are only expected. */
    private RefusalCode chooseAmongStrangers(
        final int user, final Companions group, final int area, final int partySize)
    {
        final long partySeats =
            Math.max(group.seats(), Math.min(partySize, areas.get(area, CAPACITY) - areas.get(area, RESERVE)));
        final long home = placement.regionOf(user, group);
        RefusalCode refusal = RefusalCode.AREA_FULL;
        for (int rank = 0; rank == 0 || region != 0 && refusal != RefusalCode.NONE; rank++)
        {
            region = regions.nearest(home, rank);
            refusal = findRoom(user, group, area, partySeats, true) ? RefusalCode.NONE : open(area);
        }
        return refusal == RefusalCode.NONE || findRoom(user, group, area, group.seats(), true) ||
            findRoom(user, group, area, group.seats(), false) ? RefusalCode.NONE : refusal;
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

    private boolean fits(final int user, final long instanceId)
    {
        return clientTypes.mayJoin(user, instances.versions().gameOf(instances.byId(instanceId)));
    }

    private boolean admits(final int user, final Companions group, final long instanceId)
    {
        travelling.copyOutside(group, users, instanceId);
        return requests.admitsToLayer(user, travelling, instanceId);
    }

    /** Among layers with equally many players, the oldest is chosen. */
    private boolean findRoom(
        final int user, final Companions group, final int area, final long seats, final boolean countsExpected)
    {
        final int sign = areas.get(area, AreaDirectory.POLICY) == LayerPolicy.FILL.value() ? 1 : -1;
        final long takenMax = areas.get(area, CAPACITY) - areas.get(area, RESERVE) - seats;
        chosen = NONE;
        for (int layer = byKey.first(areas.get(area, AreaDirectory.KEY)); layer != NONE; layer = byKey.next(layer))
        {
            final int taken = instances.seatsTakenCount(instanceOf(layer));
            if (taken + (countsExpected ? expected.countIn(get(layer, ID)) : 0) <= takenMax &&
                (chosen == NONE || sign * taken > sign * instances.seatsTakenCount(chosen)) &&
                regions.hasInstance(region, instanceOf(layer)) && !isOld(layer) && admits(user, group, get(layer, ID)))
            {
                chosen = instanceOf(layer);
            }
        }

        return chosen != NONE;
    }

    private RefusalCode open(final int area)
    {
        final long key = areas.get(area, AreaDirectory.KEY);
        final InstanceRequest request = areas.requestOf(area);
        final RefusalCode refusal = table.slab().isFull() || countPlaying(key) >= areas.get(area,
            AreaDirectory.LAYERS_MAX) ? RefusalCode.AREA_FULL :
            placement.findIn(region, request.typeHead(), request.typeTail(), request.seats());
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
        expected.expire(clock.nowMs());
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
