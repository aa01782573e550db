/**
 * {@code muster bench store}: measures writes beside plain JDBC, the time that a load adds to a join, and the memory of
 * a world node. The main thread owns everything but the connections of the plain writes, and the game in a game node.
 */
package io.muster.benchmarks.store;
