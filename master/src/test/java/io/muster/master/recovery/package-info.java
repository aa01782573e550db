/** Tests of the recovery of a replica's state. */
package io.muster.master.recovery;
