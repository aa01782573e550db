package io.muster.failover.rule;

/** Rules for which positions a leader counts, and when it acknowledges a command to a client. */
public enum CommitRule
{
    /** Every reported position counts, also that of a log of an older term. Committed entries are acknowledged. */
    AERON,
    /** The position of a member whose log is of an older term does not count. */
    TERM_CHECK,
    /**
     * Positions count as in Aeron. An entry is acknowledged once another member has applied it with the same result.
     */
    WITNESSED
}
