/**
 * Generates the log of {@code muster bench replay}. Owned by the tool's only thread; the archive that records the log
 * has threads of its own.
 */
package io.muster.replay.bench;
