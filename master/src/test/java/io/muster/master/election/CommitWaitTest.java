package io.muster.master.election;

import io.aeron.cluster.client.ClusterEvent;
import io.aeron.logbuffer.FragmentHandler;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class CommitWaitTest
{
    private int passed;
    private final CommitWait wait = new CommitWait();
    private final FragmentHandler handler = wait.before((buffer, offset, length, frame) -> passed++);

    @Test
    void shouldBeginTheElectionAgainOnlyAfterALongWait()
    {
        receiveAt(false, 1_000);
        receiveAt(true, 1_000 + CommitWait.WAIT_MAX_MS);
        assertThrows(ClusterEvent.class, () -> receiveAt(true, 1_001 + CommitWait.WAIT_MAX_MS));
        receiveAt(false, 1_002 + CommitWait.WAIT_MAX_MS);

        assertEquals(3, passed);
    }

    private void receiveAt(final boolean isWaiting, final long cycleMs)
    {
        wait.onCycle(isWaiting, cycleMs);
        handler.onFragment(null, 0, 0, null);
    }
}
