/**
 * The pages of a running cluster's masters, and commands that need nothing else. The cluster may run on this machine or
 * on others: its addresses and secrets come from the settings file of any of its processes.
 * <p>
 * Each command runs on the console's main thread.
 */
package io.muster.console.master;
