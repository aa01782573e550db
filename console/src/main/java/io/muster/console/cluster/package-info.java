/** The options that select a cluster, and its overview. Owned by the thread of the command. */
package io.muster.console.cluster;
