/**
 * A small model of how a cluster of three members commits. All orders of a few steps are explored. The model shows that
 * Aeron's rule can lose acknowledged entries, and that a witness, or a check of the term, prevents it (decision 0003).
 * <p>
 * Blocked links and slow or stopped members need no steps of their own: they are members without transitions. The code
 * is pure, and runs on one thread.
 */
package io.muster.failover.rule;
