package io.muster.benchmarks;

/** Generates load for a cluster on one thread, as fast as its window allows or at a fixed rate. */
public interface ClusterLoad extends Load
{
    /** True if the measurement can start. */
    boolean isReady();

    /** Sets the maximum number of commands per second; 0: limited by the window only. */
    void setRate(int commandsPerSecond, long nowNs);
}
