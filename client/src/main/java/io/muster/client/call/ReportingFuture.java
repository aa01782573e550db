package io.muster.client.call;

import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A future that reports the exception of a callback at the end of a chain. A plain future only stores that exception in
 * the stage of the callback, which applications usually drop.
 */
final class ReportingFuture<T> extends CompletableFuture<T>
{
    private final Thread owner;
    private final CallChannel channel;

    /** @param owner the thread that polls. Exceptions on other threads are only stored. */
    ReportingFuture(final Thread owner, final CallChannel channel)
    {
        this.owner = owner;
        this.channel = channel;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture()
    {
        return new ReportingFuture<>(owner, channel);
    }

    @Override
    public CompletableFuture<Void> thenAccept(final Consumer<? super T> action)
    {
        final CallbackStage stage = new CallbackStage();
        return stage.is(super.thenAccept((result) -> stage.run(() -> action.accept(result))));
    }

    @Override
    public CompletableFuture<Void> thenRun(final Runnable action)
    {
        return thenAccept((ignored) -> action.run());
    }

    @Override
    public CompletableFuture<T> whenComplete(final BiConsumer<? super T, ? super Throwable> action)
    {
        final CallbackStage stage = new CallbackStage();
        return stage.is(super.whenComplete((result, failure) -> stage.run(() -> action.accept(result, failure))));
    }

    private final class CallbackStage
    {
        /** Null while the callback of a completed future runs. Its caller then gets the failed stage at once. */
        private CompletableFuture<?> future;

        <U> CompletableFuture<U> is(final CompletableFuture<U> stage)
        {
            future = stage;
            return stage;
        }

        void run(final Runnable callback)
        {
            try
            {
                callback.run();
            }
            catch (final Throwable failure)
            {
                if (Thread.currentThread() == owner && future != null && future.getNumberOfDependents() == 0)
                {
                    channel.onCallbackFailed(failure);
                }
                throw failure;
            }
        }
    }
}
