package io.muster.game.call;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

class SeenConfigsTest
{
    private static final Map<String, String> OWN = Map.of("prices", "12", "old-prices", "5");
    private static final Map<String, String> OF_OTHER_JAR = Map.of("prices", "77");

    @ParameterizedTest
    @CsvSource({
        "prices=12;, prices, false",
        "prices=13;, prices, true",
        "prices=1;, prices, true",
        "prices=;, prices, true",
        "old-prices=5;prices=123;, prices, true",
        "old-prices=4;prices-2=4;, prices, false",
        "old-prices=4;prices=1, prices, false",
        "prices=77;, prices, false",
        "unpublished=1;, unpublished, false",
        ";;=;prices;, prices, false" })
    void shouldFindOnlyAFileThatThePlayerHasSeenWithOtherContents(
        final String entries, final String name, final boolean isOutdated)
    {
        assertEquals(isOutdated, new SeenConfigs(entries, OWN, List.of(OWN, OF_OTHER_JAR)).isOutdated(name));
    }
}
