package io.muster.codecs.leaderboard;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Instant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class SeasonScheduleTest
{
    @ParameterizedTest
    @CsvSource({
        "30 2 * * *, Europe/Berlin, 2026-03-28T01:30:00Z, 2026-03-29T01:30:00Z",
        "30 2 * * *, Europe/Berlin, 2026-10-25T00:30:00Z, 2026-10-26T01:30:00Z",
        "30 1 * * *, America/New_York, 2026-11-01T05:30:00Z, 2026-11-02T06:30:00Z",
        "45 1 * * *, Australia/Lord_Howe, 2026-04-04T14:45:00Z, 2026-04-05T15:15:00Z",
        "weekly, UTC, 2026-12-27T08:00:00Z, 2026-12-28T00:00:00Z" })
    void shouldEndOnceAtAChangeOfClocks(final String text, final String zone, final Instant after, final Instant next)
    {
        assertEquals(next.toEpochMilli(), SeasonSchedule.of(text, zone).nextAfter(after.toEpochMilli()));
    }

    @ParameterizedTest
    @CsvSource({ "daily, Mars/Olympus", "0 0 30 2 *, UTC", "60 * * * *, UTC", "0 0 * *, UTC", "0 0 * * xyz, UTC" })
    void shouldRefuseAScheduleThatIsNotValid(final String text, final String zone)
    {
        assertThrows(IllegalArgumentException.class, () -> SeasonSchedule.of(text, zone));
    }
}
