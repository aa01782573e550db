package io.muster.session.gateway;

import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;

import java.util.concurrent.Executor;

/**
 * Event loops that read their sockets after each round of tasks. Netty's own loops run tasks for up to a second while
 * new tasks arrive. A busy node always has further outputs to write, so inputs would wait that long.
 */
final class FairEventLoops extends MultiThreadIoEventLoopGroup
{
    FairEventLoops(final int count, final IoHandlerFactory handlers)
    {
        super(count, new DefaultThreadFactory("gateway"), handlers);
    }

    @Override
    protected IoEventLoop newChild(final Executor executor, final IoHandlerFactory handlers, final Object... args)
    {
        return new SingleThreadIoEventLoop(this, executor, handlers)
        {
            @Override
            protected boolean runAllTasks(final long timeoutNs)
            {
                return runScheduledAndExecutorTasks(1);
            }
        };
    }
}
