package io.muster.world.service;

import io.muster.codecs.world.ServiceCalls;
import io.muster.world.outside.Outside;
import org.agrona.concurrent.EpochClock;

import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * The sources of what a world node cannot compute.
 *
 * @param secrets  draws the ids and the keys of calls. Predictable only in tests.
 * @param searcher keeps the indexes of lists. It runs its tasks in their order.
 */
public record ServiceEnvironment(
    int nodeId, EpochClock clock, RandomGenerator secrets, Outside outside, Executor searcher)
{
    /** Creates an environment without hosts, stores and threads. */
    public ServiceEnvironment(final int nodeId, final EpochClock clock, final RandomGenerator secrets)
    {
        this(nodeId, clock, secrets, Outside.NONE, Runnable::run);
    }

    /** Returns a new id of a call. It is above the ids of instances, and JSON carries it exactly. */
    long nextId()
    {
        return ServiceCalls.FIRST_ID | secrets.nextLong() & ServiceCalls.FIRST_ID - 1;
    }
}
