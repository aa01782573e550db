package io.muster.failover.operate;

import com.microsoft.playwright.Keyboard;
import com.microsoft.playwright.Locator;
import io.muster.failover.MusterProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Follows {@code docs/tutorial.md}: applies its diffs, runs its commands, and plays the result in a browser. */
@Tag("browser")
@Tag("server")
class TutorialIT
{
    private static final Pattern DIFF = Pattern.compile("(?s)```diff\n(\\S+)\n(.*?)```");

    @TempDir
    private Path folder;

    @Test
    void shouldBuildAndReleaseTheGameOfTheTutorial() throws IOException
    {
        MusterProcess.assumeInstalled("npm");
        final List<String> steps =
            List.of(Files.readString(DevProject.ROOT.resolve("docs/tutorial.md")).split("\n## "));
        try (DevProject project = new DevProject(folder); Chromium browser = new Chromium())
        {
            project.start("my-game");
            int builds = 0;
            for (final String step : steps.subList(2, 6))
            {
                apply(project, step);
                project.await("Rebuilt after", ++builds);
            }
            apply(project, steps.get(6));
            project.stop();
            assertFalse(project.dev.text().contains("Correct it"), project.dev::text);
            assertTrue(project.succeed(List.of("my-game/mvnw", "-B", "-f", "my-game", "package"))
                .contains("BUILD SUCCESS"));

            try (OperatedServer server = new OperatedServer(folder))
            {
                server.start("--data data my-game --first-port " + project.ports.port(0)).awaitReady();
                play(browser, "http://127.0.0.1:" + project.ports.port(34) + "/");
                apply(project, steps.get(7));
                assertTrue(server.operator.run("deploy --data data my-game").contains("is current"));
                server.operator.run("rollback --data data");
            }
        }
    }

    private static void play(final Chromium browser, final String url)
    {
        try (ConsoleTab ann = browser.open(url); ConsoleTab bob = browser.open(url))
        {
            ann.enter("name", "Ann").click("#find");
            bob.enter("name", "Bob").click("#find");
            ann.page.locator("#leave").waitFor();
            ann.page.keyboard().down("Space");
            bob.expect("#notice", "Ann has slain ([5-9]|\\d\\d) in all");
            ann.page.keyboard().up("Space");
            picture(bob);

            ann.click("#leave").click("#create").expect("#notice", "Ann has arrived");
            ann.page.keyboard().down("Space");
            ann.page.waitForFunction("/slain/.test(document.getElementById('notice').textContent)");
            assertTrue(Integer.parseInt(ann.page.textContent("#notice").replaceAll("\\D", "")) > 5);
        }
    }

    /** With {@code -Dscreenshots=true}, writes the picture of the page. */
    private static void picture(final ConsoleTab tab)
    {
        if (Boolean.getBoolean("screenshots"))
        {
            tab.page.keyboard().press("ArrowLeft", new Keyboard.PressOptions().setDelay(800));
            tab.page.waitForTimeout(1_200);
            tab.page.locator("canvas").screenshot(
                new Locator.ScreenshotOptions().setPath(DevProject.ROOT.resolve("docs/img/tutorial.png")));
        }
    }

    private static void apply(final DevProject project, final String step) throws IOException
    {
        for (final MatchResult diff : DIFF.matcher(step).results().toList())
        {
            final Path file = project.root.resolve(diff.group(1));
            if (!Files.exists(file))
            {
                Files.createDirectories(file.getParent());
                Files.writeString(file, sideOf(diff.group(2), '-'));
                continue;
            }
            final List<String> changes = Stream.of(diff.group(2).split("@@\n"))
                .flatMap((hunk) -> Stream.of(sideOf(hunk, '+'), sideOf(hunk, '-'))).toList();
            project.save(diff.group(1), changes.toArray(String[]::new));
        }
    }

    /** Returns the text before a hunk without {@code +}, and the text after it without {@code -}. */
    private static String sideOf(final String hunk, final char without)
    {
        return hunk.lines().filter((line) -> line.charAt(0) != without).map((line) -> line.substring(1) + "\n")
            .collect(Collectors.joining());
    }
}
