package io.muster.failover.fault.dungeon;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.bots.bot.BotRun;
import io.muster.console.create.NewCommand;
import io.muster.console.load.BotScriptFile;
import io.muster.console.report.ScriptSummary;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.version.DrillVersion;
import io.muster.node.Await;
import io.muster.node.disk.FileTrees;
import io.muster.operations.cluster.DirectCluster;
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
import java.util.concurrent.TimeUnit;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The template of the dungeon as a project, with the bots of its script. The script checks that no party is split and
 * that loot is saved once. The ledger of each player checks its seats against the master.
 */
final class DungeonProject implements AutoCloseable
{
    /** The lines that the game logs. */
    static final String LOG_LINES = "\\[\\w+ instance=.*] INFO .*";

    private static final long ROUND_MAX_MS = 180_000;
    private static final long FINISH_S = 80;

    private final int botCount;
    private final Path folder;
    private final Path project;
    private BotScriptFile script;
    private BotRun bots;

    DungeonProject(final int botCount)
    {
        this.botCount = botCount;
        try
        {
            folder = Files.createTempDirectory("muster-dungeon-");
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        project = folder.resolve("crawl");
        final CommandLine create = new CommandLine(new NewCommand()).setOut(new PrintWriter(Writer.nullWriter()));
        IneffectiveFaultException.unless(
            create.execute(project.toString(), "--template", "dungeon") == 0, "the project was not created");
    }

    /** A dungeon with one room and a weak boss makes rounds short, so that the faults meet parties on their way. */
    Release build(final int number)
    {
        try
        {
            final Path file = project.resolve("config/balance.json");
            final ObjectNode balance = ((ObjectNode)JSON.readTree(file.toFile())).put("rooms", 1).put("waves", 1);
            balance.withObject("/monsters/LICH").put("hp", 100 * number);
            Files.writeString(file, balance.toString());
            return new Release(
                Project.of(project, project.resolve("target/bots"), false).build("", folder.resolve(number + ".jar")));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Adds the careless game that the {@link Cheaters} visit, before a {@link #build}. */
    void addVault()
    {
        try
        {
            Files.writeString(project.resolve("src/main/java/games/crawl/Vault.java"), Cheaters.VAULT);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Sets the gold of a new account, before a {@link #build}. @return the price of a rune. */
    int welcomeWith(final int gold)
    {
        return setPrice("welcomeGold", gold).get("rune").asInt();
    }

    /** Makes a treasure map dearer, before a {@link #build}. */
    void raisePrice()
    {
        setPrice("treasureMap", 400);
    }

    private ObjectNode setPrice(final String name, final int gold)
    {
        try
        {
            final Path file = project.resolve("config/prices.json");
            final ObjectNode prices = ((ObjectNode)JSON.readTree(file.toFile())).put(name, gold);
            Files.writeString(file, prices.toString());
            return prices;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /**
     * Lets the town's state change in each tick, before a {@link #build}. A typed game acknowledges inputs only with a
     * change, so a bot that walks against a wall in a quiet town would look like one whose game stands still.
     */
    void addClockToTown()
    {
        try
        {
            final Path file = project.resolve("src/main/java/games/crawl/Town.java");
            Files.writeString(file, Files.readString(file).replace("@Max(SEATS)", "long tick; @Max(SEATS)")
                .replace("state.citizens.forEach(", "state.tick = tick; state.citizens.forEach("));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Compiles the script, after a {@link #build}. */
    void loadBots()
    {
        script = new BotScriptFile(project.resolve("src/test/java/games/crawl/Adventurer.java"));
        bots = script.load(new OutputStreamWriter(System.out, StandardCharsets.UTF_8));
    }

    void preparePlayers(final PlayerSimulationSettings players)
    {
        players.bots = bots;
        players.players = botCount;
        players.requestLoadPlayers = 0;
        players.finishMaxNs = TimeUnit.SECONDS.toNanos(FINISH_S);
    }

    /** Each bot visits the shrine once in each round. */
    void awaitRounds(final String when)
    {
        final long before = visits();
        IneffectiveFaultException.unless(
            Await.within(ROUND_MAX_MS, () -> visits() >= before + botCount), "the bots made no round " + when);
    }

    private long visits()
    {
        return bots.measures().stream().filter((it) -> it.name().equals("shrine"))
            .mapToLong(BotRun.Measure::count).sum();
    }

    static void deploy(final FaultyCluster cluster, final Release release)
    {
        DrillVersion.deploy(release, new DirectCluster(cluster.processes(), cluster::processes, WaitNotice.NONE));
    }

    /** Adds the measures of the script to a result, and returns them as a text. */
    String measures(final ObjectNode json)
    {
        ScriptSummary.addMeasuresTo(json, bots);
        return ScriptSummary.measuresOf(bots);
    }

    @Override
    public void close()
    {
        CloseHelper.close(script);
        FileTrees.delete(folder);
    }
}
