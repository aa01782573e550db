/**
 * Seeding of a replica that has no log, or a log that the others can no longer continue. Before it joins, the replica
 * waits until the others commit without it, and copies the leader's newest snapshot and the log since. It gives up the
 * votes that it may have cast before (decision 0009).
 * <p>
 * Receives the status pages of the other replicas and the copied files. The startup thread owns everything here, and
 * nothing here runs after startup. A replica never joins while its log may be incomplete.
 */
package io.muster.master.seed;
