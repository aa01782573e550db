package io.muster.world.leaderboard;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A loop over steps that complete later. A chain of futures over all steps would overflow the stack. */
final class AsyncLoop
{
    private AsyncLoop()
    {
    }

    /** Repeats a step until it returns false or fails. */
    static CompletableFuture<Void> run(final Supplier<CompletableFuture<Boolean>> step)
    {
        final CompletableFuture<Void> end = new CompletableFuture<>();
        resume(step, CompletableFuture.completedFuture(true), end);
        return end;
    }

    private static void resume(
        final Supplier<CompletableFuture<Boolean>> step,
        final CompletableFuture<Boolean> previous,
        final CompletableFuture<Void> end)
    {
        CompletableFuture<Boolean> last = previous;
        while (last.isDone() && !last.isCompletedExceptionally() && last.join())
        {
            last = last.thenCompose((ignored) -> step.get());
        }

        last.whenComplete((hasMore, error) ->
        {
            if (error != null)
            {
                end.completeExceptionally(error);
            }
            else if (hasMore)
            {
                resume(step, previous, end);
            }
            else
            {
                end.complete(null);
            }
        });
    }
}
