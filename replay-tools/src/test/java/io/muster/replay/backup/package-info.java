/** Tests of backups and restores, without a running cluster. */
package io.muster.replay.backup;
