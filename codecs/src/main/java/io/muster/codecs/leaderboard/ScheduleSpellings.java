package io.muster.codecs.leaderboard;

import java.time.DayOfWeek;
import java.time.Month;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Converts schedules and zones as people write them to the forms that {@link SeasonSchedule} reads. Only those forms
 * enter the log, so that the world nodes of all releases can read them.
 */
public final class ScheduleSpellings
{
    /** The week of cron begins on Sunday, unlike that of {@code weekly}. */
    private static final Map<String, String> ALIASES = Map.of("none", "", "@weekly", "0 0 * * sun",
        "midnight", "daily", "quarterly", "0 0 1 */3 *", "yearly", "0 0 1 1 *", "annually", "0 0 1 1 *");
    private static final List<String> FIELDS = List.of("minutes", "hours", "days", "months", "weekdays");
    private static final List<Integer> SIZES = List.of(60, 24, 31, 12, 7);
    private static final Pattern NAME = Pattern.compile("[a-z]{3,}");
    private static final Pattern STEP = Pattern.compile("/(\\d{1,9})");
    private static final Pattern RANGE = Pattern.compile("(?<![^,])(\\d{1,2})-(\\d{1,2})(?![^,])");

    private ScheduleSpellings()
    {
    }

    /**
     * Returns a valid schedule, or an empty text for none.
     *
     * @param onLongStep receives a sentence if a step exceeds its field, and so ends seasons more often than it says.
     * @throws IllegalArgumentException with a sentence for the author.
     */
    public static String schedule(final String given, final Consumer<String> onLongStep)
    {
        final String text = given.toLowerCase(Locale.ROOT).replaceAll("[\\s\\h]+", " ").replace(", ", ",").strip();
        final String word = text.replaceFirst("^@(?=\\w)", "");
        final String[] fields = ALIASES.getOrDefault(text, ALIASES.getOrDefault(word, word)).split(" ");
        for (int i = 0; fields.length == FIELDS.size() && i < fields.length; i++)
        {
            final int size = SIZES.get(i);
            if (STEP.matcher(fields[i]).results().anyMatch((step) -> Integer.parseInt(step.group(1)) > size))
            {
                onLongStep.accept("the step of '" + fields[i] + "' exceeds its field: cron starts again after " +
                    size + " " + FIELDS.get(i) + ", so seasons end that often");
            }
            fields[i] = fields[i].equals("?") ? "*" : switch (FIELDS.get(i))
            {
                case "months" -> numbered(fields[i], Month.values());
                case "weekdays" -> numbered(fields[i], DayOfWeek.values());
                default -> fields[i];
            };
        }
        final String schedule = isValid(given) ? given : String.join(" ", fields);
        if (!schedule.isEmpty())
        {
            SeasonSchedule.of(schedule, "UTC");
        }

        return schedule;
    }

    /** Reads a schedule and a zone as people write them. @throws IllegalArgumentException if either is not valid. */
    public static SeasonSchedule parse(final String schedule, final String zone)
    {
        return SeasonSchedule.of(schedule(schedule, (longStep) -> {}), zone(zone));
    }

    /** Replaces names by numbers, and splits a range that passes the end of the week or of the year. */
    private static String numbered(final String field, final Enum<?>[] names)
    {
        final String numbers = NAME.matcher(field.replaceAll("sun(day)?(?=[-/])", "0")).replaceAll((name) ->
            Stream.of(names).filter((it) -> it.name().toLowerCase(Locale.ROOT).startsWith(name.group())).findFirst()
            .map((it) -> Integer.toString(it.ordinal() + 1)).orElse("$0"));

        return RANGE.matcher(numbers).replaceAll((range) ->
            Integer.parseInt(range.group(1)) <= Integer.parseInt(range.group(2)) ? "$0" :
            "$1-" + names.length + (range.group(2).equals("0") ? "" : ",1-$2"));
    }

    /** A valid text stays as it is, because the master computes the end of the season again for another text. */
    private static boolean isValid(final String schedule)
    {
        try
        {
            SeasonSchedule.of(schedule, "UTC");
            return true;
        }
        catch (final IllegalArgumentException ex)
        {
            return false;
        }
    }

    /** Returns the name of a time zone in its own case. @throws IllegalArgumentException if there is no such zone. */
    public static String zone(final String given)
    {
        final String name = given.strip().replace(' ', '_');
        final String zone = ZoneId.getAvailableZoneIds().stream().filter(name::equalsIgnoreCase).findFirst()
            .orElse(name.contains("/") ? name : name.toUpperCase(Locale.ROOT));
        SeasonSchedule.zoneOf(zone);

        return zone;
    }
}
