package io.muster.world.service;

import io.muster.codecs.world.ServiceCalls;
import org.agrona.concurrent.EpochClock;

import java.util.random.RandomGenerator;

/**
 * The sources of what a world node cannot compute.
 *
 * @param secrets draws the ids and the keys of calls, on any thread. Predictable only in tests.
 */
public record ServiceEnvironment(int nodeId, EpochClock clock, RandomGenerator secrets)
{
    /** Returns a new id of a call. It is above the ids of instances, and JSON carries it exactly. */
    long nextId()
    {
        return ServiceCalls.FIRST_ID | secrets.nextLong() & ServiceCalls.FIRST_ID - 1;
    }
}
