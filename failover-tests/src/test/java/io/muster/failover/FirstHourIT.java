package io.muster.failover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.SessionNode;
import io.muster.failover.node.TestPlayer;
import io.muster.node.Await;
import io.muster.operations.local.BackgroundCluster;
import io.muster.operations.local.JvmCommandLine;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The getting-started guide with real processes: a new game is built, played, changed while it runs, and replayed. */
@Tag("packages")
class FirstHourIT
{
    private static final Path ROOT = Path.of(System.getProperty("muster.root")).toAbsolutePath();
    private static final int ENDS_S = 240;
    private static final int SHOWN_S = 20;

    private final PortBlock ports = PortBlock.claim();

    @TempDir
    private Path folder;
    private Path jar;
    private Client client;

    @AfterEach
    void stop()
    {
        if (client != null)
        {
            client.close();
        }
        muster("down");
        muster("down", "--data", "bare");
        ports.close();
    }

    /** Two builds and two clusters take longer than the default timeout on a slow machine. */
    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldBuildPlayChangeAndReplayAGame() throws IOException
    {
        jar = folder.resolve("my-game/target/my-game.jar");
        final MusterProcess created = MusterProcess.start(folder,
            MusterProcess.inShell(
            "export JAVA_TOOL_OPTIONS='-Dmuster.root=" + ROOT + "'", "new", "my-game", "--bytes"));
        assertEquals(0, created.awaitEnd(ENDS_S).exitStatus(), created::text);
        useLibrary();
        build();
        succeed("up", "--games", "my-game/target/my-game.jar", "--first-port", String.valueOf(ports.port(0)));
        final LocalCluster cluster = BackgroundCluster.find(folder.resolve("data"));
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = cluster.playerEndpoints().stream().map(SessionNode::of).toList();
        client = new Client(settings);

        final TestPlayer ann = creator("ann", "ann guesses a number from 0 to 99");

        shouldUseTheNewVersionForNewInstancesOnly(cluster, ann);
        final Path intact = Files.copy(jar, folder.resolve("intact.jar"));
        shouldPlayOnlyTheGamesOfAJar(intact);
        shouldKeepTheOldVersionWhenTheJarIsBroken(cluster);

        final MusterProcess bots = succeed("bots", "--game", "my-game", "--players", "4", "--seconds", "3");
        assertTrue(bots.out().contains("Verdict: ok"), bots::text);
        succeed("down");
        shouldNameTheLibraryThatAJarLacks();
        shouldRunTheJarInASingleNode(intact);
        shouldPlayTheJarInTheDemo(intact);
    }

    /** Makes the game need Gson, in the version that this build has downloaded for Jedis. */
    private void useLibrary() throws IOException
    {
        final String version = Pattern.compile("/gson-([0-9.]+)\\.jar")
            .matcher(ClassLoader.getSystemResource("com/google/gson/Gson.class").toString()).results()
            .findFirst().orElseThrow().group(1);
        final Path pom = folder.resolve("my-game/pom.xml");
        Files.writeString(pom, Files.readString(pom).replace("</dependencies>",
            "<dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>" + version +
            "</version><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>" +
            "</dependency></dependencies>"));
        final Path source = folder.resolve("my-game/src/main/java/games/mygame/MyGame.java");
        Files.writeString(source, Files.readString(source).replace(
            "this.stage = stage;", "this.stage = stage; new com.google.gson.Gson().toJson(1);"));
    }

    private void shouldNameTheLibraryThatAJarLacks()
    {
        final MusterProcess up = succeed("up", "--games", "my-game/target/without-libraries.jar", "--data", "bare",
            "--first-port", String.valueOf(ports.port(0)));
        final MusterProcess bots =
            muster("bots", "--data", "bare", "--game", "my-game", "--players", "2", "--seconds", "2");
        succeed("down", "--data", "bare");

        assertTrue(up.out().contains("lacks classes that its games use: com.google.gson.Gson"), up::text);
        assertEquals(1, bots.exitStatus(), bots::text);
        assertTrue(bots.out().contains("NoClassDefFoundError: com/google/gson/Gson"), bots::text);
    }

    /** Players finish only the sample games, so no game is finished if they play none of those. */
    private void shouldPlayOnlyTheGamesOfAJar(final Path games) throws IOException
    {
        succeed("bots", "--games", games.toString(), "--players", "8", "--seconds", "4", "--json", "bots.json");

        final JsonNode json = new ObjectMapper().readTree(folder.resolve("bots.json").toFile());
        assertTrue(json.path("commandsAcknowledged").asLong() > 0, json::toPrettyString);
        assertEquals(0, json.path("gamesFinished").asLong(-1), json::toPrettyString);
    }

    private void shouldRunTheJarInASingleNode(final Path games)
    {
        final MusterProcess node = MusterProcess.start(folder, "node", "game", "--games", games.toString(),
            "--set", "master.members=0=127.0.0.1:" + ports.port(0), "--set", "node.statusPort=" + ports.port(50));
        runUntil(node, () -> statusPage(ports.port(50)).contains("my-game"));
    }

    /** Stops a process as soon as a condition holds. Fails if it ends before. */
    private static void runUntil(final MusterProcess run, final BooleanSupplier condition)
    {
        try
        {
            Await.until(ENDS_S, run::text, () -> condition.getAsBoolean() || !run.process().isAlive());
            assertTrue(condition.getAsBoolean(), run::text);
        }
        finally
        {
            run.process().destroy();
            run.awaitEnd(ENDS_S);
        }
    }

    private static String statusPage(final int port)
    {
        try (InputStream page = URI.create("http://127.0.0.1:" + port + "/status").toURL().openStream())
        {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
        catch (final IOException notYet)
        {
            return "";
        }
    }

    private void shouldPlayTheJarInTheDemo(final Path games) throws IOException
    {
        Files.delete(joinMarker());

        final MusterProcess demo = MusterProcess.start(folder, "demo", "--games", games.toString(),
            "--players", "24", "--seconds", "120", "--kill-leader-at", "0", "--promote-at", "0");
        runUntil(demo, () -> Files.exists(joinMarker()));
    }

    /** The second version of the game creates it when a player joins, since the demo removes its own files. */
    private Path joinMarker()
    {
        return folder.resolve("joined");
    }

    /** Creates an instance, and waits for its first output. */
    private TestPlayer creator(final String name, final String output)
    {
        final TestPlayer player = login(name);
        player.player().rooms().create("my-game");
        Await.until(SHOWN_S, () -> player + " to receive " + output + "\n" + gameLogs(),
            () -> poll() && player.shown().equals(output));
        return player;
    }

    private List<String> gameLogs()
    {
        return BackgroundCluster.find(folder.resolve("data")).nodes(ProcessKind.GAME).stream()
            .map((node) -> node.logText()).toList();
    }

    private TestPlayer login(final String name)
    {
        final TestPlayer player = new TestPlayer(client, name);
        await(name + " to log in", player::isWelcome);
        return player;
    }

    private void shouldUseTheNewVersionForNewInstancesOnly(final LocalCluster cluster, final TestPlayer ann)
        throws IOException
    {
        final Path source = folder.resolve("my-game/src/main/java/games/mygame/MyGame.java");
        Files.writeString(source, Files.readString(source).replace(
            "broadcast(player.name() + \" guesses a number",
            "new java.io.File(\"" + joinMarker() + "\").mkdir(); broadcast(player.name() + \" may guess a number"));
        final Path test = folder.resolve("my-game/src/test/java/games/mygame/MyGameTest.java");
        Files.writeString(test, Files.readString(test).replace("ann guesses a number", "ann may guess a number"));
        build();
        awaitReport(cluster, "new instances of my-game use the new " + jar);
        awaitBothVersionsAtTheMaster();

        final TestPlayer bob = creator("bob", "bob may guess a number from 0 to 99");
        final TestPlayer eve = login("eve");
        eve.player().join(ann.player().instanceId());
        await("eve to take a seat in an old instance", () -> eve.shown().equals("eve guesses a number from 0 to 99"));

        shouldReplay(bob.player().instanceId());
    }

    /** The master selects the version of an instance, and hears of a jar only after the node has logged it. */
    private void awaitBothVersionsAtTheMaster()
    {
        final Pattern onBothNodes = Pattern.compile("\"nodes\" : 2\\b");
        Await.until(ENDS_S, () -> muster("versions").text(), () ->
        {
            final MusterProcess versions = MusterProcess.start(folder, "versions", "--json");
            Await.until(ENDS_S, versions::text, () -> poll() && !versions.process().isAlive());
            return onBothNodes.matcher(versions.awaitEnd(ENDS_S).out()).results().count() == 2;
        });
    }

    /** Replays the instance from both captures: one of the two game nodes has run it. */
    private void shouldReplay(final long instanceId)
    {
        final List<MusterProcess> replays = List.of("data/game-1", "data/game-2").stream()
            .map((capture) -> muster("replay", "instance", capture, "--instance", String.valueOf(instanceId),
                "--games", jar.toString()))
            .toList();

        assertEquals(1, replays.stream().filter((replay) -> replay.exitStatus() == 0 &&
            replay.out().endsWith("identical to the live run\n")).count(),
            () -> replays.get(0).text() + replays.get(1).text());
    }

    private void shouldKeepTheOldVersionWhenTheJarIsBroken(final LocalCluster cluster) throws IOException
    {
        Files.writeString(jar, "this is no jar");
        awaitReport(cluster, "muster: M0150 " + jar + " cannot be used: ");

        creator("kim", "kim may guess a number from 0 to 99");
    }

    private void awaitReport(final LocalCluster cluster, final String line)
    {
        cluster.nodes(ProcessKind.GAME).forEach((node) ->
            await(node + " to log " + line, () -> node.logText().contains(line)));
    }

    private void await(final String description, final BooleanSupplier condition)
    {
        Await.until(SHOWN_S, () -> description, () -> poll() && condition.getAsBoolean());
    }

    private boolean poll()
    {
        if (client != null)
        {
            client.poll(System.nanoTime());
        }
        return true;
    }

    private Path repository()
    {
        return folder.resolve("repository");
    }

    /** Builds the game offline, with the libraries that the build of Muster has downloaded. */
    private void build()
    {
        final String downloaded = System.getProperty(
            "maven.repo.local", Path.of(System.getProperty("user.home"), ".m2", "repository").toString());
        final MusterProcess build = MusterProcess.start(folder, List.of(
            "/usr/bin/env", "MAVEN_OPTS=" + String.join(" ", JvmCommandLine.QUICK_START),
            ROOT.resolve("mvnw").toString(), "-o", "-Daether.offline.protocols=file", "-q", "-B",
            "-f", folder.resolve("my-game/pom.xml").toString(), "package", "-Dmaven.repo.local=" + repository(),
            "-Dmaven.repo.local.tail=" + downloaded, "-Dmaven.repo.local.tail.ignoreAvailability=true"));
        // The client is polled meanwhile, since players would otherwise lose their connections and their seats.
        Await.until(ENDS_S, build::text, () -> poll() && !build.process().isAlive());
        assertEquals(0, build.exitStatus(), build::text);
        assertTrue(Files.exists(jar), build::text);
    }

    private MusterProcess succeed(final String... words)
    {
        final MusterProcess run = muster(words);
        assertEquals(0, run.exitStatus(), run::text);
        return run;
    }

    private MusterProcess muster(final String... words)
    {
        return MusterProcess.run(folder, ENDS_S, words);
    }
}
