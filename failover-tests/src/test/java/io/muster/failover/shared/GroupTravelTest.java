package io.muster.failover.shared;

import io.muster.client.party.PartyOptions;
import io.muster.codecs.SeatReason;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.operate.Operator;
import io.muster.game.typed.wire.Mirror;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A party goes from a town into its own dungeon and home, while a stranger stays in the town. */
@OnSharedCluster
class GroupTravelTest
{
    private final Operator operator;
    private final TestCluster players;

    GroupTravelTest(final SharedCluster cluster)
    {
        operator = cluster.operator;
        players = cluster.players;
    }

    @Test
    void shouldReturnADeclinedPartyAndThenTakeItThroughItsDungeon()
    {
        operator.run("area put village --game village --capacity 8 --idle 0");
        final TestPlayer[] all = Stream.of("Greta", "Hugo", "Ilse").map(players::login).toArray(TestPlayer[]::new);
        final TestPlayer leader = all[0];
        final TestPlayer member = all[1];
        final Mirror town = all[2].mirrorStates();
        Stream.of(all).forEach((it) -> it.player().areas().enter("village"));
        leader.player().party().create(PartyOptions.DEFAULT.open());
        players.await(() -> leader.player().party().current().isPresent(), all);
        member.player().party().joinByCode(leader.player().party().current().orElseThrow().code());
        players.await(() -> member.player().party().current().isPresent() && town.state().containsKey("gold") &&
            Stream.of(all).allMatch(TestPlayer::isSeated), all);
        final long townId = leader.player().instanceId();

        send(leader, town.input("descend", Map.of("depth", 1), 0));
        players.await(() -> has(town, "refusals", 2) && isBack(leader, townId) && isBack(member, townId), all);
        assertTrue(has(town, "gold", 0), "a declined party has found gold");

        send(leader, town.input("descend", Map.of("depth", 5), 0));
        players.await(() -> has(town, "gold", 2 * 5 * 2) && isBack(leader, townId) && isBack(member, townId), all);
        assertNull(all[2].closed(), "the stranger has left the town");
        operator.run("area delete village");
    }

    private static boolean isBack(final TestPlayer player, final long townId)
    {
        return player.closed() == SeatReason.TRANSFERRED && player.player().instanceId() == townId;
    }

    private static void send(final TestPlayer player, final DirectBuffer input)
    {
        player.player().input(input, 0, input.capacity());
    }

    private static boolean has(final Mirror mirror, final String field, final int value)
    {
        return Integer.valueOf(value).equals(mirror.state().get(field));
    }
}
