/**
 * Captures the messages that a process receives and sends, for tools that print or replay them later.
 * <pre>
 *   agents, event loops ──> CaptureRing (one each) ──> CaptureWriter (a thread) ──> CaptureQueue (Chronicle Queue)
 *   tools <── CaptureReader <── CaptureFileReader <── the same files, written by the same build or another one
 * </pre>
 * Each thread copies its messages into a ring of its own, which never blocks: if the ring is full, messages are dropped
 * and counted. The thread of the writer empties all rings and owns the files; a short-lived thread deletes the oldest
 * files, and another compresses closed files. The reader does not need Chronicle's classes, changes nothing, and copes
 * with corrupt files.
 */
package io.muster.node.capture;
