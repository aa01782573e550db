package io.muster.failover.operate;

import io.muster.failover.MusterProcess;
import io.muster.operations.local.JvmCommandLine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** The template {@code dungeon} passes its own tests, and the linters. */
@Tag("browser")
@Tag("clusterless")
class DungeonChecksIT
{
    @Test
    void shouldPassItsTestsAndTheLinters(@TempDir final Path folder) throws IOException
    {
        MusterProcess.assumeInstalled("npm");
        try (DevProject project = new DevProject(folder, "--template", "dungeon"))
        {
            project.succeed(List.of("sh", "-c", "cd my-game/web && npm install --prefer-offline --no-audit"));
            project.succeed(List.of("env", "MAVEN_OPTS=" + String.join(" ", JvmCommandLine.QUICK_START),
                "my-game/mvnw", "-q", "-B", "-f", "my-game/pom.xml", "package"));
            assertTrue(Files.exists(project.root.resolve("target/surefire-reports/games.mygame.DungeonTest.txt")));

            new Operator(folder).run("generate my-game/target/my-game.jar --typescript my-game/web/src/generated");
            project.succeed(List.of("sh", "-c", "cd my-game/web && npm run build"));

            // The page has the rules of the SDK.
            for (final String file : List.of("package.json", "package-lock.json", "eslint.config.js"))
            {
                Files.copy(DevProject.ROOT.resolve("client/typescript").resolve(file), folder.resolve(file));
            }
            project.succeed(List.of("sh", "-c",
                "npm ci --prefer-offline --ignore-scripts --no-audit && npx eslint my-game/web/src/*.ts"));
        }
    }
}
