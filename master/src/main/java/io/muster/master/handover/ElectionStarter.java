package io.muster.master.handover;

/** Starts an election on the leader. Tests replace it by one that has no effect. */
interface ElectionStarter extends AutoCloseable
{
    /**
     * Requests an election. Never blocks.
     *
     * @param termId the current leadership term.
     * @return false if it must be called again.
     */
    boolean fire(long termId);

    @Override
    void close();
}
