/**
 * The processor time for a packet of the sample arena: on Muster, on Colyseus, and on a bare Netty server, the floor.
 * {@code ArenaLoad} plays on each of them in the same way. {@code EntitiesBenchmark} measures a tick of a large typed
 * state instead. Owned by the main thread; in the process of the floor, by its one event loop.
 */
package io.muster.benchmarks.play;
