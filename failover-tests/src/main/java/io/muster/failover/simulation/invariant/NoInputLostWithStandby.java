package io.muster.failover.simulation.invariant;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OutputDecoder;
import io.muster.codecs.SeatAttachedDecoder;
import io.muster.codecs.TickOutputsDecoder;
import io.muster.failover.simulation.model.MasterModel;
import io.muster.failover.simulation.model.ModelInstance;
import io.muster.failover.simulation.node.SeatRoute;
import org.agrona.DirectBuffer;

import java.util.HashMap;
import java.util.Map;

/** The node of an instance has every input that it or a former node has acknowledged to a session node or player. */
final class NoInputLostWithStandby implements Invariant
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Map<Stay, Long> acknowledged = new HashMap<>();
    private MasterModel model;

    /** @param eventSeq tells the seats of one user in one instance apart. */
    private record Stay(long instanceId, long userId, long eventSeq)
    {
    }

    @Override
    public void onStart(final MasterModel newModel)
    {
        model = newModel;
    }

    @Override
    public void onPlayPacket(final int nodeId, final DirectBuffer buffer, final int offset)
    {
        if (header.wrap(buffer, offset).templateId() == TickOutputsDecoder.TEMPLATE_ID)
        {
            final TickOutputsDecoder tick = new TickOutputsDecoder().wrapAndApplyHeader(buffer, offset, header);
            tick.deliveries().forEach((it) -> acknowledged.merge(
                new Stay(tick.instanceId(), it.userId(), it.eventSeq()), it.ackedInputSeq(), Math::max));
        }
        else if (header.templateId() == SeatAttachedDecoder.TEMPLATE_ID)
        {
            final SeatAttachedDecoder seat = new SeatAttachedDecoder().wrapAndApplyHeader(buffer, offset, header);
            final long before = acknowledged.merge(
                new Stay(seat.instanceId(), seat.userId(), seat.eventSeq()), seat.ackedInputSeq(), Math::max);
            final ModelInstance instance = model.instance(seat.instanceId());
            if (seat.ackedInputSeq() < before && instance != null && instance.nodeId() == nodeId)
            {
                throw violation("node %d continues user %d in instance %d after input %d, but %d was acknowledged",
                    nodeId, seat.userId(), seat.instanceId(), seat.ackedInputSeq(), before);
            }
        }
    }

    @Override
    public void onLentWrite(final SeatRoute route, final long seatEventSeq, final DirectBuffer frame, final long nowNs)
    {
        if (header.wrap(frame, 0).templateId() == OutputDecoder.TEMPLATE_ID)
        {
            acknowledged.merge(new Stay(route.instanceId(), route.userId(), seatEventSeq),
                new OutputDecoder().wrapAndApplyHeader(frame, 0, header).ackedInputSeq(), Math::max);
        }
    }
}
