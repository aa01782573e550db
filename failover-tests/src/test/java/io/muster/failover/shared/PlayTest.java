package io.muster.failover.shared;

import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@OnSharedCluster
class PlayTest
{
    @Test
    void shouldSeatPlayersAndCarryTheOutputsOfTheirGame(final SharedCluster cluster)
    {
        final TestCluster players = cluster.players;
        final TestPlayer eva = players.login("Eva");
        final TestPlayer tom = players.login("Tom");

        eva.player().rooms().create("connect-four");
        players.await(eva::isSeated, eva);
        tom.player().join(eva.player().instanceId());

        players.await(() -> tom.isSeated() && tom.outputs() > 0 && eva.outputs() > 0, eva, tom);
        assertEquals(eva.player().instanceId(), tom.player().instanceId());
        assertNotEquals(eva.player().seat(), tom.player().seat());
    }

    @Test
    void shouldPlayGamesThatTicketsHaveMatched(final SharedCluster cluster)
    {
        cluster.operator.whilePlayersPlay(8, List.of("connect-four"), () -> {});

        final String status = cluster.operator.run("match status");
        final String explain = status.replaceFirst("(?s).*muster (match explain \\d+).*", "$1");
        final String explanation = cluster.operator.run(explain);
        assertTrue(explanation.contains("SimilarRating: rating differs by"), explanation);
    }
}
