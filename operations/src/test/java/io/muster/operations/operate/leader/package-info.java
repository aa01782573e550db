/** Tests of the preconditions and of the measurement of a change of the leader. */
package io.muster.operations.operate.leader;
