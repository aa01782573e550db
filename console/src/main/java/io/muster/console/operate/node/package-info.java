/** The commands that start, stop, restart, replace and roll nodes. Each runs on the console's main thread. */
package io.muster.console.operate.node;
