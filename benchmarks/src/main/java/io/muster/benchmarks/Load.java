package io.muster.benchmarks;

/** Generates load on one thread, as fast as its window allows. */
public interface Load extends AutoCloseable
{
    /** Runs one duty cycle. @return the amount of work done. */
    int poll(long nowNs);

    /** Returns the number of commands with a reply so far. */
    long commands();

    @Override
    void close();
}
