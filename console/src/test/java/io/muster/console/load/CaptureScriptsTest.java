package io.muster.console.load;

import io.muster.bots.PlayerSimulationSettings;
import org.junit.jupiter.api.Test;

import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

class CaptureScriptsTest
{
    @Test
    void shouldScaleTimesAndRepeatResentFramesOnce()
    {
        final CaptureScripts scripts = new CaptureScripts(4, 100);
        final byte[] bytes = {1};
        scripts.at(1_000, 7).onWelcome();
        scripts.at(1_040, 7).onSeatRequested(Map.of(), Map.of(), bytes, bytes);
        scripts.at(1_080, 7).onSeatGranted(1, 42, "arena", 8, false);
        scripts.at(1_120, 7).onInput(42, 1, bytes);
        scripts.at(1_160, 7).onWelcome();
        scripts.at(1_160, 7).onSeatGranted(1, 42, "arena", 8, false);
        scripts.at(1_160, 7).onInput(42, 1, bytes);
        scripts.at(1_200, 7).onSeatGranted(4, 43, "arena", 8, true);
        scripts.at(1_240, 7).onInput(43, 1, bytes);
        assertNull(scripts.at(1_404, 8), "after the end of the run");
        final PlayerSimulationSettings settings = new PlayerSimulationSettings();

        scripts.applyTo(settings);

        assertEquals(1, settings.players);
        assertEquals(
            "[CONNECT 0, SEAT 10, INPUT 30, CONNECT 40, LEAVE 50, SEAT 50, INPUT 60, LOGOUT 60]",
            settings.scripts.get(0).stream().map((step) -> step.action() + " " + step.atNs()).toList().toString());
    }
}
