package io.muster.failover.shared;

import io.muster.client.state.Identity;
import io.muster.client.ticket.TicketListener;
import io.muster.client.ticket.TicketRequest;
import io.muster.codecs.TicketState;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.operate.Operator;
import io.muster.node.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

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

    @Test
    void shouldHonourABlockListOfUuidsAndNameAnAttributeThatNoRuleReads(@TempDir final Path directory)
        throws IOException
    {
        final Path rules = Files.writeString(directory.resolve("rules.json"), """
            {"ruleLanguageVersion": "1.0",
             "playerAttributes": [{"name": "uuid", "type": "string"}, {"name": "avoid", "type": "string_list"}],
             "teams": [{"name": "side", "minPlayers": 1, "maxPlayers": 1, "quantity": 2}],
             "rules": [{"name": "avoid", "type": "collection", "operation": "reference_intersection_count",
               "measurements": "flatten(teams[*].players.attributes[avoid])", "maxCount": 0,
               "referenceValue": "flatten(teams[*].players.attributes[uuid])"}]}""");
        final List<String> uuids = IntStream.range(0, 22).mapToObj((i) -> new UUID(-i, i).toString()).toList();
        operator.run("queue put avoiding " + rules + " --game " + Puppet.NAME);
        final TestPlayer blocking = submit("Vera", uuids.get(21), uuids.subList(0, 20));
        players.await(() -> state == TicketState.WAITING, blocking);
        state = null;
        final TestPlayer blocked = submit("Walt", uuids.get(19), List.of());
        players.await(() -> state == TicketState.WAITING, blocking, blocked);
        final TestPlayer other = submit("Xena", uuids.get(20), List.of(uuids.get(19)));
        players.await(() -> blocking.isSeated() && other.isSeated(), blocking, blocked, other);
        blocking.player().input(Puppet.bytesOf("whoami"), 0, "whoami".length());
        players.await(() -> blocking.outputs() > 0, blocking);
        final String status = operator.run("match status");
        expectListedAndExplained(blocked);
        operator.run("queue delete avoiding");

        assertFalse(blocked.isSeated());
        assertTrue(blocking.shown().contains("avoid=" + uuids.subList(0, 20)), blocking.shown());
        assertTrue(status.contains("no rule reads the attribute Level, which 3 of 3 players sent"), status);
    }

    private void expectListedAndExplained(final TestPlayer walt)
    {
        operator.awaitApi();
        final String list = operator.runRemote("match tickets avoiding");
        assertTrue(list.matches("(?s).*avoiding +match-\\d +\\d+ +Walt +waiting .*Level=1.*"), list);
        final String explanation = operator.runRemote("match explain Walt");
        assertTrue(explanation.contains("(Walt) has waited"), explanation);
        walt.player().tickets().cancel();
        players.await(() -> !walt.player().tickets().isOpen(), walt);
        Await.until(Operator.COMMAND_S, () -> "the end of the ticket",
            () -> operator.run("match explain Walt").contains("ended with TICKET_CANCELLED"));
    }

    private TestPlayer submit(final String name, final String uuid, final List<String> avoided)
    {
        final TestPlayer player = players.login(name);
        player.player().tickets().submit(new TicketRequest(1, "avoiding",
            new PlayerAttributes().string("uuid", uuid).strings("avoid", avoided).number("Level", 1)),
            new TicketListener()
            {
                @Override
                public void onStatus(final TicketState newState, final int waitedMs, final int expectedWaitMs)
                {
                    state = newState;
                }
            });
        return player;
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
