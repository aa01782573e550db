package io.muster.master.engine.directory;

import io.muster.codecs.ClusterSetting;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.table.Tables;
import org.junit.jupiter.api.Test;

import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class NodeDirectoryTest
{
    private static final int NODES_MAX = 8;
    private static final int OUTBOX_BYTES_MAX = 4096;
    private static final Registration REGISTRATION =
        new Registration(10, "localhost:1", "localhost:2", new RolePart.SessionPart(1, 2, "localhost"));
    private static final long[] LIMITS = EngineSettings.DEFAULT.with(ClusterSetting.NODES_MAX, NODES_MAX).values();

    private final NodeDirectory nodes = new NodeDirectory(new Tables(LIMITS), OUTBOX_BYTES_MAX);

    @Test
    void shouldFindANodeUpOrDown()
    {
        final Node node = nodes.open(7, 1, REGISTRATION, 0);
        assertSame(node, nodes.byId(7));
        assertSame(node, nodes.at(0));

        nodes.takeDown(node);
        assertSame(node, nodes.byId(7));
        nodes.reopen(node, 2, REGISTRATION, 0);
        assertEquals(2, nodes.byId(7).incarnation());
        assertEquals(3, nodes.changes());
    }

    @Test
    void shouldRemoveAReplacedNodeFromEveryIndex()
    {
        for (int nodeId = 1; nodeId <= NODES_MAX; nodeId++)
        {
            nodes.open(nodeId, 1, REGISTRATION, 0);
        }
        assertTrue(nodes.isFull());
        assertThrows(IllegalStateException.class, () -> nodes.open(99, 1, REGISTRATION, 0));

        nodes.takeDown(nodes.byId(3));
        final Node node = nodes.open(99, 1, REGISTRATION, 0);
        assertEquals(2, node.slot());
        assertNull(nodes.byId(3));
        assertSame(node, nodes.byId(99));
    }

    @Test
    void shouldBehaveLikeItsRestoredSnapshot()
    {
        runRandomly(new Random(42), 10_000);

        final NodeDirectory restored = new NodeDirectory(new Tables(LIMITS), OUTBOX_BYTES_MAX);
        SlabCopy.restore(nodes.table(), restored.table());
        restored.finishRestore();
        for (Node node = restored.first(); node != null; node = restored.next(node))
        {
            node.restore(REGISTRATION);
        }

        for (int nodeId = 1_000; !nodes.isFull(); nodeId++)
        {
            assertEquals(
                nodes.open(nodeId, 1, REGISTRATION, 0).slot(), restored.open(nodeId, 1, REGISTRATION, 0).slot());
        }
        assertTrue(restored.isFull());
    }

    @Test
    void shouldAllocateNothingForAReturningNode()
    {
        runRandomly(new Random(1), 100_000); // Warms up the compiler.
        final Random random = new Random(2);

        AllocationMeter.expectNone(() -> runRandomly(random, 100_000));
    }

    @Test
    void shouldRejectInvalidChanges()
    {
        final Node node = nodes.open(1, 5, REGISTRATION, 0);

        assertThrows(IllegalStateException.class, () -> nodes.open(1, 6, REGISTRATION, 0));
        assertThrows(IllegalStateException.class, () -> nodes.reopen(node, 6, REGISTRATION, 0));
        nodes.takeDown(node);
        assertThrows(IllegalStateException.class, () -> nodes.takeDown(node));
        assertThrows(IllegalStateException.class, () -> nodes.reopen(node, 5, REGISTRATION, 0));
        assertThrows(IllegalStateException.class, () -> node.restore(new Registration(
            11, "localhost:1", "localhost:2", new RolePart.SessionPart(1, 2, "localhost"))));
    }

    private void runRandomly(final Random random, final int steps)
    {
        for (int step = 0; step < steps; step++)
        {
            final int nodeId = 1 + random.nextInt(2 * NODES_MAX);
            final Node node = nodes.byId(nodeId);
            if (node == null && !nodes.isFull())
            {
                nodes.open(nodeId, 1, REGISTRATION, step);
            }
            else if (node != null && node.isUp())
            {
                nodes.takeDown(node);
                node.setLastContact(step);
            }
            else if (node != null)
            {
                nodes.reopen(node, node.incarnation() + 1, REGISTRATION, step);
            }
        }
    }
}
