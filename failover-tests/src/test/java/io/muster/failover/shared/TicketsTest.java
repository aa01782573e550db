package io.muster.failover.shared;

import io.muster.client.state.Identity;
import io.muster.client.ticket.TicketListener;
import io.muster.client.ticket.TicketRequest;
import io.muster.codecs.TicketState;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.operate.Operator;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** A ticket from the SDK to the game. Its listener throws when the match is found. */
@OnSharedCluster
class TicketsTest implements TicketListener
{
    private static final String QUEUE = "puppets";

    private final Operator operator;
    private final TestCluster players;
    private final IllegalStateException failure = new IllegalStateException("a fault of the application");
    private TicketState state;
    private String restored;
    private long matchId;

    TicketsTest(final SharedCluster cluster)
    {
        operator = cluster.operator;
        players = cluster.players;
    }

    @Test
    void shouldMatchTheTicketOfARestartedClientAndPassItToTheGame()
    {
        final Path rules = Path.of(System.getProperty("muster.root"), "docs/examples/duel.json");
        operator.run("queue put " + QUEUE + " " + rules + " --game " + Puppet.NAME);
        final TestPlayer first = players.login("Tilda");
        first.player().tickets().submit(new TicketRequest(7, QUEUE,
            new PlayerAttributes().string("role", "tank").joinData("red".getBytes(StandardCharsets.UTF_8))), this);
        players.await(() -> state == TicketState.WAITING, first);
        final Identity identity = players.identity(first);
        first.player().close();

        final TestPlayer again = players.restart(identity);
        again.player().tickets().listen(this);
        players.await(() -> restored != null, again);
        players.login("Ulrich").player().tickets()
            .submit(new TicketRequest(1, QUEUE, new PlayerAttributes()), new TicketListener() {});
        assertSame(failure, assertThrows(IllegalStateException.class, () -> players.await(() -> false, again)));
        players.await(again::isSeated, again);
        assertFalse(again.player().tickets().isOpen());
        again.player().input(Puppet.bytesOf("whoami"), 0, "whoami".length());
        players.await(() -> again.outputs() > 0, again);
        operator.run("queue delete " + QUEUE);

        assertEquals("7 in [puppets]", restored);
        assertEquals("Tilda match=" + matchId + " queue=puppets code= ticket={role=tank} data=red", again.shown());
    }

    @Override
    public void onStatus(final TicketState newState, final int waitedMs, final int expectedWaitMs)
    {
        state = newState;
    }

    @Override
    public void onRestored(final long ticketId, final List<String> queues)
    {
        restored = ticketId + " in " + queues;
    }

    @Override
    public void onMatchFound(final long foundMatchId, final String queue, final int team, final String region)
    {
        matchId = foundMatchId;
        throw failure;
    }
}
