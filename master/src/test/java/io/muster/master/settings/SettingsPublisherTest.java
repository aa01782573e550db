package io.muster.master.settings;

import io.muster.codecs.ClusterSetting;
import io.muster.master.engine.Engine;
import io.muster.master.engine.settings.ClusterSettings;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.node.settings.Settings;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The log has 7 for master.usersMax and 20 s for master.grace, as after two calls of {@code settings set}. */
class SettingsPublisherTest
{
    private final List<String> warnings = new ArrayList<>();

    private void start(final Map<String, String> given, final long... tickAgesMs)
    {
        final ClusterSettings inForce = new Engine(EngineSettings.DEFAULT).settings();
        inForce.change(ClusterSettings.valuesOf(EngineSettings.DEFAULT.with(ClusterSetting.USERS_MAX, 7)
            .with(ClusterSetting.GRACE_MS, 20_000), 1, FeatureLevel.FIRST));
        final Settings own = Settings.of(null, given);
        final SettingsPublisher publisher = new SettingsPublisher(
            own, EngineSettingsParser.parse(own, EngineSettings.DEFAULT), null, null, warnings::add);
        LongStream.of(tickAgesMs).forEach((ageMs) -> publisher.onTick(ageMs, inForce));
    }

    @Test
    void shouldNotBlameSettingsThatAreNotGivenOrOnlySpeltDifferently()
    {
        start(Map.of("master.grace", "20000ms"), 0);

        assertEquals(List.of(), warnings);
    }

    @Test
    void shouldNameOnlyTheSettingThatDiffersAndItsSourceOnce()
    {
        start(Map.of("master.usersMax", "9"), 0, 0);

        assertEquals(List.of("M0142 master.usersMax is 9 (command line), but 7 in the cluster's log; " +
            "the values of the log are in force, and ./muster settings set changes them"), warnings);
    }

    @Test
    void shouldNotCompareDuringAReplay()
    {
        start(Map.of("master.usersMax", "9"), 60_000);

        assertEquals(List.of(), warnings);
    }
}
