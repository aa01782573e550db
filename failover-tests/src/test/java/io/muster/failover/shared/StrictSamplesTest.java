package io.muster.failover.shared;

import io.muster.client.ticket.TicketListener;
import io.muster.client.ticket.TicketRequest;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.codecs.TicketState;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.operate.Operator;
import io.muster.node.Await;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertTrue;

@OnSharedCluster
class StrictSamplesTest implements TicketListener
{
    private final Operator operator;
    private final TestCluster players;
    private boolean isWaiting;

    StrictSamplesTest(final SharedCluster cluster)
    {
        operator = cluster.operator;
        players = cluster.players;
    }

    @Test
    void shouldSwitchOffRoomsAreasQueuesAndLeaderboardsOfSamples()
    {
        operator.run("area put porch --game lobby --capacity 9 --idle 0");
        final TestPlayer seated = players.login("Sam");
        final TestPlayer queued = players.login("Quinn");
        seated.player().areas().enter("porch");
        queued.player().tickets().submit(new TicketRequest(1, "connect-four", new PlayerAttributes()), this);
        players.await(() -> seated.isSeated() && isWaiting, seated, queued);

        operator.run("settings set master.strict true");
        try
        {
            players.await(() -> seated.closed() == SeatReason.CLOSED_BY_OPERATOR &&
                !queued.player().tickets().isOpen(), seated, queued);
            assertTrue(operator.run("match explain Quinn").contains("master.strict"));
            expectOnlyOwnGames(seated, queued);
        }
        finally
        {
            operator.run("settings set master.strict false");
            operator.run("area delete porch");
        }
        awaitSamples(true);
    }

    private void expectOnlyOwnGames(final TestPlayer one, final TestPlayer other)
    {
        one.player().areas().enter("porch");
        other.player().create("arena", 0);
        players.await(() -> one.requestRefused() == RefusalCode.GAME_TYPE_UNKNOWN &&
            other.requestRefused() == RefusalCode.GAME_TYPE_UNKNOWN, one, other);
        one.player().create(Puppet.NAME, 0);
        players.await(one::isSeated, one);
        awaitSamples(false);
    }

    private void awaitSamples(final boolean areOn)
    {
        Await.until(Operator.COMMAND_S, () -> "the lists of games and leaderboards",
            () -> operator.cluster().gameTypes().contains("arena") == areOn &&
                operator.awaitApi().get("/v1/leaderboards").toString().contains("arena") == areOn);
    }

    @Override
    public void onStatus(final TicketState state, final int waitedMs, final int expectedWaitMs)
    {
        isWaiting |= state == TicketState.WAITING;
    }
}
