package io.muster.failover.simulation.chat;

import io.muster.client.call.CallChannel;
import io.muster.client.call.CallRefusedException;
import io.muster.client.call.PendingCalls;
import io.muster.client.chat.ChatChannel;
import io.muster.client.chat.ChatListener;
import io.muster.client.chat.ChatMessage;
import io.muster.client.chat.ChatSession;
import io.muster.codecs.CallRefusedDecoder;
import io.muster.codecs.ChatAdvancedDecoder;
import io.muster.codecs.ChatEndedDecoder;
import io.muster.codecs.ChatFollowedDecoder;
import io.muster.codecs.ChatPostedDecoder;
import io.muster.codecs.ChatReadDecoder;
import io.muster.codecs.ChatStoredDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.failover.simulation.player.PlayerFacet;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.world.SimulatedWorld;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A player that reads and writes two named channels through the SDK's facet. */
final class ChatFacet implements PlayerFacet, CallChannel
{
    static final List<ChatChannel> CHANNELS = List.of(ChatChannel.named("lobby"), ChatChannel.named("trade"));

    /** Keeps the calls apart from those of the player's other facets. */
    private static final long FIRST_CALL_ID = 1L << 40;
    private static final int CALL_ID_OFFSET = MessageHeaderDecoder.ENCODED_LENGTH;

    final SimulatedPlayer player;
    final ChatSession chat;
    /** The last number that each joined channel has delivered. */
    final Map<ChatChannel, Long> positions = new LinkedHashMap<>();

    int sendsPending;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final PendingCalls calls = new PendingCalls(this);
    private final SimulatedWorld world;
    private final ChannelOrder order;

    private int sent;
    private Throwable failure;

    ChatFacet(final SimulatedPlayer player, final SimulatedWorld world, final ChannelOrder order)
    {
        this.player = player;
        this.world = world;
        this.order = order;
        chat = new ChatSession(this, calls, player.index() + 1);
    }

    @Override
    public void act(final SeededRandom random)
    {
        final ChatChannel channel = CHANNELS.get(random.below(CHANNELS.size()));
        if (!positions.containsKey(channel))
        {
            join(channel);
        }
        else if (random.perMille(50))
        {
            positions.remove(channel);
            chat.leave(channel);
        }
        send(channel);
    }

    void join(final ChatChannel channel)
    {
        chat.join(channel, new ChatListener()
        {
            @Override
            public void onMessage(final ChatMessage message)
            {
                order.onDelivered(player, positions.put(channel, message.number()), message);
            }

            @Override
            public void onEnded(final ChatChannel ended, final RefusalCode code)
            {
                positions.remove(ended);
            }
        }).thenAccept((start) -> positions.putIfAbsent(channel, start));
    }

    CompletableFuture<Long> send(final ChatChannel channel)
    {
        final String text = "message " + ++sent + " of player " + player.index();
        sendsPending++;
        return chat.send(channel, text).whenComplete((number, error) ->
        {
            sendsPending--;
            if (error == null)
            {
                order.onAcknowledged(channel, number, text);
            }
        });
    }

    @Override
    public void onFrame(final int templateId, final DirectBuffer frame)
    {
        switch (templateId)
        {
            case ChatPostedDecoder.TEMPLATE_ID -> chat.on(new ChatPostedDecoder().wrapAndApplyHeader(frame, 0, header));
            case ChatEndedDecoder.TEMPLATE_ID -> chat.on(new ChatEndedDecoder().wrapAndApplyHeader(frame, 0, header));
            case ChatAdvancedDecoder.TEMPLATE_ID ->
                chat.on(new ChatAdvancedDecoder().wrapAndApplyHeader(frame, 0, header));
            case ChatFollowedDecoder.TEMPLATE_ID, ChatStoredDecoder.TEMPLATE_ID, ChatReadDecoder.TEMPLATE_ID ->
                calls.onReply(templateId, shifted(frame, -FIRST_CALL_ID));
            case CallRefusedDecoder.TEMPLATE_ID ->
            {
                final CallRefusedDecoder refusal = new CallRefusedDecoder().wrapAndApplyHeader(frame, 0, header);
                calls.onRefused(refusal.callId() - FIRST_CALL_ID, new CallRefusedException(refusal));
            }
            default ->
            {
                // The frame belongs to another facet.
            }
        }
        rethrow();
    }

    private static DirectBuffer shifted(final DirectBuffer frame, final long shift)
    {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[frame.capacity()]);
        copy.putBytes(0, frame, 0, frame.capacity());
        copy.putLong(
            CALL_ID_OFFSET, frame.getLong(CALL_ID_OFFSET, ByteOrder.LITTLE_ENDIAN) + shift, ByteOrder.LITTLE_ENDIAN);
        return copy;
    }

    @Override
    public void poll()
    {
        calls.poll(nowNs());
        chat.poll(nowNs());
        rethrow();
    }

    /** Futures would swallow the violation of an invariant. */
    private void rethrow()
    {
        if (failure != null)
        {
            throw failure instanceof RuntimeException thrown ? thrown : new IllegalStateException(failure);
        }
    }

    @Override
    public void onWelcome(final long eventSeq)
    {
        calls.onWelcome(eventSeq);
        chat.onWelcome(eventSeq);
    }

    @Override
    public boolean isOpen()
    {
        return true;
    }

    @Override
    public long nowNs()
    {
        return world.schedule().nowNs();
    }

    @Override
    public boolean offer(final DirectBuffer message)
    {
        player.send(shifted(message, FIRST_CALL_ID), message.capacity());
        return true;
    }

    @Override
    public void onCallbackFailed(final Throwable thrown)
    {
        failure = thrown;
    }
}
