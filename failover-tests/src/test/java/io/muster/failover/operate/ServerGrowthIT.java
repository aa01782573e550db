package io.muster.failover.operate;

import io.muster.client.Player;
import io.muster.client.account.Credential;
import io.muster.codecs.GuildAdmission;
import io.muster.failover.node.TestCluster;
import io.muster.node.Await;
import io.muster.node.NodeResources;
import io.muster.node.disk.DurableFiles;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;
import io.muster.world.sql.LocalPostgres;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The way from one server to three, by the steps of {@code docs/operating/server.md}. Each has a loopback address. */
@Tag("operators")
class ServerGrowthIT
{
    private final PortBlock ports = PortBlock.claim();
    private final NodeResources resources = new NodeResources();
    private final List<OperatedServer> three = new ArrayList<>();
    private final Credential ann = Credential.device(Credential.newDeviceSecret());
    private final String members = IntStream.range(0, 3).mapToObj((id) -> id + "=" + hostOf(id) + ":" + ports.port(0))
        .collect(Collectors.joining(","));

    @TempDir
    private Path folder;
    private long annId;
    private long guildId;

    @AfterEach
    void stop()
    {
        resources.close();
        ports.close();
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void shouldKeepAccountsCoinsGuildsAndBoardsAndThenOutlastTheLossOfAServer() throws IOException
    {
        Assumptions.assumeTrue(LocalPostgres.isInstalled(), "PostgreSQL is not installed");
        final LocalPostgres postgres = resources.add(new LocalPostgres());
        final OperatedServer one = resources.add(new OperatedServer(folder));
        fill(one.start("--first-port " + ports.port(0)).awaitReady().operator);

        grow(one, postgres.createDatabase("muster").toString(), postgres.passwordFile());
        three.forEach((server) -> server.start("--config muster.conf"));
        three.forEach(OperatedServer::awaitReady);

        final Operator operator = three.get(1).operator;
        expectAllData(operator, 500);
        operator.whilePlayersPlay(() -> Await.until(Operator.COMMAND_S, () -> "a standby", () -> hasStandby(operator)));
        joinAGameNode(operator);
        final LocalNode follower = operator.follower();
        operator.promote(follower, "promote " + follower + " --timeout 2m --yes");
        operator.run("backup run --to backups --without-store");

        final int leader = operator.cluster().awaitLeader().spec().number();
        three.get(leader).kill();
        final Operator survivor = three.get((leader + 1) % 3).operator;
        survivor.cluster().awaitLeader();
        Await.until(Operator.COMMAND_S, () -> "a grant", () ->
            survivor.execute("account grant " + annId + " coins=7 --key order-4711 --reason test").exitStatus() == 0);
        three.get(leader).start("--config muster.conf").awaitReady();
        expectAllData(three.get(leader).operator, 507);
    }

    private void fill(final Operator operator)
    {
        try (TestCluster players = new TestCluster(operator.cluster()))
        {
            final Player player = players.login("Ann", ann).player();
            annId = player.account().id();
            final CompletableFuture<Long> guild = player.guild().create("Night Watch", GuildAdmission.OPEN);
            players.await(guild::isDone);
            guildId = guild.join();
        }
        operator.run("account grant " + annId + " coins=500 --reason test");
        operator.run("leaderboard put wins --operator sum");
        operator.run("leaderboard score wins " + annId + " 1234");
    }

    private void grow(final OperatedServer one, final String url, final Path passwordFile) throws IOException
    {
        final String backup =
            one.operator.run("backup run --to moving").lines().findFirst().orElseThrow().split(" ")[1];
        one.down();
        one.operator.run("store copy --to " + url + " --password-file " + passwordFile);
        one.operator.run("restore " + backup + " --into restored --without-store --members " + members);
        Files.writeString(folder.resolve("data/conf/cluster.key"), "encryption = require\n", StandardOpenOption.APPEND);
        for (int id = 0; id < 3; id++)
        {
            three.add(resources.add(new OperatedServer(folder.resolve("machine-" + id))));
            final Path data = three.get(id).operator.data();
            Files.createDirectories(data.resolve("ratings"));
            Files.move(folder.resolve("restored/master-" + id), data.resolve("master-" + id));
            DurableFiles.copy(folder.resolve("data/conf"), data.resolve("conf"));
            Files.copy(folder.resolve("data/ratings/match-1.txt"), data.resolve("ratings/match-" + (id + 1) + ".txt"));
            final String host = " = \"" + hostOf(id) + "\"";
            Files.write(data.resolveSibling("muster.conf"), List.of(
                "master.members = \"" + members + "\"", "master.memberId = " + id,
                "store.url = \"" + url + "\"", "store.passwordFile = \"" + passwordFile + "\"",
                "accounts.url = ${store.url}", "accounts.passwordFile = ${store.passwordFile}",
                "session.host" + host, "admin.host" + host, "readApi.host" + host, "node.statusHost" + host));
        }
    }

    private void expectAllData(final Operator operator, final long coins)
    {
        try (TestCluster players = new TestCluster(operator.cluster()))
        {
            final Player player = players.login("Ann", ann).player();
            assertEquals(annId, player.account().id());
            final CompletableFuture<Map<String, Long>> balances = player.store().balances();
            players.await(balances::isDone);
            assertEquals(coins, balances.join().get("coins"));
        }
        final String guild = operator.run("guild show " + guildId);
        assertTrue(guild.contains("Night Watch") && guild.contains(String.valueOf(annId)), guild);
        final String board = operator.run("leaderboard top wins");
        assertTrue(board.matches("(?s).*\\b1,?234\\b.*") && board.contains(String.valueOf(annId)), board);
        assertTrue(operator.run("status --json").contains("world-3"));
    }

    private static boolean hasStandby(final Operator operator)
    {
        final LocalCluster cluster = operator.cluster();
        return cluster.nodes(ProcessKind.GAME).stream().flatMap((node) -> cluster.status(node).stream())
            .anyMatch((status) -> status.number("standbys") > 0);
    }

    private void joinAGameNode(final Operator operator)
    {
        final Process node = operator.start("node game --set node.id=29 --set master.members=" + members +
            " --set node.clusterKeyFile=data/conf/cluster.key --set game.spoolDir=spool").process();
        try
        {
            Await.until(Operator.COMMAND_S, () -> operator.run("nodes"),
                () -> operator.run("nodes").matches("(?s).*\\b29\\b[^\\n]*game.*"));
        }
        finally
        {
            node.destroy();
            node.onExit().join();
        }
    }

    private static String hostOf(final int memberId)
    {
        return "127.0.0." + (memberId + 1);
    }
}
