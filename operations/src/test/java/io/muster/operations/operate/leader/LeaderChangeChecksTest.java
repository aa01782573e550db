package io.muster.operations.operate.leader;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.CodedException;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.operate.leader.LeaderChangeChecks.Conditions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Master 0 leads, and master 2 is the target. */
class LeaderChangeChecksTest
{
    private static final long END = 100L << 20;

    private Conditions conditions = new Conditions(0, false, null, null);
    private final List<ObjectNode> pages = new ArrayList<>();
    private boolean isMaster1Up = true;
    private Optional<String> operation = Optional.empty();

    @BeforeEach
    void createPages()
    {
        for (int id = 0; id < 3; id++)
        {
            pages.add(new ObjectMapper().createObjectNode()
                .put("role", id == 0 ? "leader" : "follower")
                .put("leadership_term", 17)
                .put("leadership_term_ms", 60_000)
                .put("applied_position", END)
                .put("recorded_position", END)
                .put("digest_position", END)
                .put("digest", 7));
        }
    }

    private MasterStates read()
    {
        final List<MasterState> masters = new ArrayList<>();
        for (int id = 0; id < 3; id++)
        {
            final boolean isUp = id != 1 || isMaster1Up;
            masters.add(new MasterState("master-" + id, isUp ? new NodeStatus(null, pages.get(id)) : null, isUp));
        }
        return new MasterStates(masters);
    }

    private MasterStates check(final String target)
    {
        return new LeaderChangeChecks(this::read, () -> operation).await(target, conditions);
    }

    private void expectRefusal(final String sentence, final String target)
    {
        final String message = assertThrows(CodedException.class, () -> check(target)).getMessage();
        assertTrue(message.startsWith(sentence), message);
    }

    @Test
    void shouldAllowAChangeWhenAllMastersAreLevel()
    {
        assertEquals(17, check("master-2").term());
        check(null);
    }

    @Test
    void shouldRefuseAnUnknownMasterAndTheLeader()
    {
        expectRefusal("M0301 there is no master-7; there are master-0, master-1, master-2", "master-7");
        expectRefusal("M0302 master-0 leads already, for 60.0 s (term 17)", "master-0");
    }

    @Test
    void shouldRefuseWithoutALeader()
    {
        pages.get(0).put("role", "follower");
        expectRefusal("M0308 no master leads", "master-2");
    }

    @Test
    void shouldRefuseWhileAnotherMasterIsDownUnlessItIsForced()
    {
        isMaster1Up = false;
        expectRefusal("M0303 master-1 does not reply", "master-2");
        expectRefusal("M0303 master-1 does not reply", null);

        conditions = new Conditions(0, true, null, null);
        check("master-2");
        check(null);
        expectRefusal("M0303 master-1 does not reply", "master-1");
    }

    /** Operators do not trust a refusal that contradicts the table. */
    @Test
    void shouldShowTheSameDistanceInTheTableAndInTheRefusal()
    {
        pages.get(2).put("recorded_position", END - (18L << 20));
        final StringWriter table = new StringWriter();
        read().print(new PrintWriter(table, true));

        assertTrue(table.toString().contains(" 18 MiB "), table::toString);
        expectRefusal("M0304 master-2 is 18 MiB behind the leader, and catches up 0 KiB a second", "master-2");
        conditions = new Conditions(0, true, null, null);
        expectRefusal("M0304 ", "master-2");
        check("master-1");
    }

    @Test
    void shouldRefuseDuringASnapshotOrAnotherOperationAndSoonAfterAChange()
    {
        pages.get(1).put("snapshot_unfinished", 1);
        expectRefusal("M0305 ", "master-2");
        pages.get(1).put("snapshot_unfinished", 0);
        operation = Optional.of("promote op-12 (anna, since 14:02)");
        expectRefusal("M0307 promote op-12 (anna, since 14:02) is running", "master-2");
        pages.get(0).put("leadership_term_ms", 2_100);
        expectRefusal("M0306 the leader has changed 2.1 s ago; the next change is possible in 2.9 s", "master-2");
    }

    @Test
    void shouldRefuseWhenTheStateIsNotAsExpected()
    {
        conditions = new Conditions(0, false, "master-0", 17L);
        check("master-2");
        conditions = new Conditions(0, false, "master-0", 16L);
        expectRefusal("M0309 master-0 leads in term 17", "master-2");
    }

    @Test
    void shouldRefuseWhenReplicasDisagree()
    {
        pages.get(1).put("digest", 8);
        expectRefusal("M0321 master-0 and master-1 have different data", "master-2");
    }

    @Test
    void shouldWaitUntilTheChangeIsPossible()
    {
        conditions = new Conditions(60_000_000_000L, false, null, null);
        final int[] reads = {0};
        operation = Optional.of("12");
        new LeaderChangeChecks(this::read, () -> reads[0]++ == 0 ? operation : Optional.empty())
            .await("master-2", conditions);
        assertEquals(2, reads[0]);
    }
}
