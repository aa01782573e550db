package io.muster.session.world;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CredentialConfirmedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.PlayerReplyDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ServiceRepliedDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.session.asset.BalanceNotices;
import io.muster.session.feature.CycleClock;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.nio.ByteOrder;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** Forwards the calls of players to world nodes, and the replies back, without decoding them. Allocates nothing. */
public final class CallForwarder
{
    /** Maximum length of a reply, which clients accept as one frame; a longer one is dropped. */
    private static final int REPLY_BYTES_MAX = 31 * 1024;
    private static final Flow REPLIES = Flow.of("world>player");
    private static final int CALL_ID_OFFSET = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int ATTEMPT_OFFSET = CALL_ID_OFFSET + Long.BYTES;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ServiceRepliedDecoder replied = new ServiceRepliedDecoder();
    private final UnsafeBuffer reply = new UnsafeBuffer(0, 0);
    private final CycleClock clock;
    private final WorldNodes world;
    private final PlayerPublisher publisher;
    private final BalanceNotices balances;
    private final AtomicCounter forwarded;
    private final AtomicCounter malformed;

    public CallForwarder(
        final CycleClock clock,
        final WorldNodes world,
        final PlayerPublisher publisher,
        final BalanceNotices balances,
        final AtomicCounter forwarded,
        final AtomicCounter malformed)
    {
        this.clock = clock;
        this.world = world;
        this.publisher = publisher;
        this.balances = balances;
        this.forwarded = forwarded;
        this.malformed = malformed;
    }

    /** Forwards a message for a world node. It begins with {@code callId} and {@code attempt}. */
    public void onCall(final Player player, final DirectBuffer buffer, final int offset, final int length)
    {
        final long callId = buffer.getLong(offset + CALL_ID_OFFSET, ByteOrder.LITTLE_ENDIAN);
        if (!player.state().isLoggedIn())
        {
            publisher.callRefused(player, RefusalCode.NOT_LOGGED_IN, callId);
        }
        else if (length > WorldNodes.CALL_BYTES_MAX)
        {
            publisher.callRefused(player, RefusalCode.FRAME_TOO_LARGE, callId);
        }
        else if (world.isEmpty())
        {
            world.refuse(player, callId);
        }
        else
        {
            forwarded.incrementRelease();
            balances.onCall(player);
            world.call(player, buffer.getByte(offset + ATTEMPT_OFFSET) & 0xFF, buffer, offset, length);
        }
    }

    public void on(final PlayerReplyDecoder packet)
    {
        final Player player = world.playerOf(packet.connectionId());
        packet.wrapMessage(reply);
        if (reply.capacity() > REPLY_BYTES_MAX || FRAMES.check(REPLIES, reply, 0, reply.capacity()) != RefusalCode.NONE)
        {
            malformed.increment();
        }
        else if (player != null)
        {
            if (FrameSchema.templateId(reply, 0) == CredentialConfirmedDecoder.TEMPLATE_ID)
            {
                player.login.onConfirmed(clock.nanoTime());
            }
            publisher.callReply(player, reply);
            if (FrameSchema.templateId(reply, 0) == ServiceRepliedDecoder.TEMPLATE_ID &&
                replied.wrapAndApplyHeader(reply, 0, header).changesBalances() == BooleanType.TRUE)
            {
                balances.send(player);
            }
        }
    }
}
