package io.muster.failover.simulation.log;

import io.muster.master.engine.settings.EngineSettings;

/**
 * The settings of a simulated cluster.
 *
 * @param engine        of all replicas.
 * @param isTermBlind   true if a leader counts the log of a member of an older term, as Aeron 1.51 does.
 * @param datagramBytes maximum length of an event batch.
 * @param witnessMax    number of positions that a witness stores.
 * @param cycleNs       maximum time between two cycles of an idle process.
 * @param isOlderBuild  true if replicas restore snapshots of schema version 0, and no game declares attributes.
 */
public record LogSettings(
    EngineSettings engine,
    boolean isTermBlind,
    int datagramBytes,
    int witnessMax,
    long cycleNs,
    boolean isOlderBuild)
{
}
