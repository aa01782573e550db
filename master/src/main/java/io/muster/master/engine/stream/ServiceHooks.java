package io.muster.master.engine.stream;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.HooksRecordDecoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.SwitchHooksDecoder;
import io.muster.codecs.TicketChecksSwitchedEncoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;

/** The hooks of services that the master and the session nodes must know of, as a world node has named them last. */
public final class ServiceHooks
{
    private static final long RECORD_ID = 1;

    private static final TableDefinition HOOKS =
        new TableDefinition("hooks", HooksRecordDecoder.TEMPLATE_ID, HooksRecordDecoder.BLOCK_LENGTH)
        .limit(1)
        .recordBytes(64)
        .firstLevel(Capability.SERVICES.level());
    private static final Field ID = HOOKS.id("id", HooksRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    private static final Field LOGINS =
        HOOKS.number("logins", HooksRecordDecoder.hasLoginsEncodingOffset(), Byte.BYTES);
    private static final Field RESULTS =
        HOOKS.number("results", HooksRecordDecoder.hasResultsEncodingOffset(), Byte.BYTES);
    private static final Field TICKETS =
        HOOKS.number("tickets", HooksRecordDecoder.checksTicketsEncodingOffset(), Byte.BYTES);

    private final TicketChecksSwitchedEncoder switched = new TicketChecksSwitchedEncoder();
    private final Table table;
    private final NodeDirectory nodes;
    private final OutboxWriter outboxes;

    ServiceHooks(final Directories directories, final OutboxWriter outboxes)
    {
        table = directories.tables().add(HOOKS);
        nodes = directories.nodes();
        this.outboxes = outboxes;
    }

    boolean wantLogins()
    {
        return has(LOGINS);
    }

    boolean wantResults()
    {
        return has(RESULTS);
    }

    private boolean has(final Field hook)
    {
        return table.slab().count() != 0 && table.slab().get(table.find(RECORD_ID), hook) != 0;
    }

    public void on(final SwitchHooksDecoder command)
    {
        final boolean checkedTickets = has(TICKETS);
        if (table.slab().count() == 0)
        {
            final int added = table.allocate();
            table.slab().put(added, ID, RECORD_ID);
            table.link(added);
        }
        final int slot = table.find(RECORD_ID);
        table.slab().put(slot, LOGINS, command.hasLogins() == BooleanType.TRUE ? 1 : 0);
        table.slab().put(slot, RESULTS, command.hasResults() == BooleanType.TRUE ? 1 : 0);
        table.slab().put(slot, TICKETS, command.checksTickets() == BooleanType.TRUE ? 1 : 0);
        if (has(TICKETS) != checkedTickets)
        {
            outboxes.sendToAll(nodes, NodeKind.SESSION, encodeSwitched());
        }
    }

    void onNodeRegistered(final Node node)
    {
        if (has(TICKETS) && node.kind() == NodeKind.SESSION)
        {
            outboxes.send(node, encodeSwitched());
        }
    }

    private int encodeSwitched()
    {
        return switched.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .isOn(has(TICKETS) ? BooleanType.TRUE : BooleanType.FALSE).limit();
    }
}
