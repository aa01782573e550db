package io.muster.failover.fault.dungeon;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.client.simulation.PlayerSimulationSettings;
import io.muster.client.simulation.bot.BotRun;
import io.muster.console.create.NewCommand;
import io.muster.console.load.BotScriptFile;
import io.muster.console.report.ScriptSummary;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.game.LoseGameNode;
import io.muster.failover.fault.store.StoreFault;
import io.muster.node.Await;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.DirectCluster;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.FileTrees;
import io.muster.operations.progress.WaitNotice;
import io.muster.server.project.Project;
import io.muster.server.release.Release;
import org.agrona.CloseHelper;
import picocli.CommandLine;

import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;

/**
 * Kills a game node and the leader, and deploys a version, while parties go from the town into their dungeons and back.
 * The script of the project checks that no party is split and that loot is saved once. The ledger of each player checks
 * its seats against the master.
 */
public final class DungeonRounds implements StoreFault
{
    private static final int BOTS = 100;
    private static final long ROUND_MAX_MS = 180_000;
    private static final long FINISH_S = 80;

    private final StoreFault gameKill = LoseGameNode.killed();
    private Path folder;
    private Release first;
    private Release second;
    private BotScriptFile script;
    private BotRun bots;

    @Override
    public String name()
    {
        return "dungeon";
    }

    @Override
    public String description()
    {
        return "SIGKILL of a game node and the leader, and a deployment, while " + BOTS + " bots play the dungeon";
    }

    @Override
    public boolean takesDatabaseAway()
    {
        return false;
    }

    @Override
    public int injectionsMax()
    {
        return 1;
    }

    @Override
    public List<String> expectedLogLines()
    {
        return Stream.concat(gameKill.expectedLogLines().stream(), Stream.of("\\[\\w+ instance=.*] INFO .*")).toList();
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        try
        {
            folder = Files.createTempDirectory("muster-dungeon-");
            final Path project = folder.resolve("crawl");
            final CommandLine create = new CommandLine(new NewCommand()).setOut(new PrintWriter(Writer.nullWriter()));
            IneffectiveFaultException.unless(
                create.execute(project.toString(), "--template", "dungeon") == 0, "the project was not created");
            first = build(project, 1);
            second = build(project, 2);
            script = new BotScriptFile(project.resolve("src/test/java/games/crawl/Adventurer.java"));
            bots = script.load(new OutputStreamWriter(System.out, StandardCharsets.UTF_8));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        plan.storing().matching();
    }

    /** A dungeon with one room and a weak boss makes rounds short, so that the faults meet parties on their way. */
    private Release build(final Path project, final int number) throws IOException
    {
        final Path file = project.resolve("config/balance.json");
        final ObjectNode balance = ((ObjectNode)JSON.readTree(file.toFile())).put("rooms", 1).put("waves", 1);
        balance.withObject("/monsters/LICH").put("hp", 100 * number);
        Files.writeString(file, balance.toString());
        return new Release(
            Project.of(project, project.resolve("target/bots"), false).build("", folder.resolve(number + ".jar")));
    }

    @Override
    public void setUp(final FaultyCluster cluster)
    {
        deploy(cluster, first);
    }

    @Override
    public void preparePlayers(final PlayerSimulationSettings players)
    {
        StoreFault.super.preparePlayers(players);
        players.bots = bots;
        players.players = BOTS;
        players.requestLoadPlayers = 0;
        players.finishMaxNs = TimeUnit.SECONDS.toNanos(FINISH_S);
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        awaitRounds("before the faults");
        final String takeovers = gameKill.inject(cluster);
        cluster.awaitAllHealthy();
        cluster.kill(cluster.awaitLeader());
        cluster.awaitAllHealthy();
        awaitRounds("after the kills");
        deploy(cluster, second);
        awaitRounds("after the deployment");
        return takeovers;
    }

    /** Each bot visits the shrine once in each round. */
    private void awaitRounds(final String when)
    {
        final long before = visits();
        IneffectiveFaultException.unless(
            Await.within(ROUND_MAX_MS, () -> visits() >= before + BOTS), "the bots made no round " + when);
    }

    private long visits()
    {
        return bots.measures().stream().filter((it) -> it.name().equals("shrine"))
            .mapToLong(BotRun.Measure::count).sum();
    }

    private static void deploy(final FaultyCluster cluster, final Release release)
    {
        release.begin(new DirectCluster(cluster.processes(), cluster::processes, WaitNotice.NONE), "drill",
            Cluster.arguments()).finish((progress) -> {}).requireDone();
    }

    @Override
    public String end(final FaultyCluster cluster, final ObjectNode json)
    {
        ScriptSummary.addMeasuresTo(json, bots);
        return ScriptSummary.measuresOf(bots);
    }

    @Override
    public void release()
    {
        CloseHelper.close(script);
        Optional.ofNullable(folder).ifPresent(FileTrees::delete);
    }
}
