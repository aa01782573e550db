/**
 * {@code muster bench replay}: measures reading, checking and replaying a log that it generates itself. Owned by the
 * tool's only thread; the archive that records the log has threads of its own.
 */
package io.muster.replay.bench;
