/** The commands for queues and matches. Each runs on the console's main thread. */
package io.muster.console.match;
