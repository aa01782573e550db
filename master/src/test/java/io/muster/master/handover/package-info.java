/** Tests of the change of the leader, without Aeron Cluster. */
package io.muster.master.handover;
