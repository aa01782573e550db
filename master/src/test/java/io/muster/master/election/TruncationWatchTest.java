package io.muster.master.election;

import io.aeron.cluster.client.ClusterEvent;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

class TruncationWatchTest
{
    @Test
    void shouldStopAReplicaThatHasAppliedRemovedEntries()
    {
        final Throwable error = TruncationWatch.escalate(truncation(784));

        assertEquals(ErrorCode.APPLIED_ENTRIES_REMOVED, CodedException.of(error).error());
        assertTrue(CodedException.isFatal(error));
    }

    @Test
    void shouldOnlyWarnOfEntriesThatWereNotCommitted()
    {
        final ClusterEvent warning = truncation(592);

        assertSame(warning, TruncationWatch.escalate(warning));
    }

    private static ClusterEvent truncation(final long commitPosition)
    {
        return new ClusterEvent("Truncating Cluster Log - memberId=1 state=CANVASS this.logLeadershipTermId=29" +
            " this.leadershipTermId=31 this.candidateTermId=33 this.commitPosition=" + commitPosition +
            " this.logPosition=" + commitPosition + " this.appendPosition=784 oldPosition=784 newPosition=592");
    }
}
