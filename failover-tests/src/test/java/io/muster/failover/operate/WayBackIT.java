package io.muster.failover.operate;

import io.muster.client.Player;
import io.muster.client.PlayerState;
import io.muster.client.account.Credential;
import io.muster.client.chat.ChatChannel;
import io.muster.client.guild.GuildChange;
import io.muster.client.request.InstanceOptions;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.LeaderboardView;
import io.muster.codecs.RefusalCode;
import io.muster.failover.fault.game.SampleCopies;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.upgrade.MusterBuilds;
import io.muster.node.Await;
import io.muster.node.version.ZipFiles;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static io.muster.failover.operate.Operator.COMMAND_S;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Until the upgrade is finalized, real nodes of a release continue what nodes of this build have begun. */
@Tag("upgrades")
@Timeout(value = 20, unit = TimeUnit.MINUTES) // May build the release.
class WayBackIT
{
    private static final Credential ADA = Credential.email("ada@example.com", "correct horse battery");
    private static final InstanceOptions HERO = InstanceOptions.DEFAULT.joinData("Ada".getBytes(US_ASCII));
    private static final Path GAMES = Path.of(System.getProperty("muster.root"), "game/src/test/resources/releases");

    private final PortBlock ports = PortBlock.claim();

    private Operator operator;
    private Path release;
    private TestCluster players;

    @BeforeEach
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) final Path folder) throws IOException
    {
        operator = new Operator(folder);
        release = MusterBuilds.released(MusterBuilds.LAST_RELEASE);
        Files.copy(GAMES.resolve(MusterBuilds.LAST_RELEASE).resolve("roll.jar"), folder.resolve("roll.jar"));
        final Map<String, byte[]> hall = new TreeMap<>();
        SampleCopies.addTo(hall, List.of("HeroHall$Type"));
        ZipFiles.write(folder.resolve("hall.jar"), hall);
        operator.runWith(release, up());
        MusterBuilds.installPresent(operator.data().resolve("builds/present"));
        players = new TestCluster(operator.cluster());
    }

    private String up()
    {
        return Operator.upCommand(ports, Operator.PATIENT) + " --set game.standbyTimeout=30s --games roll.jar" +
            " --games hall.jar --set master.createInterval=0s";
    }

    @AfterEach
    void stop()
    {
        try (ports)
        {
            CloseHelper.close(players);
            operator.downIfUp();
        }
    }

    /** Each instance is started by this build. The hall has a standby and an account, the other game rolls dice. */
    @Test
    void shouldStreamInstancesBetweenTheBuildsInBothDirections()
    {
        stopNow("game-1");
        restart("present", "game-2", "session-1", "world-1");
        final TestPlayer ada = enterHall();
        final TestPlayer bob = players.login("Bob");
        bob.player().rooms().create("roll");
        players.await(bob::isSeated, bob);
        operator.run("start game-1");

        for (int move = 1; move <= 3; move++)
        {
            for (final TestPlayer player : List.of(ada, bob))
            {
                awaitGameNodes("instances_alone", 0);
                operator.run("move " + player.player().instanceId());
            }
            train(ada, move);
            final int outputs = bob.outputs();
            send(bob, "roll");
            players.await(() -> bob.outputs() > outputs, bob);
        }

        awaitGameNodes("takeovers_total", 6);
        assertEquals(0, sumOfGameNodes("standbys_diverged_total"));
        final String replay = "replay instance data/game-2 --also data/game-1 --games roll.jar --instance " +
            bob.player().instanceId();
        Await.until(COMMAND_S, () -> "an identical replay: " + operator.execute(replay),
            () -> operator.execute(replay).exitStatus() == 0);
    }

    @Test
    void shouldContinueTheLogTheDatabasesAndTheSpoolOfThisBuild()
    {
        operator.run("down");
        operator.run(up());
        final TestPlayer ada = enterHall();
        train(ada, 1);
        useTheDatabases(ada.player());
        operator.run("snapshot");
        train(ada, 2);
        stopNow("world-1", "world-2");
        send(ada, "train");
        awaitGameNodes("spool_writes", 1);
        players.logOut();
        operator.run("down");

        operator.runWith(release, up());

        awaitGameNodes("spool_writes", 0);
        assertDatabases(3);
        operator.cluster().nodes().forEach((node) -> assertEquals(0, operator.restarts(node.name()), node::name));
    }

    private void useTheDatabases(final Player ada)
    {
        players.login("Eve", Credential.name("Eve", "staple of the stable"));
        operator.run("account grant Ada gems=50 --key the-way-back");
        resultOf(ada.guild().create("Night Owls", GuildAdmission.OPEN));
        resultOf(ada.guild().deposit("gems", 30));
        resultOf(ada.chat().send(ChatChannel.named("lobby"), "hello"));
        operator.run("account ban Eve --reason cheating --yes");
        operator.run("leaderboard put cup --rewards 1:cups=1");
        operator.run("leaderboard score cup Ada 9");
        operator.run("leaderboard close cup --yes");
        players.await(() -> operator.execute("leaderboard top cup --season 1").out().contains("Ada"));
        operator.run("store add-shard --yes");
    }

    private void assertDatabases(final long coins)
    {
        final Player ada = players.login("Ada", ADA).player();
        assertEquals(Map.of("coins", coins, "gems", 20L, "cups", 1L), resultOf(ada.store().balances()));
        players.await(() -> ada.guild().membership().isPresent());
        assertEquals(Map.of("gems", 30L), resultOf(ada.guild().balances()));
        assertEquals(List.of(GuildAction.DEPOSIT, GuildAction.CREATE),
            resultOf(ada.guild().audit("")).items().stream().map(GuildChange::action).toList());
        assertEquals("Ada",
            resultOf(ada.leaderboards().read("cup", 1, LeaderboardView.TOP, "", 9)).entries().get(0).name());
        assertTrue(operator.runWith(release, "chat history lobby").contains("hello"));
        assertEquals(RefusalCode.ACCOUNT_BANNED, players.login("Eve", Credential.name("Eve", "staple of the stable"))
            .player().account().refusal().orElseThrow().code());
    }

    private TestPlayer enterHall()
    {
        final TestPlayer ada = players.login("Ada", ADA);
        ada.player().rooms().create("hero-hall", HERO);
        players.await(() -> ada.shown().contains("Ada has level "), ada);
        return ada;
    }

    private void train(final TestPlayer hero, final int expectedCoins)
    {
        send(hero, "train");
        players.await(() -> hero.shown().contains(", coins " + expectedCoins), hero);
    }

    private void send(final TestPlayer player, final String text)
    {
        players.await(() -> player.player().state() == PlayerState.ATTACHED, player);
        player.player().input(new UnsafeBuffer(text.getBytes(US_ASCII)), 0, text.length());
    }

    private void stopNow(final String... nodes)
    {
        Stream.of(nodes).forEach((node) -> operator.run("stop " + node + " --now --yes"));
    }

    private void restart(final String build, final String... nodes)
    {
        Stream.of(nodes).forEach((node) -> operator.run("restart " + node + " --now --yes --build " + build));
    }

    private void awaitGameNodes(final String counter, final long sum)
    {
        players.await(() -> sumOfGameNodes(counter) == sum);
    }

    private long sumOfGameNodes(final String counter)
    {
        final LocalCluster cluster = operator.cluster();
        return cluster.nodes(ProcessKind.GAME).stream().filter(LocalNode::isAlive)
            .mapToLong((node) -> cluster.status(node).orElseThrow().number(counter)).sum();
    }

    private <T> T resultOf(final CompletableFuture<T> call)
    {
        players.await(call::isDone);
        return call.join();
    }
}
