/** Tests of a master with three processes and a scripted node, through crashes and restarts. */
package io.muster.master.cluster;
