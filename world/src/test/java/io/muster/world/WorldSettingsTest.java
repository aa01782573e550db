package io.muster.world;

import io.muster.node.settings.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class WorldSettingsTest
{
    @ParameterizedTest
    @CsvSource({
        "accounts.hashMemory, 19456, add the unit k", "store.url, sqlite:~/store.db, ~ is not expanded",
        "events.file.dir, $HOME/events, $HOME is not expanded", "accounts.url, sqlite://data/a.db, file is /data/a.db",
        "accounts.steam.keyFile, steam.key, without accounts.steam.appId",
        "events.webhook.secretFile, hook.key, without events.webhook.url" })
    void shouldWarnOfAValueThatIsReadOtherwiseThanMeant(final String name, final String value, final String cause)
    {
        final List<String> warnings = warningsOf(Map.of(name, value));

        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.get(0).contains(name) && warnings.get(0).contains(cause), warnings::toString);
    }

    @Test
    void shouldNotWarnOfOrdinaryValues()
    {
        assertEquals(List.of(), warningsOf(Map.of("accounts.hashMemory", "19456k", "store.url", "sqlite:a~/b.db")));
    }

    private static List<String> warningsOf(final Map<String, String> values)
    {
        final List<String> warnings = new ArrayList<>();
        new WorldNode(Settings.of(null, values, warnings::add)).close();

        return warnings;
    }
}
