package io.muster.master.engine.directory;

import io.muster.codecs.Capability;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.InstanceVersionRecordDecoder;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

import static io.muster.master.engine.index.IndexDefinition.Kind.GROUP;
import static io.muster.master.engine.slab.Slab.NONE;

/**
 * The version that each instance runs, as a game of the {@link VersionDirectory}. A record has the slot of its
 * instance. An instance of a game on the class path has none.
 */
public final class InstanceVersions
{
    private static final TableDefinition PINS = new TableDefinition(
        "pins", InstanceVersionRecordDecoder.TEMPLATE_ID, InstanceVersionRecordDecoder.BLOCK_LENGTH)
        .limit(ClusterSetting.INSTANCES_MAX)
        .recordBytes(56)
        .firstLevel(Capability.VERSIONS.level());

    private static final Field ID = PINS.id("id", InstanceVersionRecordDecoder.instanceIdEncodingOffset(), Long.BYTES);
    private static final Field GAME =
        PINS.internal("game", InstanceVersionRecordDecoder.gameEncodingOffset(), Integer.BYTES, GROUP);
    private static final Field IS_LAYER =
        PINS.internal("layer", InstanceVersionRecordDecoder.isLayerEncodingOffset(), Byte.BYTES);
    private static final Field HAS_CRASHED =
        PINS.internal("crashed", InstanceVersionRecordDecoder.hasCrashedEncodingOffset(), Byte.BYTES);

    private final Table table;
    private final Slab slab;
    private final GroupIndex byGame;
    private final VersionDirectory versions;

    InstanceVersions(final Tables tables, final VersionDirectory versions)
    {
        table = tables.add(PINS);
        slab = table.slab();
        byGame = (GroupIndex)table.index(GROUP, GAME);
        this.versions = versions;
    }

    /** Gives an instance without a version its game, unless that is {@link Slab#NONE}. */
    public void pin(final int instance, final long instanceId, final int game, final boolean isLayer)
    {
        if (game != NONE && !slab.isLive(instance))
        {
            slab.allocateAt(instance);
            slab.put(instance, ID, instanceId);
            slab.put(instance, GAME, game + 1);
            slab.put(instance, IS_LAYER, isLayer ? 1 : 0);
            table.link(instance);
        }
    }

    void close(final int instance)
    {
        if (slab.isLive(instance))
        {
            table.remove(instance);
        }
    }

    /** Returns the game of an instance, or {@link Slab#NONE}. */
    public int gameOf(final int instance)
    {
        return slab.isLive(instance) ? (int)slab.get(instance, GAME) - 1 : NONE;
    }

    /** Returns the name of the version of an instance, or 0. */
    public long nameOf(final int instance)
    {
        return versions.nameOf(gameOf(instance));
    }

    /** True if no new instance gets the version of this one. */
    public boolean isOld(final int instance)
    {
        return slab.isLive(instance) && versions.ofGame(gameOf(instance), VersionDirectory.IS_LIVE) == 0;
    }

    public boolean isOldLayer(final int instance)
    {
        return isOld(instance) && slab.get(instance, IS_LAYER) != 0;
    }

    /**
     * True if lists and join or create may lead to an instance. An old room must not live for ever on newcomers, but
     * neither must its players wait for ever for those without whom their game cannot begin.
     */
    boolean isOffered(final int instance, final int seatsTaken, final int seatsMax)
    {
        return !isOld(instance) || slab.get(instance, IS_LAYER) == 0 &&
            (seatsMax == 2 || seatsTaken < versions.ofGame(gameOf(instance), VersionDirectory.SEATS_MIN));
    }

    /** Returns true at the first report of a crash of an instance with a version. */
    public boolean markCrashed(final int instance)
    {
        final boolean isFirst = slab.isLive(instance) && slab.get(instance, HAS_CRASHED) == 0;
        if (isFirst)
        {
            slab.put(instance, HAS_CRASHED, 1);
        }
        return isFirst;
    }

    public int countOf(final int game)
    {
        return byGame.count(game + 1);
    }

    /** Returns the oldest instance of a game, or {@link Slab#NONE}. */
    public int firstOf(final int game)
    {
        return byGame.first(game + 1);
    }

    public int nextOf(final int instance)
    {
        return byGame.next(instance);
    }
}
