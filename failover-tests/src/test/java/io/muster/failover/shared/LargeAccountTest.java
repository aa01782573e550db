package io.muster.failover.shared;

import io.muster.client.account.Credential;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.operate.Operator;
import io.muster.failover.operate.StudioProject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** An account with 5,000 kinds of asset, whose balances fit into no packet. */
@OnSharedCluster
@Tag("operators")
class LargeAccountTest
{
    private static final int KINDS = 5_000;
    private static final String ALBUM = """
        package games;
        import io.muster.game.service.*;
        @Service class Album {
            @Callable void collect(Call call, int first) {
                for (int i = first; i < first + 500; i++) { call.grant("c".repeat(44) + i, 1); }
            }
            @Callable java.util.Map<String, Long> cards(Call call) { return call.balances(); }
        }
        """;
    private static final String TABLE = """
        package games;
        import io.muster.game.typed.*;
        @Rules(name = "cardtable", seatsMax = 2, usesStore = true, requiresAccount = true)
        public class Table extends TypedGame<Table.Count> {
            static class Count { int kinds; }
            @Override protected void update(long tick) {
                if (stage.player(0) != null) { state.kinds = stage.player(0).account().balances().size(); }
            }
        }
        """;

    private final Operator operator;
    private final TestCluster players;

    LargeAccountTest(final SharedCluster cluster)
    {
        operator = cluster.operator;
        players = cluster.players;
    }

    @Test
    void shouldListExportSeatMoveAndReplayTheAccount() throws Exception
    {
        new StudioProject(operator.folder().resolve("album")).write("pom.xml", "<project/>")
            .write("src/main/java/games/Album.java", ALBUM).write("src/main/java/games/Table.java", TABLE);
        operator.run("deploy album --force");
        try
        {
            players.await(() -> operator.run("services").contains("album.collect"));
            final TestPlayer ada = players.login("Collector", Credential.device(Credential.newDeviceSecret()));
            for (int first = 0; first < KINDS; first += 500)
            {
                resultOf(ada.player().services().call("album.collect", "{\"first\":" + first + "}"));
            }

            assertEquals(KINDS, resultOf(ada.player().store().balances()).size());
            assertEquals(KINDS, kindsIn(resultOf(ada.player().services().call("album.cards", "{}"))));
            final String order = "call album.cards --account Collector --key all-the-cards";
            assertEquals(KINDS, kindsIn(operator.run(order)));
            assertEquals(KINDS, kindsIn(operator.runRemote(order)));
            assertEquals(KINDS, kindsIn(operator.run("account export Collector")));
            playInAGameThatMoves(ada);
        }
        finally
        {
            operator.run(SharedCluster.BACK_TO_JARS);
            players.await(() -> !operator.run("services").contains("album.collect"));
        }
    }

    private void playInAGameThatMoves(final TestPlayer ada)
    {
        ada.player().rooms().create("cardtable");
        players.await(ada::isSeated, ada);
        final long instanceId = ada.player().instanceId();
        operator.run("move " + instanceId);
        ada.player().leave(instanceId);
        final String replay = "replay instance data/game-1 --also data/game-2 --instance " + instanceId;
        players.await(() -> !ada.isSeated() && operator.execute(replay).out().contains("state.kinds = " + KINDS) &&
            operator.execute(replay).exitStatus() == 0, ada);
    }

    private static long kindsIn(final String text)
    {
        return Pattern.compile("c{44}\\d+").matcher(text).results().map(MatchResult::group).distinct().count();
    }

    private <T> T resultOf(final CompletableFuture<T> call)
    {
        players.await(call::isDone);
        return call.join();
    }
}
