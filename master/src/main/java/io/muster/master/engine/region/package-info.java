/**
 * Regions: receives {@code SetRegion}, and sends {@code NodeLocated} to session nodes. The choice of a region for an
 * instance is in the packages {@code seat} and {@code area}, and a region that is cut off in {@code suspension}.
 * <p>
 * The engine's thread owns everything here.
 */
package io.muster.master.engine.region;
