package io.muster.failover.operate;

import io.muster.failover.node.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;

/** This build's cluster continues in the frozen folder of a release's cluster. */
@Tag("upgrades")
class UpFromReleaseIT extends OnFrozenFolder
{
    /** The guild has five relics, of which Lou has deposited two after the snapshot. Kim has two relics left. */
    @Test
    void shouldLetAGuildOfAClusterThatWasNotStrictWithdrawItsOldDeposits() throws IOException
    {
        unpack("92ab0af9/not-strict.zip");
        try
        {
            operator.up(ports, Stream.concat(
                Operator.PATIENT.stream(), Stream.of("master.logTerm=256k", "master.segment=256k")).toList());
            operator.awaitReady();
            players = new TestCluster(operator.cluster());
            finalizeUpgrade(7);

            assertWithdrawsRelics(5, Map.of("gold", 100L, "relic", 7L));
        }
        finally
        {
            operator.downIfUp();
        }
    }
}
