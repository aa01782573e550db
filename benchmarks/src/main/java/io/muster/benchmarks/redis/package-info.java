/**
 * The Redis server that other benchmarks compare with, and a load for it. The main thread owns both.
 */
package io.muster.benchmarks.redis;
