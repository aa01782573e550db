/**
 * Detection of disk failures. The replicas exchange their recorded positions. A leader whose disk lags behind a quorum
 * stops itself (decision 0008).
 * <p>
 * Sends and receives {@code Recorded} through the witness channel. The service's thread owns this package, and no
 * disk can block it. Followers never stop because of a slow disk, nor does a leader whose followers are as slow.
 */
package io.muster.master.disk;
