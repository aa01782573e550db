/**
 * The library behind {@code muster log} and {@code muster replay}. Each run has one thread, which owns everything, and
 * never writes to the directories that it reads.
 */
package io.muster.replay;
