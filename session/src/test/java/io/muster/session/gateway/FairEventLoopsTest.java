package io.muster.session.gateway;

import io.netty.channel.IoHandler;
import io.netty.channel.nio.NioIoHandler;
import org.junit.jupiter.api.Test;

import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertTrue;

class FairEventLoopsTest
{
    private static final int TASKS = 100;

    private final CompletableFuture<Integer> readsAtTheEnd = new CompletableFuture<>();
    private final FairEventLoops loops =
        new FairEventLoops(1, (executor) -> counting(NioIoHandler.newFactory().newHandler(executor)));
    private int reads;

    @Test
    void shouldReadTheSocketsWhileEachTaskBringsAnother()
    {
        loops.execute(() -> run(TASKS));
        final int counted = readsAtTheEnd.join();
        loops.shutdownGracefully(0, 1, TimeUnit.MINUTES).syncUninterruptibly();

        assertTrue(counted >= TASKS, counted + " reads");
    }

    private void run(final int left)
    {
        loops.execute(left > 0 ? () -> run(left - 1) : () -> readsAtTheEnd.complete(reads));
    }

    private IoHandler counting(final IoHandler sockets)
    {
        return (IoHandler)Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{ IoHandler.class },
            (proxy, method, arguments) ->
            {
                reads += method.getName().equals("run") ? 1 : 0;
                return method.invoke(sockets, arguments);
            });
    }
}
