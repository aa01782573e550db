package io.muster.failover.simulation.player;

import io.muster.codecs.AttachedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NearerNodeDecoder;
import io.muster.codecs.OutputDecoder;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.ResyncDecoder;
import io.muster.codecs.SeatClosedDecoder;
import io.muster.codecs.SeatGrantedDecoder;
import io.muster.codecs.UserDescribedDecoder;
import io.muster.codecs.WelcomeDecoder;
import io.muster.codecs.match.TextHash;
import io.muster.failover.simulation.game.SentBeforeClosedArrives;
import io.muster.failover.simulation.node.SimulatedSessionNode;
import io.muster.failover.simulation.runtime.SimulationScheduler;
import org.agrona.DirectBuffer;

import java.util.List;
import java.util.function.LongPredicate;

/** Decodes the frames that players receive; also has the frame writer and the clock of all players. */
final class PlayerFrames
{
    private final PlayerFrameWriter writer = new PlayerFrameWriter();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final WelcomeDecoder welcome = new WelcomeDecoder();
    private final RefusedDecoder refused = new RefusedDecoder();
    private final SeatGrantedDecoder seatGranted = new SeatGrantedDecoder();
    private final SeatClosedDecoder seatClosed = new SeatClosedDecoder();
    private final AttachedDecoder attached = new AttachedDecoder();
    private final OutputDecoder output = new OutputDecoder();
    private final UserDescribedDecoder userDescribed = new UserDescribedDecoder();
    private final SimulationScheduler schedule;
    private final List<SimulatedSessionNode> nodes;
    private final SentBeforeClosedArrives arrivals;
    private final LongPredicate isUser;

    private long hash;

    PlayerFrames(
        final SimulationScheduler schedule,
        final List<SimulatedSessionNode> nodes,
        final SentBeforeClosedArrives arrivals,
        final LongPredicate isUser)
    {
        this.isUser = isUser;
        this.nodes = nodes;
        this.arrivals = arrivals;
        this.schedule = schedule;
    }

    long nowNs()
    {
        return schedule.nowNs();
    }

    /** True if the leading master has a user. */
    boolean isUser(final long userId)
    {
        return isUser.test(userId);
    }

    long hash()
    {
        return hash;
    }

    SentBeforeClosedArrives arrivals()
    {
        return arrivals;
    }

    PlayerFrameWriter writer()
    {
        return writer;
    }

    /** Passes a frame to the player that has received it. */
    void read(final SimulatedPlayer player, final DirectBuffer frame)
    {
        hash = TextHash.mix(hash + nowNs()) + TextHash.of(frame);
        switch (header.wrap(frame, 0).templateId())
        {
            case WelcomeDecoder.TEMPLATE_ID -> on(player, welcome.wrapAndApplyHeader(frame, 0, header));
            case RefusedDecoder.TEMPLATE_ID -> on(player, refused.wrapAndApplyHeader(frame, 0, header));
            case SeatGrantedDecoder.TEMPLATE_ID ->
                player.on(seatGranted.wrapAndApplyHeader(frame, 0, header));
            case SeatClosedDecoder.TEMPLATE_ID -> player.on(seatClosed.wrapAndApplyHeader(frame, 0, header));
            case AttachedDecoder.TEMPLATE_ID -> player.on(attached.wrapAndApplyHeader(frame, 0, header));
            case NearerNodeDecoder.TEMPLATE_ID ->
            {
                final int nodeId = new NearerNodeDecoder().wrapAndApplyHeader(frame, 0, header).nodeId();
                nodes.stream().filter((node) -> node.nodeId() == nodeId).forEach(player::moveTo);
            }
            case ResyncDecoder.TEMPLATE_ID -> player.onResync();
            case OutputDecoder.TEMPLATE_ID -> player.on(output.wrapAndApplyHeader(frame, 0, header));
            case UserDescribedDecoder.TEMPLATE_ID ->
            {
                userDescribed.wrapAndApplyHeader(frame, 0, header);
                player.onUserDescribed(userDescribed.queryId(), userDescribed.userId(), userDescribed.eventSeq());
            }
            default -> player.onOtherFrame(header.templateId(), frame);
        }
    }

    private static void on(final SimulatedPlayer player, final WelcomeDecoder message)
    {
        final byte[] key = new byte[message.keyLength()];
        message.getKey(key, 0, key.length);
        player.checkRestoredSeat(message);
        player.onWelcome(message.userId(), message.requestSeq(), message.eventSeq(), key);
    }

    private static void on(final SimulatedPlayer player, final RefusedDecoder message)
    {
        if (message.requestSeq() != 0)
        {
            player.onRequestRefused(message.eventSeq(), message.requestSeq(), message.code());
        }
        else if (message.queryId() == 0)
        {
            player.onRefused(message.code());
        }
    }
}
