package io.muster.session.lag;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Delays the data of a channel in both directions, and drops some datagrams. On a connection a lost packet arrives a
 * round trip and a tick later, as after a fast retransmission, and holds up all later data.
 */
final class LagHandler extends ChannelDuplexHandler
{
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Queue<Delayed> inbound = new ArrayDeque<>();
    private final Queue<Delayed> outbound = new ArrayDeque<>();
    private final long roundTripNs;
    private final int lossPercent;
    private final boolean isDatagram;

    private record Delayed(long dueNs, Runnable action)
    {
    }

    LagHandler(final long roundTripNs, final int lossPercent, final boolean isDatagram)
    {
        this.roundTripNs = roundTripNs;
        this.lossPercent = lossPercent;
        this.isDatagram = isDatagram;
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object message)
    {
        if (!delay(context, inbound, isLost(), () -> context.fireChannelRead(message).fireChannelReadComplete()))
        {
            ReferenceCountUtil.release(message);
        }
    }

    @Override
    public void channelInactive(final ChannelHandlerContext context)
    {
        // The pipeline is taken apart next, so the last data cannot wait.
        while (!inbound.isEmpty())
        {
            inbound.remove().action.run();
        }
        context.fireChannelInactive();
    }

    @Override
    public void write(final ChannelHandlerContext context, final Object message, final ChannelPromise promise)
    {
        if (!delay(context, outbound, isLost(), () -> context.writeAndFlush(message, promise)))
        {
            ReferenceCountUtil.release(message);
            promise.trySuccess();
        }
    }

    @Override
    public void close(final ChannelHandlerContext context, final ChannelPromise promise)
    {
        delay(context, outbound, false, () -> context.close(promise));
    }

    private boolean isLost()
    {
        return ThreadLocalRandom.current().nextInt(100) < lossPercent;
    }

    /** Returns false for a datagram that is lost. */
    private boolean delay(
        final ChannelHandlerContext context, final Queue<Delayed> queue, final boolean isLost, final Runnable action)
    {
        if (isLost && isDatagram)
        {
            return false;
        }
        final long delayNs = roundTripNs / 2 + (isLost ? roundTripNs + TICK_NS : 0);
        queue.add(new Delayed(System.nanoTime() + delayNs, action));
        context.executor().schedule(() ->
        {
            while (!queue.isEmpty() && System.nanoTime() - queue.element().dueNs >= 0)
            {
                queue.remove().action.run();
            }
        }, delayNs, TimeUnit.NANOSECONDS);
        return true;
    }
}
