package io.muster.failover.history;

import java.util.concurrent.TimeUnit;

/** The settings of a {@link HistoryLoad}, read once. Only {@link #members} has no default. */
public final class HistorySettings
{
    /** The replicas, in the format of {@code master.members}. */
    public String members = "";

    /** Number of clients, each a session node of its own, 1 to 32. */
    public int clients = 8;

    /** The file with the key of the cluster, or empty. */
    public String clusterKeyFile = "";

    /** The first node id of the load, which uses one for each client and one for its game node. */
    public int firstNodeId = 9_000;

    /** Seats of an instance: few, so that clients compete for them. */
    public int seatsMax = 3;

    /** Datagram length, as in the cluster. */
    public String mtu = "8k";

    /** Seed of the clients' choices. */
    public long seed = System.nanoTime();

    /** Pause of a client after each operation. */
    public long restNs = TimeUnit.MILLISECONDS.toNanos(2);

    /** Maximum number of operations, since they are stored in memory. */
    public int operationsMax = 2_000_000;

    /** Minimum number of acknowledgements: with fewer, a run proves nothing. */
    public int acknowledgedMin = 1_000;
}
