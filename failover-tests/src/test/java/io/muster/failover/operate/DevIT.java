package io.muster.failover.operate;

import io.muster.failover.MusterProcess;
import io.muster.node.Await;
import io.muster.operations.local.JvmCommandLine;
import io.muster.operations.local.PortBlock;
import io.muster.server.project.Project;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The first steps of a new user: {@code muster new}, {@code muster dev}, two tabs, and changes of the game. */
@Tag("browser")
@Tag("server")
class DevIT
{
    private static final int ENDS_S = DevProject.ENDS_S;

    @TempDir
    private Path folder;
    private DevProject project;
    private PortBlock ports;
    private MusterProcess dev;

    @BeforeEach
    void create()
    {
        project = new DevProject(folder);
        ports = project.ports;
    }

    @AfterEach
    void stop()
    {
        project.close();
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldPlayAndChangeTheNewGame() throws IOException
    {
        MusterProcess.assumeInstalled("npm");
        final String url = startDev();
        try (Chromium browser = new Chromium(); ConsoleTab ann = browser.open(url); ConsoleTab bob = browser.open(url))
        {
            ann.enter("name", "Ann").click("#create").expect("#notice", "Ann has arrived");
            bob.enter("name", "Bob").expect("#rooms", "1 of 8 players").click("#rooms button");
            ann.expect("#notice", "Bob has arrived");
            bob.page.reload();
            bob.page.locator("#leave").waitFor();
            bob.check("game").click("#leave").expect("#rooms", "1 of 8 players");

            assertTrue(new Operator(folder).run("account find Ann --data my-game/.muster").contains("Ann"));
            shouldOutlastAMistake(ann);
            final String coins = earnCoins(ann);
            shouldInstallThePackageOfATeammate();
            project.stop();
            startDev();
            ann.page.reload();
            assertEquals(coins, ann.expect("#coins", coins).page.textContent("#coins"));
        }
        shouldPassTheChecksOfTheProject();
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldPlayTheNewGameOnAServer() throws IOException
    {
        MusterProcess.assumeInstalled("npm");
        final String url = "http://127.0.0.1:" + ports.port(34) + "/";
        try (OperatedServer server = new OperatedServer(folder); Chromium browser = new Chromium())
        {
            server.start("--first-port " + ports.port(0) + " my-game").awaitReady();
            try (ConsoleTab ann = browser.open(url); ConsoleTab bob = browser.open(url))
            {
                ann.enter("name", "Ann").click("#create").expect("#notice", "Ann has arrived");
                bob.enter("name", "Bob").expect("#rooms", "1 of 8 players").click("#rooms button");
                ann.expect("#notice", "Bob has arrived");

                server.down();
                ann.expect("#notice", "Connecting ...");
                assertFalse(server.start("--first-port " + ports.port(0) + " my-game").awaitReady().log()
                    .contains("Building"));
                shouldPlayOnInTheOldVersion(server, ann, bob);
                shouldReturnToThePageOfAnOldSeat(server, bob);
            }
        }
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldNameOnceAFieldThatAMoveWouldLose() throws IOException
    {
        save("extends TypedGame<MyGame.Field>",
            "extends TypedGame<MyGame.Field> implements io.muster.game.typed.AfterRestore",
            "REACH = 20;", "REACH = 20; transient int moves; public void afterRestore() { }",
            "runner.steps--;", "runner.coins = moves++;");
        project.start("my-game", "--no-page");
        dev = project.dev;

        final String bots =
            "bots --data my-game/.muster --games my-game/target/dev/version.jar --players 2 --seconds 5";
        Await.until(ENDS_S, dev::text,
            () -> new Operator(folder).run(bots).contains("Verdict: ok") && dev.err().contains("M1111"));

        final List<String> findings = dev.err().lines().filter((it) -> it.contains("M1111")).toList();
        assertEquals(1, findings.size(), dev::text);
        assertTrue(findings.get(0).matches(".* state\\.runners\\.\\d\\.coins is .* MyGame\\.moves\\..*"), dev::text);
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldWatchTheJarOfAnotherBuild() throws IOException
    {
        final Path built = Files.createDirectories(folder.resolve("built"));
        final Project sources = Project.of(project.root, folder.resolve("work"), false);
        sources.build("", built.resolve("game-1.jar"));
        project.start("built");

        save("name = \"my-game\"", "name = \"arena\"");
        final byte[] jar = Files.readAllBytes(sources.build("", folder.resolve("next.jar")));
        Files.delete(built.resolve("game-1.jar"));
        Files.write(built.resolve("game-2.jar"), Arrays.copyOf(jar, jar.length / 2));
        project.await("Correct it and save", 1);
        Files.write(built.resolve("game-2.jar"), jar);

        project.await("Rebuilt after", 1);
        assertTrue(new Operator(folder).run("versions --data built/.muster").matches("(?s).*current[^\n]*arena.*"));
        // The bots know the rules of a sample with this name.
        final String verdict =
            new Operator(folder).run("bots --data built/.muster --game arena --players 2 --seconds 2");
        assertTrue(verdict.contains("Verdict: ok"), verdict);
    }

    private void shouldInstallThePackageOfATeammate() throws IOException
    {
        Files.writeString(Files.createDirectories(project.root.resolve("dice")).resolve("package.json"),
            "{ \"name\": \"dice\", \"version\": \"1.0.0\" }");
        project.save("web/package.json", "\"dependencies\": {", "\"dependencies\": { \"dice\": \"file:../dice\",");

        Await.until(ENDS_S, dev::text, () -> Files.exists(project.root.resolve("web/node_modules/dice/package.json")));
    }

    /** The second version announces a player with another name. */
    private void shouldPlayOnInTheOldVersion(final OperatedServer server, final ConsoleTab ann, final ConsoleTab bob)
        throws IOException
    {
        bob.click("#leave").expect("#rooms", "1 of 8 players");
        server.down();
        save("new Arrived(", "new Arrived(\"Nobody\" + ");
        server.start("--first-port " + ports.port(0) + " my-game").awaitReady();

        bob.page.reload();
        bob.click("#create").expect("#notice", "NobodyBob has arrived");
        ann.click("#leave").expect("#rooms", "1 of 8 players").click("#rooms button");
        bob.expect("#notice", "NobodyAnn has arrived");
    }

    private void shouldReturnToThePageOfAnOldSeat(final OperatedServer server, final ConsoleTab bob)
        throws IOException
    {
        server.down();
        save("String name;", "String name; int level;");
        server.start("--first-port " + ports.port(0) + " my-game").awaitReady();

        bob.page.reload();
        bob.page.waitForURL("**/versions/*/");
        bob.click("#leave").page.waitForURL((url) -> !url.contains("/versions/"));
        bob.click("#create").expect("#notice", "NobodyBob has arrived");
    }

    private void shouldOutlastAMistake(final ConsoleTab tab) throws IOException
    {
        save("String name;", "String name; Thread worker;");
        Await.until(ENDS_S, dev::text, () -> dev.out().contains("Correct it and save"));

        assertTrue(dev.err().matches("(?s).*MyGame.java:\\d+: error: .*Thread.*"), dev::text);
        assertTrue(tab.page.isVisible("#leave"));
    }

    /** The new version has a further field, so the page reloads. Each move of it reaches all coins. */
    private String earnCoins(final ConsoleTab tab) throws IOException
    {
        tab.page.evaluate("() => window.isOld = true");
        save("Thread worker;", "int level;", "REACH = 20", "REACH = 2000", "runner.steps--;",
            "if (runner.level++ > 0) { return; }");
        Await.until(ENDS_S, dev::text, () -> dev.out().contains("Rebuilt after"));
        assertTrue(Files.readString(folder.resolve("my-game/web/src/generated/my-game.ts")).contains("level: number"));
        tab.page.waitForFunction("() => !window.isOld");

        // The player is back without a click.
        tab.page.locator("#leave").waitFor();
        tab.expect("#coins", "Coins: \\d+");
        final String coins = "Coins: " + (Integer.parseInt(tab.page.textContent("#coins").split(" ")[1]) + 6);
        tab.page.keyboard().down("ArrowLeft");
        tab.expect("#coins", coins).page.keyboard().up("ArrowLeft");
        return coins;
    }

    private void shouldPassTheChecksOfTheProject() throws IOException
    {
        project.stop();
        save("REACH = 2000", "REACH = 20", "if (runner.level++ > 0) { return; }", "runner.steps--;");
        project.succeed(
            List.of("env", "MUSTER_URL=wss://play.example.com/", "npm", "--prefix", "my-game/web", "run", "build"));
        project.succeed(List.of("env", "MAVEN_OPTS=" + String.join(" ", JvmCommandLine.QUICK_START),
            "my-game/mvnw", "-q", "-B", "-f", "my-game/pom.xml", "package"));

        assertTrue(Files.readString(folder.resolve("my-game/web/public/js/main.js")).contains("play.example.com"));
        assertTrue(Files.exists(folder.resolve("my-game/target/my-game.jar")));
    }

    /** @param changes pairs of a text and its replacement. */
    private void save(final String... changes) throws IOException
    {
        project.save(DevProject.GAME, changes);
    }

    private String startDev()
    {
        final String url = project.start("my-game");
        dev = project.dev;
        assertTrue(dev.out().contains("Open " + url), dev::text);
        return url;
    }
}
