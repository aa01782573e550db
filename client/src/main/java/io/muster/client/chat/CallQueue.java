package io.muster.client.chat;

import io.muster.client.call.CallRefusedException;
import io.muster.client.call.PendingCalls;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.player.PlayerRequest;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** Starts each call after the previous one has ended, so that a repeat cannot overtake a later call. */
final class CallQueue
{
    private final Queue<Runnable> starts = new ArrayDeque<>();
    private final PendingCalls calls;
    private final int callsMax;

    /** @param callsMax a call beyond this limit fails with CALLS_TOO_MANY. */
    CallQueue(final PendingCalls calls, final int callsMax)
    {
        this.calls = calls;
        this.callsMax = callsMax;
    }

    <R> CompletableFuture<R> call(final PlayerRequest<R> message)
    {
        if (starts.size() == callsMax)
        {
            return CompletableFuture.failedFuture(new CallRefusedException(RefusalCode.CALLS_TOO_MANY));
        }
        final CompletableFuture<R> result = calls.newFuture();
        starts.add(() -> calls.start(message).handle((reply, error) ->
        {
            if (error == null)
            {
                result.complete(reply);
            }
            else
            {
                result.completeExceptionally(error);
            }
            starts.remove();
            startNext();
            return null;
        }));
        if (starts.size() == 1)
        {
            startNext();
        }
        return result;
    }

    private void startNext()
    {
        if (!starts.isEmpty())
        {
            starts.element().run();
        }
    }
}
