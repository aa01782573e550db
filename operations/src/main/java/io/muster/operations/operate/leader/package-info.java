/** The preconditions of a change of the leader, and its request. The calling thread owns each object. */
package io.muster.operations.operate.leader;
