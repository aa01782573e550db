/**
 * Shows the versions of all processes, and ends an upgrade.
 * <p>
 * Each command runs on the console's main thread.
 */
package io.muster.console.upgrade;
