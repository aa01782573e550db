package io.muster.master.witness;

/** A majority agrees on a result that differs from this replica's. Its state is wrong, and it must stop. */
public final class DivergenceException extends IllegalStateException
{
    private static final long serialVersionUID = 1;

    private final long agreedPosition;

    DivergenceException(
        final long position,
        final int memberId,
        final int otherMemberId,
        final long digest,
        final long agreedPosition)
    {
        super("at position " + position + " members " + memberId + " and " + otherMemberId + " agree on digest " +
            Long.toHexString(digest) + ", but this replica has another; it stops to recover from snapshot and log");
        this.agreedPosition = agreedPosition;
    }

    /** Returns the last position at which a majority had the result of this replica. */
    public long agreedPosition()
    {
        return agreedPosition;
    }
}
