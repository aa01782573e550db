/** Tests of replicas with slow, full, purged, corrupt or empty disks. */
package io.muster.master.cluster.disk;
