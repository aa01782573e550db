package io.muster.failover.operate;

import io.muster.failover.MusterProcess;
import io.muster.node.Await;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The template {@code kotlin} with the real Gradle, which {@code MUSTER_TEST_GRADLE} names. */
@Tag("browser")
@Tag("server")
class KotlinIT
{
    private static final String GRADLE = System.getenv("MUSTER_TEST_GRADLE");
    private static final String GAME = "src/main/kotlin/games/mygame/MyGame.kt";
    private static final String SERVICE = "src/main/kotlin/games/mygame/Meta.kt";

    @TempDir
    private Path folder;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldPlayChangeAndReplay() throws IOException
    {
        Assumptions.assumeTrue(GRADLE != null, "MUSTER_TEST_GRADLE is not set");
        MusterProcess.assumeInstalled("npm");
        try (DevProject project = new DevProject(folder, "--template", "kotlin"))
        {
            // The daemon belongs to this test, and must not outlast it. It writes its registry after --stop has ended.
            final Path registry = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "gradle-daemons-");
            Files.writeString(project.root.resolve("gradlew"),
                "exec '" + GRADLE + "' '-Dorg.gradle.daemon.registry.base=" + registry + "' \"$@\"\n");
            Files.writeString(project.root.resolve("gradle.properties"), """
                kotlin.compiler.execution.strategy=in-process
                org.gradle.jvmargs=-Xmx1g -XX:TieredStopAtLevel=1
                org.gradle.daemon.idletimeout=300000
                """);
            try
            {
                develop(project);
                project.stop();
                project.succeed(List.of("sh", "-c", "cd my-game && sh gradlew --quiet test"));
            }
            finally
            {
                project.succeed(List.of("sh", "my-game/gradlew", "--stop"));
            }
        }
    }

    private void develop(final DevProject project) throws IOException
    {
        final String url = project.start("my-game");
        try (Chromium browser = new Chromium(); ConsoleTab ann = browser.open(url))
        {
            ann.enter("name", "Ann").click("#create").expect("#notice", "Ann has arrived");
            ann.click("#shop button").expect("#coins", "Coins: 30");

            project.save(GAME, "var coins = 0L", "var coins = 0L; var worker: Thread? = null");
            project.await("Correct it and save", 1);
            assertTrue(project.dev.err().contains("Runner.worker: java.lang.Thread cannot be sent"), project.dev::text);

            refuseMistakesOfAService(project);
            project.save(SERVICE, "val streak: Int)",
                "@Range(min = 0, max = 9) val streak: Int = 4, val luck: Int = 70)\nenum class Tier { A }",
                "    @Callable\n    fun buy", "    @Callable fun peek(call: Call, tiers: List<Tier>) = tiers.size +" +
                " call.load(Daily::class.java).let { it.streak + it.luck }\n    @Callable\n    fun buy",
                "import io.muster.game.Saved", "import io.muster.game.Saved\nimport io.muster.game.typed.Range");
            project.save(GAME, "    override fun join(", "    companion object { @JvmStatic fun saved() =" +
                " listOf<Class<*>>(Daily::class.java) }\n    override fun join(", "Arrived(player.name())",
                "Arrived(player.name() + player.account().load(Daily::class.java).luck)",
                "var coins = 0L", "var coins = 0L; var isTired = false; var mood: Mood = Mood.Calm;" +
                " @Max(2) var seen = listOf<Mood>()",
                "data class Coin(", "sealed interface Mood { object Calm : Mood; data class Angry(@Max(8) val at:" +
                " String) : Mood }\ndata class Coin(", "runner.steps--",
                "runner.steps--; runner.isTired = true; runner.mood = if (dx > 0) Mood.Angry(\"x\") else Mood.Calm");
            final Path types = project.root.resolve("web/src/generated/my-game.ts");
            Await.until(DevProject.ENDS_S, project.dev::text,
                () -> assertDoesNotThrow(() -> Files.readString(types)).contains("isTired"));
            ann.page.locator("#leave").waitFor();

            // A new document has its default values, and an old one that of the new field.
            try (ConsoleTab bob = browser.open(url))
            {
                bob.enter("name", "Bob").expect("#things", "20");
            }
            final String peek = "call meta.peek {\"tiers\":[\"A\"]} --data my-game/.muster --account ";
            assertTrue(new Operator(folder).run(peek + "Bob").matches("(?s).*\\b75\\b.*"));
            assertTrue(new Operator(folder).run(peek + "Ann").matches("(?s).*\\b72\\b.*"));
        }
        final String call = "replay call " + project.lastCallOf("Ann") + " my-game/.muster/game-1";
        assertTrue(new Operator(folder).run(call).contains("identical to the live call"));
    }

    private void refuseMistakesOfAService(final DevProject project) throws IOException
    {
        final String source = Files.readString(project.root.resolve(SERVICE));
        project.save(SERVICE, "val streak: Int)", "val streak: Int, val note: String? = null) {" +
            " companion object { fun initial() = Daily(0, 0) } }\n" +
            "object Shop { val sold = mutableMapOf<String, Int>(); val odds = mapOf(1 to 2) }",
            "call.grant(item, 1)", "Shop.sold[item] = Shop.odds.values.random()");
        project.save(GAME, "; var worker: Thread? = null", "");
        final List<String> findings = List.of("Daily.note cannot be null", "initial needs @JvmStatic",
            "changes the static Shop.sold", "uses Random.Default");
        Await.until(DevProject.ENDS_S, project.dev::text,
            () -> findings.stream().allMatch(project.dev.err()::contains));
        assertFalse(project.dev.err().contains("Shop.odds"), project.dev::text);
        Files.writeString(project.root.resolve(SERVICE), source);
    }
}
