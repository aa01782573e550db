package io.muster.game.call;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RunCallEncoder;
import io.muster.codecs.Trigger;
import io.muster.game.runner.CallResult;
import io.muster.game.runner.ServiceSet;
import io.muster.game.service.Call;
import io.muster.game.service.Callable;
import io.muster.game.service.Service;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.Semaphore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(60)
class PendingRunTest
{
    /** Stands for a class that another thread loads. */
    private static final Object LOADING = new Object();
    private static final Semaphore ENTERED = new Semaphore(0);

    private PendingRun run;
    private Thread thread;

    @Service
    static final class Shop
    {
        @Callable
        int load(final Call call)
        {
            ENTERED.release();
            synchronized (LOADING)
            {
                return 1;
            }
        }

        @Callable
        void hang(final Call call) throws InterruptedException
        {
            ENTERED.release();
            new Semaphore(0).acquire();
        }
    }

    @Test
    void shouldGiveMoreTimeToARunThatHasHardlyHadAProcessor() throws InterruptedException
    {
        synchronized (LOADING)
        {
            start("shop.load", Thread.State.BLOCKED);
            assertFalse(run.expire(1));
        }
        thread.join();

        assertEquals(CallResult.NONE, run.result.code());
    }

    @Test
    void shouldFailSuchARunAfterItsLastPeriod()
    {
        synchronized (LOADING)
        {
            start("shop.load", Thread.State.BLOCKED);
            assertFalse(run.expire(1));
            assertFalse(run.expire(2));
            assertTrue(run.expire(3));
        }

        assertEquals("CALL_FAILED", run.result.code());
    }

    @Test
    void shouldFailAndInterruptAWaitingRunAfterItsFirstPeriod() throws InterruptedException
    {
        start("shop.hang", Thread.State.WAITING);

        assertTrue(run.expire(1));
        thread.join();
        assertEquals("CALL_FAILED", run.result.code());
    }

    private void start(final String method, final Thread.State state)
    {
        final RunCallEncoder message = new RunCallEncoder()
            .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
            .accountId(1).trigger(Trigger.PLAYER);
        message.balancesCount(0);
        message.collectionsCount(0);
        message.documentsCount(0);
        message.name(method).arguments("{}");
        run = new PendingRun(message.buffer().byteArray(), 0, (answered) -> {});
        run.services = ServiceSet.of(Shop.class);
        thread = new Thread(run::run);
        thread.start();
        ENTERED.acquireUninterruptibly();
        while (thread.getState() != state)
        {
            Thread.yield();
        }
    }
}
