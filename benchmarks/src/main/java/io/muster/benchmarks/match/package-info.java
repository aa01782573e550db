/**
 * Measures matchmaking: passes over large pools, a queue under a steady load, a real cluster, and a billion tickets.
 * One thread runs each measurement.
 */
package io.muster.benchmarks.match;
