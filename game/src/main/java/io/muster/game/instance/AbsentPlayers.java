package io.muster.game.instance;

import io.muster.codecs.DetachSeatEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.TimeUnit;

/**
 * Finds the players that lost their connections before a session node attached them, so that no node can report the
 * loss. The primary reports it with the packet of a session node, which standbys of any release repeat.
 */
final class AbsentPlayers
{
    private static final long ATTACH_MAX_NS = TimeUnit.SECONDS.toNanos(3);
    private static final int PACKET_BYTES = MessageHeaderEncoder.ENCODED_LENGTH + DetachSeatEncoder.BLOCK_LENGTH;

    private AbsentPlayers()
    {
    }

    static void detach(final Instance instance, final long nowNs)
    {
        for (int place = 0; place < instance.seats.places() && instance.isRunning(); place++)
        {
            final Seat seat = instance.seats.at(place);
            if (!seat.isAttached() && seat.isPlaying() && !seat.isSpectator && nowNs - seat.takenNs >= ATTACH_MAX_NS &&
                !instance.runner.stage().isDisconnected(seat.number))
            {
                final UnsafeBuffer packet = new UnsafeBuffer(new byte[PACKET_BYTES]);
                new DetachSeatEncoder().wrapAndApplyHeader(packet, 0, new MessageHeaderEncoder())
                    .instanceId(instance.id()).userId(seat.userId).attachment(seat.attachment);
                new SeatPackets().apply(instance, 0, packet, 0, PACKET_BYTES, nowNs);
            }
        }
    }
}
