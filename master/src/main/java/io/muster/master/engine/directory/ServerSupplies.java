package io.muster.master.engine.directory;

import io.muster.codecs.Capability;
import io.muster.codecs.GameTypes;
import io.muster.codecs.ReportSupplyDecoder;
import io.muster.codecs.ServerSupply;
import io.muster.codecs.SupplyRecordDecoder;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

import java.util.List;

import static io.muster.master.engine.slab.Slab.NONE;

/** The engine servers that each game node has for new instances. Placement prefers the nodes with a ready server. */
public final class ServerSupplies
{
    /** A further report is ignored, and its node refuses the instances that it cannot start. */
    private static final int SUPPLIES_MAX = 8_192;
    private static final Outlook[] BY_SUPPLY = { Outlook.READY, Outlook.SLOW, Outlook.NONE };

    private static final TableDefinition SUPPLIES =
        new TableDefinition("supplies", SupplyRecordDecoder.TEMPLATE_ID, SupplyRecordDecoder.BLOCK_LENGTH)
        .limit(SUPPLIES_MAX)
        .recordBytes(80)
        .firstLevel(Capability.ENGINE_SERVERS.level());
    private static final Field ID = SUPPLIES.id("id", SupplyRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    private static final Field NODE = SUPPLIES.number("node", SupplyRecordDecoder.nodeIdEncodingOffset(), Long.BYTES);
    private static final Field STARTS_MAX =
        SUPPLIES.number("starts", SupplyRecordDecoder.startsMaxEncodingOffset(), Integer.BYTES);
    private static final Field SUPPLY =
        SUPPLIES.words("supply", SupplyRecordDecoder.supplyEncodingOffset(), List.of("ready", "starting", "none"));

    private final Table table;
    private final Slab slab;

    /** The prospects of a new instance on a node, the best first. */
    public enum Outlook
    {
        READY,
        /** The instance waits for the start of its server. */
        SLOW,
        /** The instances that are starting on the node may take all its ports. */
        BOOKED,
        NONE
    }

    ServerSupplies(final Tables tables)
    {
        table = tables.add(SUPPLIES);
        slab = table.slab();
    }

    public void on(final Node from, final ReportSupplyDecoder command)
    {
        final int typeIndex = command.offset() + ReportSupplyDecoder.gameTypeEncodingOffset();
        final long id = idOf(from, command.version(),
            GameTypes.head(command.buffer(), typeIndex), GameTypes.tail(command.buffer(), typeIndex));
        if (table.find(id) != NONE)
        {
            table.remove(table.find(id));
        }
        if (command.startsMax() >= 0 && command.supply() != ServerSupply.NULL_VAL && !slab.isFull())
        {
            final int record = table.allocate();
            slab.put(record, ID, id);
            slab.put(record, NODE, from.nodeId());
            slab.put(record, STARTS_MAX, command.startsMax());
            slab.put(record, SUPPLY, command.supplyRaw());
            table.link(record);
        }
    }

    /** Returns READY also for a game that is no engine server. */
    public Outlook of(final Node node, final long version, final long typeHead, final long typeTail)
    {
        final int record = slab.count() == 0 ? NONE : table.find(idOf(node, version, typeHead, typeTail));
        if (record == NONE)
        {
            return Outlook.READY;
        }
        // In a burst, the master places many instances before the node's next report arrives.
        final Outlook reported = BY_SUPPLY[(int)slab.get(record, SUPPLY)];
        final boolean isBooked = node.startingCount() >= slab.get(record, STARTS_MAX);
        return isBooked && reported != Outlook.NONE ? Outlook.BOOKED : reported;
    }

    private static long idOf(final Node node, final long version, final long typeHead, final long typeTail)
    {
        return Hash64.of(Hash64.of(node.nodeId(), version), Hash64.of(typeHead, typeTail)) >>> 1 | 1;
    }

    /** Forgets a node that is down. */
    public void remove(final Node node)
    {
        for (int record = slab.next(0); record != NONE; record = slab.next(record + 1))
        {
            if (slab.get(record, NODE) == node.nodeId())
            {
                table.remove(record);
            }
        }
    }
}
