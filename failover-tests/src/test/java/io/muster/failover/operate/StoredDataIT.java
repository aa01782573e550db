package io.muster.failover.operate;

import io.muster.bots.account.CoinCounts;
import io.muster.build.FirstStart;
import io.muster.client.Player;
import io.muster.client.account.Credential;
import io.muster.client.request.InstanceOptions;
import io.muster.client.store.Rating;
import io.muster.client.ticket.TicketListener;
import io.muster.client.ticket.TicketRequest;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.codecs.samples.ConnectFourMoveEncoder;
import io.muster.codecs.samples.MessageHeaderEncoder;
import io.muster.console.report.LedgerCheck;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.game.samples.HeroHall;
import io.muster.node.Await;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import static io.muster.failover.operate.Operator.COMMAND_S;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The data of accounts on a cluster of {@code up}, across a restart and while the database rejects writes. */
@Tag("operators")
class StoredDataIT
{
    private static final String QUEUE = "connect-four";

    @AutoClose
    private final PortBlock ports = PortBlock.claim();
    private Operator operator;

    @BeforeEach
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) final Path folder)
    {
        operator = new Operator(folder);
        FirstStart.run(() -> operator.up(ports));
    }

    @AfterEach
    void stop()
    {
        operator.downIfUp();
    }

    @Test
    void shouldKeepTheRatingAndTheDocumentsOfAnAccountAcrossARestart()
    {
        final Credential device = Credential.device(Credential.newDeviceSecret());
        final Rating rated;
        try (TestCluster players = new TestCluster(operator.cluster()))
        {
            final TestPlayer ada = players.login("Ada", device);
            resultOf(players, ada.player().store().write(HeroHall.NOTES, "map", 0, new byte[] { 'x' }));
            playAMatch(players, ada, players.login("Visitor"));
            Await.until(COMMAND_S, () -> "a rating", () -> ratingOf(players, ada.player()).isPresent());
            rated = ratingOf(players, ada.player()).orElseThrow();
        }

        operator.run("down");
        operator.up(ports);

        try (TestCluster players = new TestCluster(operator.cluster()))
        {
            final Player ada = players.login("Ada", device).player();
            assertEquals(1, rated.games());
            assertEquals(Optional.of(rated), ratingOf(players, ada));
            assertEquals("x", resultOf(players, ada.store().read(HeroHall.NOTES, "map")).orElseThrow().text());
            assertTrue(operator.run("account show " + ada.account().id()).contains(QUEUE));
        }
    }

    @Test
    void shouldParkOneOwnerUntilAnOperatorRetriesOrSkipsItsWrite() throws SQLException
    {
        try (TestCluster players = new TestCluster(operator.cluster()))
        {
            final TestPlayer ada = enterHall(players, "Ada");
            final long owner = ada.player().account().id();
            final String reject = "CREATE TRIGGER reject BEFORE INSERT ON store_ledger WHEN NEW.owner = " + owner +
                " BEGIN SELECT RAISE(ABORT, 'a constraint of the studio'); END";
            execute(reject);
            train(ada);
            awaitParked(players, owner);
            final HeroAccount other = new HeroAccount(operator);
            other.earnACoin();
            assertEquals(1, other.coins());

            execute("DROP TRIGGER reject");
            operator.run("store retry " + owner);
            players.await(() -> ada.shown().contains(", coins 1"), ada);

            execute(reject);
            train(ada);
            awaitParked(players, owner);
            execute("DROP TRIGGER reject");
            operator.run("store skip " + owner + " --confirm " + owner);
            assertFalse(operator.run("store parked").contains(String.valueOf(owner)));
            assertEquals(Map.of("coins", 1L), resultOf(players, ada.player().store().balances()));
        }
    }

    @Test
    void shouldStoreTheWriteOfAKilledGameNodeOnceAfterItsRestart() throws SQLException
    {
        try (TestCluster players = new TestCluster(operator.cluster()))
        {
            final TestPlayer ada = enterHall(players, "Ada");
            execute("CREATE TRIGGER reject BEFORE INSERT ON store_ledger BEGIN SELECT RAISE(ABORT, 'no'); END");
            train(ada);
            awaitParked(players, ada.player().account().id());

            execute("DROP TRIGGER reject");
            operator.cluster().nodes(ProcessKind.GAME)
                .forEach((node) -> node.process().ifPresent(ProcessHandle::destroyForcibly));

            Await.until(COMMAND_S, () -> "the coin",
                () -> !resultOf(players, ada.player().store().balances()).isEmpty());
            assertEquals(List.of(), LedgerCheck.of(operator.cluster(), CoinCounts.of(1, 0, 1)).failures());
        }
    }

    @Test
    void shouldParkAWriteThatIsAheadOfARestoredStore() throws SQLException, IOException
    {
        final Path backup = operator.folder().resolve("backup.db");
        final long owner;
        try (TestCluster players = new TestCluster(operator.cluster()))
        {
            final TestPlayer ada = enterHall(players, "Ada");
            owner = ada.player().account().id();
            execute("VACUUM INTO '" + backup + "'");
            train(ada);
            players.await(() -> ada.shown().contains(", coins 1"), ada);
            execute("CREATE TRIGGER reject BEFORE INSERT ON store_ledger BEGIN SELECT RAISE(ABORT, 'no'); END");
            train(ada);
            awaitParked(players, owner);
            operator.execute("down");
        }
        final Path store = operator.folder().resolve("data/store");
        Files.deleteIfExists(store.resolve("store.db-wal"));
        Files.deleteIfExists(store.resolve("store.db-shm"));
        Files.write(store.resolve("store.db"), Files.readAllBytes(backup));
        operator.up(ports);

        Await.until(COMMAND_S, () -> "a parked write", () -> operator.execute("store parked").out().contains("OLDER"));
        operator.run("store skip " + owner + " --confirm " + owner);
        Await.until(COMMAND_S, () -> "empty spools", () -> operator.cluster().nodes(ProcessKind.GAME).stream()
            .allMatch((node) -> operator.cluster().status(node).orElseThrow().number("spool_writes") == 0));
        assertEquals(List.of(), LedgerCheck.of(operator.cluster(), CoinCounts.of(0, 0, 0)).failures());
    }

    /** Each player drops discs into a column of its own, so the first one to move wins. */
    private static void playAMatch(final TestCluster players, final TestPlayer... both)
    {
        for (final TestPlayer player : both)
        {
            player.player().tickets().submit(new TicketRequest(1, QUEUE, new PlayerAttributes()), new TicketListener()
            {
                @Override
                public void onProposed(final int answerWithinMs)
                {
                    player.player().tickets().answer(true);
                }
            });
        }
        players.await(() -> both[0].isSeated() && both[1].isSeated(), both);
        final UnsafeBuffer move = new UnsafeBuffer(new byte[64]);
        while (both[0].isSeated())
        {
            final int outputs = both[0].outputs();
            for (final TestPlayer player : both)
            {
                player.player().input(move, 0, new ConnectFourMoveEncoder()
                    .wrapAndApplyHeader(move, 0, new MessageHeaderEncoder()).column((short)player.player().seat())
                    .limit());
            }
            players.await(() -> both[0].outputs() > outputs || !both[0].isSeated(), both);
        }
    }

    private static TestPlayer enterHall(final TestCluster players, final String name)
    {
        final TestPlayer player = players.login(name, Credential.device(Credential.newDeviceSecret()));
        player.player().rooms().create("hero-hall",
            InstanceOptions.DEFAULT.joinData(name.getBytes(StandardCharsets.UTF_8)));
        players.await(() -> player.shown().startsWith(name + " has level "), player);
        return player;
    }

    private static void train(final TestPlayer player)
    {
        final byte[] train = "train".getBytes(StandardCharsets.UTF_8);
        player.player().input(new UnsafeBuffer(train), 0, train.length);
    }

    private void awaitParked(final TestCluster players, final long owner)
    {
        players.await(() -> operator.cluster().nodes(ProcessKind.GAME).stream()
            .flatMap((node) -> operator.cluster().status(node).stream())
            .anyMatch((status) -> status.number("spool_parked_owners") == 1));
        final String parked = operator.execute("store parked").out();
        assertTrue(parked.contains(String.valueOf(owner)) && parked.contains("STORE_REJECTED"), parked);
    }

    private void execute(final String sql) throws SQLException
    {
        final Path file = operator.folder().resolve("data/store/store.db");
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
            Statement statement = connection.createStatement())
        {
            statement.execute(sql);
        }
    }

    private static Optional<Rating> ratingOf(final TestCluster players, final Player player)
    {
        return resultOf(players, player.store().rating(QUEUE));
    }

    private static <T> T resultOf(final TestCluster players, final CompletableFuture<T> call)
    {
        players.await(call::isDone);
        return call.join();
    }
}
