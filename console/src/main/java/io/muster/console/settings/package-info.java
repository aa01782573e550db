/**
 * Lists the settings of all processes, and changes those of the cluster.
 * <p>
 * Each command runs on the console's main thread.
 */
package io.muster.console.settings;
