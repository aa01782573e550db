package io.muster.master.engine.standby;

import io.muster.codecs.Capability;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.DurableRecordDecoder;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

/** The instances whose steps are on the disk of their node, each with the number of its counted commands. */
final class DurableDirectory
{
    private static final TableDefinition DURABLES =
        new TableDefinition("durables", DurableRecordDecoder.TEMPLATE_ID, DurableRecordDecoder.BLOCK_LENGTH)
            .limit(ClusterSetting.INSTANCES_MAX)
            .recordBytes(64)
            .firstLevel(Capability.SAVED_GAMES.level());
    private static final Field ID = DURABLES.id("id", DurableRecordDecoder.instanceIdEncodingOffset(), Long.BYTES);
    private static final Field COMMANDS =
        DURABLES.internal("commands", DurableRecordDecoder.commandCountEncodingOffset(), Long.BYTES);

    private final Table table;

    DurableDirectory(final Tables tables)
    {
        table = tables.add(DURABLES);
    }

    /** A record has the slot of its instance, so there is room even after the limit was lowered. */
    void add(final int instance, final long instanceId)
    {
        if (!contains(instance))
        {
            table.slab().allocateAt(instance);
            table.slab().put(instance, ID, instanceId);
            table.link(instance);
        }
    }

    /** Returns false if the instance was not durable. */
    boolean remove(final int instance)
    {
        final boolean isDurable = contains(instance);
        if (isDurable)
        {
            table.remove(instance);
        }
        return isDurable;
    }

    boolean contains(final int instance)
    {
        return instance != Slab.NONE && table.slab().isLive(instance);
    }

    boolean isEmpty()
    {
        return table.slab().count() == 0;
    }

    /** Counts a command of a durable instance, and returns the new count. */
    long count(final int instance)
    {
        final long count = commandCount(instance) + 1;
        table.slab().put(instance, COMMANDS, count);
        return count;
    }

    /** Returns 0 for an instance that is not durable. */
    long commandCount(final int instance)
    {
        return contains(instance) ? table.slab().get(instance, COMMANDS) : 0;
    }
}
