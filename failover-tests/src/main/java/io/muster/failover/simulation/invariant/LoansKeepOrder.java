package io.muster.failover.simulation.invariant;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.SeatAttachedDecoder;
import io.muster.codecs.SeatInputDecoder;
import io.muster.codecs.SeatOutputDecoder;
import io.muster.codecs.TickOutputsDecoder;
import io.muster.failover.simulation.node.SeatRoute;
import io.muster.session.frame.PlayFrames;
import org.agrona.DirectBuffer;

import java.util.HashMap;
import java.util.Map;

/**
 * A lent socket overtakes nothing that travels between the nodes. No write precedes the arrival of an earlier delivery
 * or SeatAttached, and no read finds an input whose predecessor has not reached the game node.
 * <p>
 * The ledgers of players and games do not notice such a defect, since the sender repeats a message after a gap.
 */
final class LoansKeepOrder implements Invariant
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Map<SeatRoute, Long> lastWriteNs = new HashMap<>();
    /** The highest input that has reached the game node. */
    private final Map<SeatRoute, Long> inputSeqs = new HashMap<>();

    @Override
    public void onPacketReceived(final int fromId, final int toId, final DirectBuffer packet, final long sentNs)
    {
        switch (header.wrap(packet, 0).templateId())
        {
            case SeatInputDecoder.TEMPLATE_ID ->
            {
                final SeatInputDecoder input = new SeatInputDecoder().wrapAndApplyHeader(packet, 0, header);
                inputSeqs.merge(
                    new SeatRoute(fromId, toId, input.instanceId(), input.userId()), input.inputSeq(), Math::max);
            }
            case SeatAttachedDecoder.TEMPLATE_ID ->
            {
                final SeatAttachedDecoder seat = new SeatAttachedDecoder().wrapAndApplyHeader(packet, 0, header);
                final SeatRoute route = new SeatRoute(toId, fromId, seat.instanceId(), seat.userId());
                inputSeqs.merge(route, seat.ackedInputSeq(), Math::max);
                checkNoWriteSince(sentNs, route, "SeatAttached");
            }
            case TickOutputsDecoder.TEMPLATE_ID ->
            {
                final TickOutputsDecoder tick = new TickOutputsDecoder().wrapAndApplyHeader(packet, 0, header);
                tick.deliveries().forEach((it) ->
                    checkNoWriteSince(sentNs, new SeatRoute(toId, fromId, tick.instanceId(), it.userId()), "a tick"));
            }
            case SeatOutputDecoder.TEMPLATE_ID ->
            {
                final SeatOutputDecoder it = new SeatOutputDecoder().wrapAndApplyHeader(packet, 0, header);
                checkNoWriteSince(sentNs, new SeatRoute(toId, fromId, it.instanceId(), it.userId()), "SeatOutput");
            }
            default ->
            {
                // The simulated games send no states.
            }
        }
    }

    private void checkNoWriteSince(final long sentNs, final SeatRoute route, final String packet)
    {
        if (lastWriteNs.getOrDefault(route, sentNs) > sentNs)
        {
            throw violation("a write on the lent socket of %s overtakes %s, sent at %d ns", route, packet, sentNs);
        }
    }

    @Override
    public void onLentRead(final SeatRoute route, final DirectBuffer buffer, final int offset)
    {
        final long inputSeq = PlayFrames.inputSeqOr(0, buffer, offset);
        final long before = inputSeqs.getOrDefault(route, 0L);
        if (inputSeq > before + 1)
        {
            throw violation("the lent socket of %s passes input %d after input %d", route, inputSeq, before);
        }
        inputSeqs.put(route, Math.max(before, inputSeq));
    }

    @Override
    public void onLentWrite(final SeatRoute route, final long seatEventSeq, final DirectBuffer frame, final long nowNs)
    {
        lastWriteNs.put(route, nowNs);
    }
}
