package io.muster.codecs.leaderboard;

import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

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

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "Weekly | weekly", "@daily | daily", "@weekly | 0 0 * * 7", "@yearly | 0 0 1 1 *", "None | ''",
        "0 0 1 JAN,APR,JUL,OCT * | 0 0 1 1,4,7,10 *", "0\t4 ? * Monday | 0 4 * * 1", "0 0 * * sat-sun | 0 0 * * 6-7",
        "0 0 1 nov-feb * | 0 0 1 11-12,1-2 *", "0 0 * * Sunday-Tuesday | 0 0 * * 0-2", "0 0 1, 15 * * | 0 0 1,15 * *",
        "0 */24 * * MON | 0 */24 * * MON" })
    void shouldConvertTheUsualFormsOfCron(final String given, final String stored)
    {
        assertEquals(stored, ScheduleSpellings.schedule(given, Assertions::fail));
    }

    @ParameterizedTest
    @ValueSource(strings = { "*/90 * * * *", "0 */48 * * *", "0 0 */45 * *", "0 0 1 */18 *", "0 0 * * */14" })
    void shouldReportAStepThatExceedsItsField(final String given)
    {
        final List<String> reports = new ArrayList<>();

        assertEquals(given, ScheduleSpellings.schedule(given, reports::add));
        assertEquals(1, reports.size());
    }

    @ParameterizedTest
    @CsvSource({ "utc, UTC", "america/new york, America/New_York", "utc+2, UTC+2", "+02:00, +02:00" })
    void shouldReadAZoneInAnyCase(final String given, final String stored)
    {
        assertEquals(stored, ScheduleSpellings.zone(given));
        assertEquals(SeasonSchedule.of("0 0 * * 7", stored).nextAfter(0),
            ScheduleSpellings.parse("@weekly", given).nextAfter(0));
    }
}
