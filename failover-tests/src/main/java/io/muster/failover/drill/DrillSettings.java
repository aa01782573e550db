package io.muster.failover.drill;

import io.muster.failover.fault.Fault;

import java.util.List;
import java.util.Map;

/**
 * The settings of a drill.
 *
 * @param faults     to inject, in this order.
 * @param isAll      true if all faults were selected.
 * @param seconds    for which each fault is repeated.
 * @param injections least number of injections of each fault, even if they take longer.
 * @param players    that play meanwhile; a quarter as many more only send queries.
 * @param masters    3 or 5.
 * @param hasFronts  true if session nodes and game nodes run in front processes.
 * @param overrides  settings of the masters that differ from the defaults.
 */
record DrillSettings(
    List<Fault> faults,
    boolean isAll,
    int seconds,
    int injections,
    int players,
    int masters,
    boolean hasFronts,
    Map<String, String> overrides)
{
}
