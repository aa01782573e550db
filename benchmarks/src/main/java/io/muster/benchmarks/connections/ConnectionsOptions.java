package io.muster.benchmarks.connections;

import java.util.Map;

/**
 * The settings of {@code muster bench connections}.
 *
 * @param connections    connections that stay open.
 * @param joinsPerSecond players that log in and take a seat each second, while the others stay connected.
 * @param seconds        duration of each measurement.
 * @param nodeSettings   settings of all nodes that differ from the defaults.
 */
record ConnectionsOptions(int connections, int joinsPerSecond, int seconds, Map<String, String> nodeSettings)
{
}
