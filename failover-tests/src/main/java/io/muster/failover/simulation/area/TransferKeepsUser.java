package io.muster.failover.simulation.area;

import io.muster.codecs.CommandBatchDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatClosedDecoder;
import io.muster.codecs.SeatDeclinedDecoder;
import io.muster.codecs.SeatGrantedDecoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.frame.FrameSchema;
import io.muster.failover.simulation.invariant.Invariant;
import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.SimulatedReplica;
import io.muster.failover.simulation.model.MasterModel;
import io.muster.failover.simulation.scan.TableScan;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.event.EventObserver;
import io.muster.master.engine.mailbox.MailboxMessage;
import org.agrona.DirectBuffer;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A user that was handed over stays in an instance until it has a seat again, unless its former game is over. */
public final class TransferKeepsUser implements Invariant, EventObserver
{
    int arrivals;
    int returns;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    /** By user, the instance that has handed it over. */
    private final Map<Long, Long> sources = new TreeMap<>();
    private MasterModel model;
    private TableScan users;
    private TableScan rooms;

    @Override
    public void onStart(final MasterModel newModel)
    {
        model = newModel;
        users = new TableScan(model.engine(), "users");
        rooms = new TableScan(model.engine(), "rooms");
        model.observe(this);
    }

    @Override
    public void onEvent(final int nodeId, final DirectBuffer event, final int length)
    {
        // Only the messages for players count.
    }

    @Override
    public void onUserMessage(final long userId, final MailboxMessage message)
    {
        final DirectBuffer frame = message.buffer();
        if (FrameSchema.templateId(frame, 0) == SeatClosedDecoder.TEMPLATE_ID)
        {
            final SeatClosedDecoder closed = new SeatClosedDecoder().wrapAndApplyHeader(frame, 0, header);
            if (closed.reason() == SeatReason.TRANSFERRED)
            {
                sources.put(userId, closed.instanceId());
            }
        }
        else if (FrameSchema.templateId(frame, 0) == SeatGrantedDecoder.TEMPLATE_ID && sources.containsKey(userId))
        {
            final boolean isBack =
                sources.remove(userId) == new SeatGrantedDecoder().wrapAndApplyHeader(frame, 0, header).instanceId();
            returns += isBack ? 1 : 0;
            arrivals += isBack ? 0 : 1;
        }
    }

    @Override
    public void onWitnessed(
        final SimulatedReplica replica, final LogEntry entry, final ApplyResult outcome, final ApplyResult expected)
    {
        for (final long userId : List.copyOf(sources.keySet()))
        {
            final long source = users.get(userId, "instance") == 0 ? sources.remove(userId) : 0;
            if (source != 0 && users.get(userId, "id") != 0 && rooms.get(source, "id") != 0 &&
                rooms.get(source, "phase") == 0 && !declinesAsEnded(entry.payload(), source))
            {
                throw violation("after %s user %d is nowhere, although instance %d runs", entry, userId, source);
            }
        }
    }

    /** A game that has called end reports that only after its open transfers, but its refusals already say it. */
    private boolean declinesAsEnded(final DirectBuffer entry, final long instanceId)
    {
        if (entry == null || entry.capacity() == 0 ||
            FrameSchema.templateId(entry, 0) != CommandBatchDecoder.TEMPLATE_ID)
        {
            return false;
        }
        final CommandBatchDecoder batch = new CommandBatchDecoder().wrapAndApplyHeader(entry, 0, header);
        for (final CommandBatchDecoder.CommandsDecoder command : batch.commands())
        {
            final int at = batch.limit() + CommandBatchDecoder.CommandsDecoder.messageHeaderLength();
            command.skipMessage();
            if (FrameSchema.templateId(entry, at) == SeatDeclinedDecoder.TEMPLATE_ID)
            {
                final SeatDeclinedDecoder declined = new SeatDeclinedDecoder().wrapAndApplyHeader(entry, at, header);
                if (declined.instanceId() == instanceId && declined.code() == RefusalCode.INSTANCE_ENDED)
                {
                    return true;
                }
            }
        }
        return false;
    }
}
