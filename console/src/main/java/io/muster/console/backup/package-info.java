/** The commands for snapshots, backups, restores and copies of the store. Each runs on the console's main thread. */
package io.muster.console.backup;
