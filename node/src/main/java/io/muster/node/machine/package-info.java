/**
 * The machine or container that a process runs in: its memory, its shared memory, and files that others left there.
 * Everything is read at startup, by the main thread.
 */
package io.muster.node.machine;
