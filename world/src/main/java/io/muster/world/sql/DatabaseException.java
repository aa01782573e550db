package io.muster.world.sql;

/** A failed request to a database. Its message contains neither a password nor the values of a statement. */
public final class DatabaseException extends RuntimeException
{
    private static final long serialVersionUID = 1;

    private final Failure failure;

    /** The meaning of an error for the caller. Only after UNKNOWN may something have been changed. */
    public enum Failure
    {
        /** The database is unreachable, read-only, full or otherwise unable to serve anybody. */
        AWAY,
        /** Another transaction was in the way. The request may succeed at once if it is repeated. */
        CONTENDED,
        /** The commit got no reply, so it may have happened. */
        UNKNOWN,
        /** A row with this key exists. */
        DUPLICATE_KEY,
        /** The database refuses these values, and would do so again. */
        REJECTED,
        /** The database refuses the user or its password. */
        PASSWORD_WRONG
    }

    public DatabaseException(final Failure failure, final String message, final Throwable cause)
    {
        super(message, cause);
        this.failure = failure;
    }

    public Failure failure()
    {
        return failure;
    }

    /** True if the request itself is the cause, and not the state of the database. */
    public boolean isRejected()
    {
        return failure == Failure.REJECTED || failure == Failure.DUPLICATE_KEY;
    }
}
