package io.muster.client.wire;

import io.muster.client.SessionNode;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@SuppressWarnings("deprecation")
class KnownNodesTest
{
    private static final int PLAYERS = 3_000;

    private final SessionNode first = new SessionNode(1, "10.0.0.1", 7_000);
    private final List<SessionNode> others = List.of(
        new SessionNode(2, "10.0.0.2", 7_000),
        new SessionNode(3, "10.0.0.3", 7_000),
        new SessionNode(4, "10.0.0.3", 7_001));
    private final Random random = new Random(Long.getLong("seed", 7));

    /** Otherwise the next node would receive all players of a stopped one at the same time, and fail too. */
    @Test
    void shouldSpreadThePlayersOfAStoppedNodeOverAllOthers()
    {
        final KnownNodes nodes = new KnownNodes(List.of(first), 1);
        nodes.update(others, 0);

        final int[] players = new int[5];
        for (int i = 0; i < PLAYERS; i++)
        {
            players[nodes.other(first, random).nodeId()]++;
        }
        assertEquals(0, players[1]);
        for (final SessionNode other : others)
        {
            assertTrue(players[other.nodeId()] > PLAYERS / 4, other + " got " + players[other.nodeId()]);
        }
    }

    @Test
    void shouldTryTheOnlyNodeAgain()
    {
        assertEquals(first, new KnownNodes(List.of(first), 1).other(first, random));
    }
}
