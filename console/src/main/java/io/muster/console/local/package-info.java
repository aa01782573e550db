/** The commands for the cluster of {@code up}, and its admin API. Each runs on the console's main thread. */
package io.muster.console.local;
