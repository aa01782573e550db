/**
 * Moves leadership to another replica on request, without a restart. The service's thread owns it.
 * <p>
 * Aeron Cluster has no function for this. An operator's request is an entry of the log, so every replica learns the
 * chosen one at the same position. Then the leader starts an election, in which the chosen replica is the first
 * candidate. All rules of Raft apply to it, so a wrong choice costs time and never data.
 * <p>
 * If no election begins, the leader requests it again until the operation times out. No replica stops for a handover.
 */
package io.muster.master.handover;
