package io.muster.failover.shared;

import io.muster.failover.node.TestPlayer;
import io.muster.failover.operate.Operator;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.ProcessKind;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@OnSharedCluster
class MoveTest
{
    @Test
    void shouldKeepTheSeatOfAnInstanceThatMovesThereAndBack(final SharedCluster cluster)
    {
        final Operator operator = cluster.operator;
        final TestPlayer mia = cluster.players.login("Mia");
        mia.player().rooms().create("lobby");
        cluster.players.await(mia::isSeated, mia);
        final long instanceId = mia.player().instanceId();

        operator.run("move " + instanceId);
        assertHears(cluster, mia, guest(cluster, "Ben", instanceId));
        operator.runRemote("move " + instanceId);
        assertHears(cluster, guest(cluster, "Cat", instanceId), mia);

        final List<Operator.CommandOutput> named =
            Stream.of("game-1", "game-1").map((to) -> operator.execute("move " + instanceId + " --to " + to)).toList();
        assertTrue(named.get(1).hasError(ErrorCode.MOVE_REFUSED), named::toString);
        assertTrue(named.get(1).err().contains("ALREADY_THERE"), named::toString);
        assertEquals(instanceId, mia.player().instanceId());
        assertTrue(operator.cluster().nodes(ProcessKind.GAME).stream().anyMatch((node) ->
            operator.cluster().status(node).orElseThrow().number("saved_games") > 0), "the lobby is durable");

        final String replay = "replay instance data/game-1 --also data/game-2 --instance " + instanceId;
        Await.until(60, () -> "an identical replay: " + operator.execute(replay),
            () -> operator.execute(replay).exitStatus() == 0);
    }

    private static TestPlayer guest(final SharedCluster cluster, final String name, final long instanceId)
    {
        final TestPlayer guest = cluster.players.login(name);
        guest.player().join(instanceId);
        cluster.players.await(guest::isSeated, guest);
        return guest;
    }

    /** The lobby passes on one line a second of each player, so each player speaks once. */
    private static void assertHears(final SharedCluster cluster, final TestPlayer listener, final TestPlayer speaker)
    {
        final String text = "hello from " + speaker.player().seat();
        final DirectBuffer line = Puppet.bytesOf(text);
        speaker.player().input(line, 0, line.capacity());
        cluster.players.await(() -> listener.shown().contains(text), listener, speaker);
    }
}
