/**
 * Commands that show the operations of a cluster, cancel them, and drain nodes.
 * <p>
 * Each command runs on the console's main thread.
 */
package io.muster.console.operate.watch;
