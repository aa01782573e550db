package io.muster.failover.history.record;

/** Kinds of operations. */
public enum OperationKind
{
    /** Log in with a name, which only one client can have. */
    ENTER,
    /** Log out, and give up the name and the seat. */
    LOG_OUT,
    /** Create an instance, with a seat in it. */
    CREATE,
    /** Join an instance. */
    JOIN,
    /** Leave an instance. */
    LEAVE,
    /** Removal of a user by its game. There is no reply if the user has already left. */
    KICK,
    /** Query a user. */
    READ_USER,
    /** Query the instances with a free seat. */
    READ_INSTANCES;

    /** True if the operation changes nothing. */
    public boolean isRead()
    {
        return this == READ_USER || this == READ_INSTANCES;
    }
}
