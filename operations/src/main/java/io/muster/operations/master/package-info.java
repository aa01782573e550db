/**
 * The pages of a running cluster's masters, on this machine or on others, and snapshots, which need nothing else.
 * <p>
 * The calling thread owns each object.
 */
package io.muster.operations.master;
