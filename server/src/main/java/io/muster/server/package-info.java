/**
 * The server: one process with a node of each kind. Its main thread starts and closes it. Each node starts on a thread
 * of its own, and then runs as it does in a process of its own.
 */
package io.muster.server;
