package io.muster.failover.sdk;

/** Carries out the steps of {@code client/scenarios.txt} with one SDK. */
public interface Driver extends AutoCloseable
{
    /** Returns a short name that begins with that of the SDK: java, ts or cs. */
    String name();

    /** Returns the result of a step. The step {@code end} logs all players out. */
    String execute(String step);

    @Override
    void close();
}
