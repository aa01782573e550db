package io.muster.bots.load;

/** The replies whose response times are measured. */
public enum ResponseKind
{
    /** From an input to the output that acknowledges it. */
    INPUT,
    /** From a create, join, leave or logout to the reply of the master. */
    REQUEST,
    /** From a query to its result, with retries. */
    QUERY,
    /** From the start of a login, or from the loss of a connection, to the Welcome. */
    LOGIN
}
