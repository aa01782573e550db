package io.muster.session.player;

import io.muster.codecs.AccountAcceptedEncoder;
import io.muster.codecs.AttachedEncoder;
import io.muster.codecs.AuthenticatedDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.FoundEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.MoveToNodeEncoder;
import io.muster.codecs.NearerNodeEncoder;
import io.muster.codecs.RecordsFoundDecoder;
import io.muster.codecs.RecordsReader;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatAttachedDecoder;
import io.muster.codecs.UserDescribedEncoder;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.codecs.UserFoundDecoder;
import io.muster.codecs.UserMessageDecoder;
import io.muster.codecs.WelcomeEncoder;
import io.muster.codecs.world.LoginIds;
import io.muster.node.play.Delivery;
import io.muster.session.frame.PlayFrames;
import io.muster.session.frame.RefusalPublisher;
import io.muster.session.ring.OutboundRings;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.nio.ByteOrder;

import static io.muster.codecs.MessageHeaderEncoder.ENCODED_LENGTH;

/**
 * Sends messages to players. Owned by the session agent's thread; allocates nothing.
 * <p>
 * If the ring to the event loop is nearly full, an output is dropped and counted, since the game node sends it again.
 * All other messages must arrive. If the ring is full, the connection is marked to be closed; the player reconnects,
 * and the master sends them again.
 */
public final class PlayerPublisher
{
    /** Maximum length of an output's payload; longer ones are dropped. */
    public static final int PAYLOAD_BYTES_MAX = 4096;

    /** Maximum length of a query's result that is forwarded unread; the query of a longer one is refused. */
    public static final int RESULT_BYTES_MAX = 4096;

    /** The detail of a refused call that has none. */
    public static final DirectBuffer NO_DETAIL = new UnsafeBuffer(new byte[0]);

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final WelcomeEncoder welcome = new WelcomeEncoder();
    private final AccountAcceptedEncoder accountAccepted = new AccountAcceptedEncoder();
    private final FoundEncoder found = new FoundEncoder();
    private final RecordsReader records = new RecordsReader();
    private final UserDescribedEncoder userDescribed = new UserDescribedEncoder();
    private final PlayFrames playFrames = new PlayFrames();
    private final AttachedEncoder attached = new AttachedEncoder();
    private final MoveToNodeEncoder moveToNode = new MoveToNodeEncoder();
    private final NearerNodeEncoder nearerNode = new NearerNodeEncoder();

    private final OutboundRings outbound;
    private final RefusalPublisher refusals;
    private final int heartbeatMs;
    private final AtomicCounter outputsDropped;

    public PlayerPublisher(
        final OutboundRings outbound,
        final RefusalPublisher refusals,
        final int heartbeatMs,
        final AtomicCounter outputsDropped)
    {
        this.outbound = outbound;
        this.refusals = refusals;
        this.heartbeatMs = heartbeatMs;
        this.outputsDropped = outputsDropped;
    }

    /** Sends Welcome: the user is logged in. */
    public void welcome(
        final Player player, final UserEnteredDecoder event, final byte[] key, final long keyExpiresMs)
    {
        final int index =
            claim(player, ENCODED_LENGTH + WelcomeEncoder.BLOCK_LENGTH + WelcomeEncoder.keyHeaderLength() + key.length);
        if (index == 0)
        {
            return;
        }
        welcome.wrapAndApplyHeader(outbound.buffer(), index, header)
            .userId(event.userId())
            .keyExpiresMs(keyExpiresMs)
            .requestSeq(event.requestSeq())
            .eventSeq(event.eventSeq())
            .instanceId(event.instanceId())
            .heartbeatMs(heartbeatMs)
            .seat(event.seat())
            .seatsMax(event.seatsMax())
            .loginId(player.accountId == 0 ? 0 : LoginIds.of(event.keyGeneration()))
            .checksTypes(BooleanType.TRUE)
            .keepsTicket(event.keepsTicket() == BooleanType.TRUE ? BooleanType.TRUE : BooleanType.FALSE)
            .resumed(event.resumed());
        GameTypes.put(
            outbound.buffer(),
            welcome.offset() + WelcomeEncoder.gameTypeEncodingOffset(),
            GameTypes.head(event.buffer(), event.offset() + UserEnteredDecoder.gameTypeEncodingOffset()),
            GameTypes.tail(event.buffer(), event.offset() + UserEnteredDecoder.gameTypeEncodingOffset()));
        welcome.putKey(key, 0, key.length);
        outbound.commit();
    }

    /** Sends AccountAccepted: the credential is valid. @param token a view of the token of the packet. */
    public void accountAccepted(
        final Player player, final AuthenticatedDecoder packet, final byte[] name, final DirectBuffer token)
    {
        final int index = claim(player, ENCODED_LENGTH + AccountAcceptedEncoder.BLOCK_LENGTH +
            AccountAcceptedEncoder.nameHeaderLength() + name.length + AccountAcceptedEncoder.tokenHeaderLength() +
            token.capacity());
        if (index > 0)
        {
            accountAccepted.wrapAndApplyHeader(outbound.buffer(), index, header)
                .callId(packet.callId())
                .accountId(packet.accountId())
                .tokenExpiresMs(packet.tokenExpiresMs())
                .isCreated(packet.isCreated())
                .putName(name, 0, name.length)
                .putToken(token, 0, token.capacity());
            outbound.commit();
        }
    }

    /** Refuses a call or a login to an account. */
    public void callRefused(final Player player, final RefusalCode code, final long callId)
    {
        callRefused(player, code, callId, 0, NO_DETAIL);
    }

    /** Refuses a call or a login to an account. @param untilMs the epoch time at which the reason ends, or 0. */
    public void callRefused(
        final Player player, final RefusalCode code, final long callId, final long untilMs, final DirectBuffer detail)
    {
        final int index = claim(player, RefusalPublisher.CALL_REFUSED_BYTES + detail.capacity());
        if (index > 0)
        {
            refusals.callRefused(outbound.buffer(), index, code, callId).untilMs(untilMs)
                .putDetail(detail, 0, detail.capacity());
            outbound.commit();
        }
    }

    /** Forwards the reply of a world node unread. Drops it if the ring is nearly full, since the call is repeated. */
    public void callReply(final Player player, final DirectBuffer reply)
    {
        trySend(player, reply, reply.capacity());
    }

    /** Forwards a mailbox message. */
    public void forward(final Player player, final UserMessageDecoder event)
    {
        final int length = event.messageLength();
        final int offset = event.limit() + UserMessageDecoder.messageHeaderLength();
        final int index = claim(player, length);
        if (index > 0)
        {
            outbound.buffer().putBytes(index, event.buffer(), offset, length);
            outbound.commit();
        }
    }

    /** Sends a message that is already encoded. */
    public void send(final Player player, final DirectBuffer message, final int length)
    {
        final int index = claim(player, length);
        if (index > 0)
        {
            outbound.buffer().putBytes(index, message, 0, length);
            outbound.commit();
        }
    }

    /** Sends an encoded message that can be sent later instead. Returns false if the ring is nearly full. */
    public boolean trySend(final Player player, final DirectBuffer message, final int length)
    {
        final int index =
            player.closeCode == RefusalCode.NONE ? outbound.claimDroppable(player.connectionId, length) : 0;
        if (index > 0)
        {
            outbound.buffer().putBytes(index, message, 0, length);
            outbound.commit();
        }

        return index > 0;
    }

    /** Refuses a frame that is neither a request nor a query. */
    public void refused(final Player player, final RefusalCode code)
    {
        refused(player, code, 0, 0, RefusalPublisher.NO_TEXT);
    }

    /** Refuses a login. @param text from an operator; replaces the standard sentence unless it is empty. */
    public void loginRefused(final Player player, final RefusalCode code, final DirectBuffer text)
    {
        refused(player, code, 0, 0, text);
    }

    /** Refuses a request. */
    public void requestRefused(final Player player, final RefusalCode code, final long requestSeq)
    {
        refused(player, code, requestSeq, 0, RefusalPublisher.NO_TEXT);
    }

    /** Refuses a query. */
    public void queryRefused(final Player player, final RefusalCode code, final long queryId)
    {
        refused(player, code, 0, queryId, RefusalPublisher.NO_TEXT);
    }

    /** Forwards the result of a query unread, with the player's own number of the query. */
    public void queryResult(
        final Player player, final long queryId, final DirectBuffer result, final int offset, final int length)
    {
        final int index = claim(player, length);
        if (index > 0)
        {
            outbound.buffer().putBytes(index, result, offset, length);
            outbound.buffer().putLong(index + ENCODED_LENGTH, queryId, ByteOrder.LITTLE_ENDIAN);
            outbound.commit();
        }
    }

    /** Sends the result of a search. Its columns are those that {@code QueryPublisher} requests. */
    public void found(final Player player, final long queryId, final RecordsFoundDecoder result)
    {
        records.wrap(result);
        final int index = claim(player, ENCODED_LENGTH + FoundEncoder.BLOCK_LENGTH +
            FoundEncoder.InstancesEncoder.sbeHeaderSize() +
            records.count() * FoundEncoder.InstancesEncoder.sbeBlockLength());
        if (index == 0)
        {
            return;
        }
        final FoundEncoder.InstancesEncoder target = found.wrapAndApplyHeader(outbound.buffer(), index, header)
            .queryId(queryId)
            .position(result.position())
            .instancesCount(records.count());
        while (records.next())
        {
            target.next()
                .instanceId(records.number(0))
                .seatsTaken((short)records.number(1))
                .seatsMax((short)records.number(2));
        }
        outbound.commit();
    }

    /** Sends the state of the player's own user. */
    public void userDescribed(final Player player, final long queryId, final UserFoundDecoder result)
    {
        final int index = claim(player, ENCODED_LENGTH + UserDescribedEncoder.BLOCK_LENGTH);
        if (index > 0)
        {
            userDescribed.wrapAndApplyHeader(outbound.buffer(), index, header)
                .queryId(queryId)
                .position(result.position())
                .userId(result.userId())
                .requestSeq(result.requestSeq())
                .eventSeq(result.eventSeq())
                .instanceId(result.instanceId())
                .seat(result.seat());
            outbound.commit();
        }
    }

    /** Forwards an output or a state. Drops it if the ring is nearly full, since the game node sends it again. */
    public void deliver(final Player player, final Delivery delivery)
    {
        final boolean isSendable = player.closeCode == RefusalCode.NONE && delivery.length <= PAYLOAD_BYTES_MAX;
        final int index = isSendable ? outbound.claimDroppable(player.connectionId, PlayFrames.lengthOf(delivery)) : 0;
        if (index == 0)
        {
            outputsDropped.increment();
            return;
        }
        playFrames.encode(player.seat.instanceId, delivery, outbound.buffer(), index);
        outbound.commit();
    }

    /** Asks the event loop to offer the player's socket to the worker of its instance. */
    public void lend(final Player player)
    {
        outbound.lend(player.connectionId, player);
    }

    /** Sends Attached: the game node accepts inputs. */
    public void attached(final Player player, final SeatAttachedDecoder packet)
    {
        final int index = claim(player, ENCODED_LENGTH + AttachedEncoder.BLOCK_LENGTH);
        if (index > 0)
        {
            attached.wrapAndApplyHeader(outbound.buffer(), index, header)
                .instanceId(packet.instanceId())
                .ackedInputSeq(packet.ackedInputSeq())
                .ackedOutputSeq(packet.ackedOutputSeq()) .ackedStateSeq(packet.ackedStateSeq())
                .code(packet.code());
            outbound.commit();
        }
    }

    /** Sends the list of session nodes. */
    public void sessionNodes(final Player player, final SessionNodeList nodes)
    {
        final int index = claim(player, nodes.encodedLength());
        if (index > 0)
        {
            nodes.encode(outbound.buffer(), index);
            outbound.commit();
        }
    }

    /** Names the session node to which the player shall connect when this one closes the connection. */
    public void moveToNode(final Player player, final int nodeId, final int delayMs)
    {
        final int index = claim(player, ENCODED_LENGTH + MoveToNodeEncoder.BLOCK_LENGTH);
        if (index > 0)
        {
            moveToNode.wrapAndApplyHeader(outbound.buffer(), index, header).nodeId(nodeId).delayMs(delayMs);
            outbound.commit();
        }
    }

    /** Names the node that runs the player's instance in its own process. */
    public void nearerNode(final Player player, final int nodeId)
    {
        final int index = claim(player, ENCODED_LENGTH + NearerNodeEncoder.BLOCK_LENGTH);
        if (index > 0)
        {
            nearerNode.wrapAndApplyHeader(outbound.buffer(), index, header).nodeId(nodeId);
            outbound.commit();
        }
    }

    /**
     * Requests the event loop to close the connection with the code {@code closing}. Returns false if the ring is full.
     */
    public boolean close(final Player player)
    {
        return outbound.close(player.connectionId, player.closeCode,
            RefusalPublisher.sentenceOf(player.closeCode, player.closeText));
    }

    private void refused(
        final Player player, final RefusalCode code, final long requestSeq, final long queryId, final DirectBuffer text)
    {
        final int index = claim(player, RefusalPublisher.refusedLength(code, text));
        if (index > 0)
        {
            refusals.refused(outbound.buffer(), index, code, text)
                .requestSeq(requestSeq)
                .queryId(queryId);
            outbound.commit();
        }
    }

    /**
     * Claims space for a message that must arrive. If the ring is full, marks the player to be closed and returns 0.
     */
    private int claim(final Player player, final int length)
    {
        if (player.closeCode != RefusalCode.NONE)
        {
            return 0;
        }
        final int index = outbound.claim(player.connectionId, length);
        if (index == 0)
        {
            player.closeCode = RefusalCode.CONSUMER_TOO_SLOW;
        }
        return index;
    }
}
