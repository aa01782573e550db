package io.muster.failover.bench.cluster;

/** A cluster whose leader changes. */
public interface BenchmarkCluster extends AutoCloseable
{
    /** Name in the status line and in the report. */
    String name();

    /** Id of the leading member, or -1. */
    int leaderId();

    /** Leadership term, or -1 if there is no leader; each election raises it. */
    long term();

    /** Sends SIGKILL, without waiting for the end of the process. */
    void kill(int memberId);

    /** Restarts a member, without waiting until it is ready. */
    void restart(int memberId);

    boolean isHealthy(int memberId);

    /** Requests another leader, and returns when the request is accepted or its result is known. */
    void handOver(int memberId);

    /** The thread that sends commands to the cluster. */
    LoadThread load();

    /** The gaps between the players' outputs, or null without players. */
    GapRecorder playGaps();

    @Override
    void close();
}
