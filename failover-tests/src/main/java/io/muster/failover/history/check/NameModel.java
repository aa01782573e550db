package io.muster.failover.history.check;

/** A name, which at most one client can have. The state is the client's id, or 0. */
public final class NameModel implements SequentialModel<Long, NameModel.NameCall>
{
    /**
     * A login with the name, or a logout that frees it.
     *
     * @param isTaken true if the reply was that another client has the name.
     */
    public record NameCall(boolean isEnter, long client, boolean isTaken)
    {
    }

    @Override
    public Long initialState()
    {
        return 0L;
    }

    @Override
    public Long step(final Long owner, final NameCall call, final boolean isCompleted)
    {
        if (!call.isEnter)
        {
            return owner == call.client ? 0L : null;
        }
        if (isCompleted && call.isTaken)
        {
            return owner != 0 && owner != call.client ? owner : null;
        }
        return owner == 0 || owner == call.client ? call.client : null;
    }
}
