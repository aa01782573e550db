package io.muster.failover.shared;

import io.muster.client.account.Credential;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.operate.Operator;
import io.muster.failover.operate.StudioProject;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A service, a player and an operator change the documents that a running game has loaded read-only. */
@OnSharedCluster
class TownShopTest
{
    private static final String FORGE = """
        package games;
        import io.muster.game.service.*;
        @Service class Forge {
            @Callable void buy(Call call, int sword) { call.save(new Smithy.Sheath(sword)); }
        }
        """;

    /** For each change the game grants an asset that names the change, if the document is as the game has got it. */
    private static final String SMITHY = """
        package games;
        import io.muster.game.*;
        import io.muster.game.typed.*;
        import java.util.List;
        @Rules(name = "smithy", seatsMax = 2, requiresAccount = true)
        public class Smithy extends TypedGame<Smithy.Square> {
            @Saved record Sheath(int sword) { }
            static class Square { int changes; int sword; }
            static List<Class<?>> savedReadOnly() { return List.of(Sheath.class); }
            static List<DocumentCollection> collections() {
                return List.of(DocumentCollection.of("dye", 16).writable());
            }
            static List<String> readOnlyCollections() { return List.of("dye"); }
            @Override public void documentChanged(int seat, DocumentChange change) {
                state.changes++;
                stage.write(stage.player(seat), stage.account(seat).unchanged(change.collection(), change.name()),
                    Change.grant(change.is(Sheath.class) ?
                        "sword" + change.load(Sheath.class).sword() : change.document().text(), 1, ""));
            }
            @Override protected void update(long tick) {
                if (stage.account(0) != null) { state.sword = stage.account(0).load(Sheath.class).sword(); }
            }
        }
        """;

    private final Operator operator;
    private final TestCluster players;

    TownShopTest(final SharedCluster cluster)
    {
        operator = cluster.operator;
        players = cluster.players;
    }

    @Test
    void shouldTellTheGameOfEachChangeAcrossAMoveAndReplayIt() throws Exception
    {
        new StudioProject(operator.folder().resolve("smithy")).write("pom.xml", "<project/>")
            .write("src/main/java/games/Forge.java", FORGE).write("src/main/java/games/Smithy.java", SMITHY);
        operator.run("deploy smithy --force");
        try
        {
            players.await(() -> operator.run("services").contains("forge.buy"));
            final TestPlayer ada = players.login("Shopper", Credential.device(Credential.newDeviceSecret()));
            ada.player().rooms().create("smithy");
            players.await(ada::isSeated, ada);
            final long instanceId = ada.player().instanceId();

            buy(ada, 1);
            resultOf(ada.player().store().write("dye", "coat", 0, "red".getBytes(StandardCharsets.UTF_8)));
            awaitGrant(ada, "red");
            operator.run("move " + instanceId);
            buy(ada, 2);
            removeTheSheath(ada);
            buy(ada, 3);
            assertEquals(1, resultOf(ada.player().store().balances()).get("sword1"));

            ada.player().leave(instanceId);
            final String replay = "replay instance data/game-1 --also data/game-2 --instance " + instanceId;
            players.await(() -> !ada.isSeated() && operator.execute(replay).out().contains("state.changes = 5") &&
                operator.execute(replay).exitStatus() == 0, ada);
        }
        finally
        {
            operator.run(SharedCluster.BACK_TO_JARS);
            players.await(() -> !operator.run("services").contains("forge.buy"));
        }
    }

    private void buy(final TestPlayer ada, final int sword)
    {
        resultOf(ada.player().services().call("forge.buy", "{\"sword\":" + sword + "}"));
        awaitGrant(ada, "sword" + sword);
    }

    private void removeTheSheath(final TestPlayer ada)
    {
        final long version = resultOf(ada.player().store().read("sheath", "main")).orElseThrow().version();
        final String remove = "account remove-document Shopper sheath main --if-version ";
        assertTrue(operator.execute(remove + (version + 1)).hasError(ErrorCode.DOCUMENT_CHANGED));
        operator.run(remove + version);
        awaitGrant(ada, "sword0");
    }

    private void awaitGrant(final TestPlayer ada, final String asset)
    {
        players.await(() -> resultOf(ada.player().store().balances()).containsKey(asset), ada);
    }

    private <T> T resultOf(final CompletableFuture<T> call)
    {
        players.await(call::isDone);
        return call.join();
    }
}
