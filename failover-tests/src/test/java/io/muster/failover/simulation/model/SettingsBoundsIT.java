package io.muster.failover.simulation.model;

import io.muster.codecs.ClusterSetting;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.settings.EngineSettingsParser;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.Settings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Every pair of limits and times at their bounds either runs like the model, or is rejected at start. A master that
 * accepts a setting and fails later fails on all replicas at the same command.
 */
@Tag("simulation")
class SettingsBoundsIT
{
    private static final int STEPS = 300;

    /** Few nodes, so that the smallest outbox is valid. */
    private static final EngineSettings BASE = EngineSettings.DEFAULT
        .with(ClusterSetting.NODES_MAX, 16);

    /** The lowest and the highest value of each setting, and sizes that are no power of two. Five nodes register. */
    private static final Map<String, List<String>> BOUNDS = Map.of(
        "master.nodesMax", List.of("5", "4096"),
        "master.usersMax", List.of("1", "67108864"),
        "master.instancesMax", List.of("1", "67108864"),
        "master.outboxMax", List.of("64k", "65537", "100003", "1g"),
        "master.lease", List.of("1s", "600s"),
        "master.grace", List.of("1s", "24h"),
        "master.startTimeout", List.of("1s", "600s"),
        "master.silenceMax", List.of("100ms", "60s"),
        "master.createInterval", List.of("0s", "1h"));

    @Test
    void shouldRunWithEachPairOfBoundsOrRejectItAtStart()
    {
        final List<String> names = List.copyOf(new TreeSet<>(BOUNDS.keySet()));
        final List<String> rejected = new ArrayList<>();
        int runs = 0;
        for (int i = 0; i < names.size(); i++)
        {
            for (int j = i + 1; j < names.size(); j++)
            {
                for (final Map<String, String> pair : pairs(names.get(i), names.get(j)))
                {
                    if (run(pair, runs))
                    {
                        runs++;
                    }
                    else
                    {
                        rejected.add(pair.toString());
                    }
                }
            }
        }
        assertTrue(rejected.stream().allMatch((pair) -> pair.contains("nodesMax=4096")), rejected::toString);
        assertTrue(runs > 100, runs + " runs");
    }

    private static List<Map<String, String>> pairs(final String first, final String second)
    {
        final List<Map<String, String>> pairs = new ArrayList<>();
        BOUNDS.get(first).forEach((one) -> BOUNDS.get(second).forEach((other) ->
            pairs.add(new HashMap<>(Map.of(first, one, second, other)))));
        return pairs;
    }

    private static boolean run(final Map<String, String> pair, final long seed)
    {
        final Settings declared = Settings.of(null, pair);
        final EngineSettings settings;
        try
        {
            settings = EngineSettingsParser.parse(declared, BASE);
        }
        catch (final CodedException ex)
        {
            assertEquals(ErrorCode.SETTINGS_CONTRADICT, ex.error(), pair::toString);
            return false;
        }
        final RandomEngineRun run = new RandomEngineRun(seed, new TreeSet<>(), settings);
        for (int step = 1; step <= STEPS; step++)
        {
            try
            {
                run.step();
                if (step == STEPS / 2)
                {
                    run.addRestoredReplica();
                }
            }
            catch (final RuntimeException | AssertionError ex)
            {
                throw new AssertionError(pair + ", seed " + seed + ", step " + step, ex);
            }
        }
        return true;
    }
}
