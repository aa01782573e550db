/**
 * The game of the benchmarks. Each instance is owned by the thread of the game node's worker that runs it, and the
 * installer by the main thread.
 */
package io.muster.benchmarks.game;
