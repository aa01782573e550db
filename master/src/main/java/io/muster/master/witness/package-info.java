/**
 * Comparison of results between the replicas: the position that each has applied, and the digest of its state there.
 * <p>
 * Sends and receives {@code Applied}. The service's thread owns everything here. The comparison only decides which
 * events may be sent, and that a replica contradicted by two others must stop (decision 0003).
 */
package io.muster.master.witness;
