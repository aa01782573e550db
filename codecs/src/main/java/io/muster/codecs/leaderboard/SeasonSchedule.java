package io.muster.codecs.leaderboard;

import io.muster.codecs.LeaderboardRecordDecoder;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The times at which seasons end: the five fields of cron in a time zone. A local time that a change of clocks skips
 * is moved by the length of the gap, and of a local time that occurs twice only the first counts.
 * <p>
 * The results depend on the rules of time zones in this JVM, so the master must never use this class.
 */
public final class SeasonSchedule
{
    private static final Map<String, String> ALIASES = Map.of(
        "hourly", "0 * * * *", "daily", "0 0 * * *", "weekly", "0 0 * * mon", "monthly", "0 0 1 * *");
    private static final List<String> WEEKDAYS = List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat");
    private static final Pattern RANGE = Pattern.compile("(?:\\*|(\\w{1,3})(?:-(\\w{1,3}))?)(?:/([1-9]\\d?))?");

    private final long minutes;
    private final long hours;
    private final long days;
    private final long months;
    private final long weekdays;
    /** As in cron, a date must match only one of the two fields for days if both are restricted. */
    private final boolean isEitherDay;
    private final ZoneId zone;

    private SeasonSchedule(final String[] fields, final ZoneId zone)
    {
        minutes = bitsOf(fields[0], 0, 59);
        hours = bitsOf(fields[1], 0, 23);
        days = bitsOf(fields[2], 1, 31);
        months = bitsOf(fields[3], 1, 12);
        weekdays = bitsOf(fields[4], 0, WEEKDAYS.size());
        isEitherDay = !fields[2].startsWith("*") && !fields[4].startsWith("*");
        this.zone = zone;
    }

    /**
     * Parses a schedule.
     *
     * @param text minute, hour, day, month and weekday; or hourly, daily, weekly or monthly.
     * @throws IllegalArgumentException with a sentence for the author, if the text or the zone is not valid.
     */
    public static SeasonSchedule of(final String text, final String zone)
    {
        final String[] fields = ALIASES.getOrDefault(text, text).toLowerCase(Locale.ROOT).trim().split(" +");
        if (fields.length != 5 || text.length() > LeaderboardRecordDecoder.scheduleLength())
        {
            throw new IllegalArgumentException("a schedule is hourly, daily, weekly, monthly, or the five fields of " +
                "cron in at most " + LeaderboardRecordDecoder.scheduleLength() + " characters, such as '0 4 * * mon'");
        }
        final SeasonSchedule schedule = new SeasonSchedule(fields, zoneOf(zone));
        // Each date occurs on each weekday within a cycle of the calendar.
        if (LocalDate.of(2000, 1, 1).datesUntil(LocalDate.of(2028, 1, 1)).noneMatch(schedule::includes))
        {
            throw new IllegalArgumentException("the schedule '" + text + "' names no date that exists");
        }
        return schedule;
    }

    /** @throws IllegalArgumentException if the time zone is not known. */
    public static ZoneId zoneOf(final String name)
    {
        try
        {
            return ZoneId.of(name);
        }
        catch (final DateTimeException ex)
        {
            throw new IllegalArgumentException(
                "the time zone '" + name + "' is not known; use a name such as Europe/Berlin or UTC", ex);
        }
    }

    private static long bitsOf(final String field, final int min, final int max)
    {
        long bits = 0;
        for (final String part : field.split(",", -1))
        {
            final Matcher range = RANGE.matcher(part);
            final int low = !range.matches() ? -1 : range.group(1) == null ? min : numberOf(range.group(1), max);
            final int high = low < min ? -1 : range.group(2) != null ? numberOf(range.group(2), max) :
                range.group(1) == null || range.group(3) != null ? max : low;
            if (low < min || high < low || high > max)
            {
                throw new IllegalArgumentException(
                    "'" + part + "' in the schedule is not *, a number or a range within " + min + " to " + max);
            }
            final int step = range.group(3) == null ? 1 : Integer.parseInt(range.group(3));
            for (int number = low; number <= high; number += step)
            {
                bits |= 1L << number;
            }
        }
        return bits;
    }

    /** Returns -1 for a word that is not valid. Only the field for weekdays has names. */
    private static int numberOf(final String word, final int max)
    {
        return word.matches("\\d+") ? Integer.parseInt(word) : max == WEEKDAYS.size() ? WEEKDAYS.indexOf(word) : -1;
    }

    /** Returns the first time of the schedule after an epoch time, in milliseconds. */
    public long nextAfter(final long epochMs)
    {
        // A skipped time of the previous date may have moved into this date.
        LocalDate date = LocalDate.ofInstant(Instant.ofEpochMilli(epochMs), zone).minusDays(1);
        long nextMs = Long.MAX_VALUE;
        for (; nextMs == Long.MAX_VALUE; date = date.plusDays(1))
        {
            nextMs = includes(date) ? firstAfter(epochMs, date) : nextMs;
        }
        return nextMs;
    }

    private boolean includes(final LocalDate date)
    {
        final int weekday = date.getDayOfWeek().getValue();
        final boolean isWeekday = has(weekdays, weekday) || has(weekdays, weekday % WEEKDAYS.size());
        final boolean isDay = has(days, date.getDayOfMonth());
        return has(months, date.getMonthValue()) && (isEitherDay ? isDay || isWeekday : isDay && isWeekday);
    }

    /** Compares all times of the date, because a gap can change their order. */
    private long firstAfter(final long epochMs, final LocalDate date)
    {
        return IntStream.range(0, 24 * 60).filter((minute) -> has(hours, minute / 60) && has(minutes, minute % 60))
            .mapToLong((minute) -> date.atTime(minute / 60, minute % 60).atZone(zone).toInstant().toEpochMilli())
            .filter((timeMs) -> timeMs > epochMs).min().orElse(Long.MAX_VALUE);
    }

    private static boolean has(final long bits, final int number)
    {
        return (bits >>> number & 1) != 0;
    }
}
