package io.muster.failover.fault.soak;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.environment.FaultyCluster;

import java.util.function.Function;

/**
 * A fault or an operation of the soak.
 *
 * @param part      what it takes away or locks. Disturbances of one part never overlap.
 * @param injection as {@link Fault#inject}.
 */
record Disturbance(Part part, String name, Function<FaultyCluster, String> injection)
{
    enum Part
    {
        MASTERS, SESSION_NODES, GAME_NODES, MATCH_NODES, WORLD_NODES, SERVERS, DATABASE, VERSIONS, BACKUPS
    }

    static Disturbance of(final Part part, final Fault fault)
    {
        return new Disturbance(part, fault.name(), fault::inject);
    }
}
