package io.muster.failover.history.check;

/**
 * An operation of a client on one key.
 *
 * @param operation       the operation, with its result if there was a reply.
 * @param isCompleted true if there was a reply; if not, the operation may have been applied, or may still be.
 * @param returnedNs time of the reply; {@link Long#MAX_VALUE} without one.
 */
public record Call<T>(T operation, boolean isCompleted, long invokedNs, long returnedNs)
{
    public static <T> Call<T> completed(final T operation, final long invokedNs, final long returnedNs)
    {
        return new Call<>(operation, true, invokedNs, returnedNs);
    }

    public static <T> Call<T> pending(final T operation, final long invokedNs)
    {
        return new Call<>(operation, false, invokedNs, Long.MAX_VALUE);
    }
}
