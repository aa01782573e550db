/**
 * Replays one game instance in this process, from the journal that its node captured, and compares it with the live
 * run. Runs in the caller's thread, so that a breakpoint in the author's {@code Game} stops there. For the web
 * console and for the check of a new version, the games run in a child process.
 */
package io.muster.replay.instance;
