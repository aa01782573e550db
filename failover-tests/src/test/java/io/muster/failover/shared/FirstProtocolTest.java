package io.muster.failover.shared;

import io.muster.failover.compatibility.Version1PlayerTest;

/** Players of the first release play on the shared cluster. */
@OnSharedCluster
class FirstProtocolTest extends Version1PlayerTest
{
    FirstProtocolTest(final SharedCluster cluster)
    {
        super(cluster.operator.cluster().playerEndpoints());
    }
}
