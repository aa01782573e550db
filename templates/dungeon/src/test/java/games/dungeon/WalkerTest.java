package games.dungeon;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The page must predict each step of a hero exactly. */
class WalkerTest
{
    @Test
    void shouldWalkAsThePagePredicts() throws IOException, InterruptedException
    {
        assumeTrue(Files.exists(Path.of("web/node_modules/esbuild")), "run npm install in web/");
        final Path steps = Files.writeString(Path.of("target/steps.json"), stepsIn(TileMap.named("pools")).toString());

        final Process page = new ProcessBuilder("node", "web/test/walk.js").redirectInput(steps.toFile())
            .redirectErrorStream(true).start();

        final String output = new String(page.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, page.waitFor(), output);
    }

    /** Each step is its input, and then the state of the walker. */
    private static List<List<Object>> stepsIn(final TileMap map)
    {
        final List<List<Object>> steps = new ArrayList<>();
        final Random keys = new Random(1);
        final Walker walker = new Walker();
        walker.moveTo(map.spot("start"));
        steps.add(List.of(0, 0, false, walker.x, walker.y, walker.rollWait));
        while (steps.size() < 5_000)
        {
            final int dx = keys.nextInt(3) - 1;
            final int dy = keys.nextInt(3) - 1;
            for (int held = keys.nextInt(20); held >= 0; held--)
            {
                final boolean isRolling = keys.nextInt(4) == 0;
                walker.earnStep();
                walker.walk(map, dx, dy, isRolling);
                steps.add(List.of(dx, dy, isRolling, walker.x, walker.y, walker.rollWait));
            }
        }
        return steps;
    }
}
