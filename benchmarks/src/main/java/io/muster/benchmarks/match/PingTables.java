package io.muster.benchmarks.match;

import io.muster.node.error.ErrorCode;
import io.muster.node.text.TextFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The latencies of players around the world, from the ping tables of Open Match. Their times are all equal, so a
 * latency is 5 ms plus 0.015 ms for each kilometre. A player has no latency for a region whose table lacks its city.
 */
final class PingTables
{
    private static final int NAMED_CITIES_MAX = 5;
    private static final double ROUNDING_KM = 1;

    /** Names the cities that tables lack. */
    final List<String> notes = new ArrayList<>();
    private final Map<String, Map<String, Double>> kilometresByRegion = new TreeMap<>();
    private final TreeMap<Double, String> citiesByShare = new TreeMap<>();

    /** Reads {@code city.percent} and each {@code REGION.ping} of a directory. */
    PingTables(final Path directory)
    {
        final TreeMap<Double, String> cities = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory))
        {
            for (final Path file : files.filter((it) -> it.toString().endsWith(".ping")).toList())
            {
                kilometresByRegion.put(file.getFileName().toString().replace(".ping", ""), rows(file, "\t").collect(
                    Collectors.toMap((row) -> row[0], (row) -> Double.valueOf(row[1].split("km")[0]), Math::min)));
            }
            rows(directory.resolve("city.percent"), " ").forEach((row) -> cities.put(Double.valueOf(row[0]), row[1]));
        }
        catch (final IOException | NumberFormatException | IndexOutOfBoundsException ex)
        {
            throw ErrorCode.OPTION_INVALID.exception(
                "--pings: cannot read the tables in " + directory + ": " + ex.getMessage());
        }
        addOwnCities();
        kilometresByRegion.forEach((region, table) ->
            note(region, cities.values().stream().filter((city) -> !table.containsKey(city)).toList()));
        keepListed(cities);
        if (citiesByShare.isEmpty())
        {
            throw ErrorCode.OPTION_INVALID.exception("--pings: " + directory + " has no regions or no cities");
        }
    }

    private static Stream<String[]> rows(final Path file, final String separator)
    {
        return TextFile.read(file, TextFile.SMALL_BYTES_MAX, ErrorCode.OPTION_INVALID).lines().map(TextFile::strip)
            .filter((line) -> !line.isEmpty()).map((line) -> line.split(separator, 2));
    }

    /**
     * A published table lacks the city of its own region, and does not name that city. Two tables reveal their cities:
     * each lists the city that the other lacks, at the same distance.
     */
    private void addOwnCities()
    {
        final Map<String, String> ownCities = new HashMap<>();
        kilometresByRegion.forEach((region, table) -> kilometresByRegion.values().forEach((other) ->
            onlyIn(other, table).filter((city) -> onlyIn(table, other)
            .anyMatch((otherCity) -> Math.abs(other.get(city) - table.get(otherCity)) <= ROUNDING_KM))
            .min(Comparator.comparingDouble(other::get)).ifPresent((city) -> ownCities.putIfAbsent(region, city))));
        ownCities.forEach((region, city) -> kilometresByRegion.get(region).put(city, 0.0));
    }

    private static Stream<String> onlyIn(final Map<String, Double> table, final Map<String, Double> other)
    {
        return table.keySet().stream().filter((city) -> !other.containsKey(city));
    }

    private void note(final String region, final List<String> lacking)
    {
        if (!lacking.isEmpty())
        {
            notes.add(region + ".ping lacks " + String.join(", ", lacking.stream().limit(NAMED_CITIES_MAX).toList()) +
                (lacking.size() > NAMED_CITIES_MAX ? " and " + (lacking.size() - NAMED_CITIES_MAX) + " more" : "") +
                "; players from there have no latency for this region");
        }
    }

    /** Leaves out the cities that no table has, since their players could never be matched. */
    private void keepListed(final TreeMap<Double, String> cities)
    {
        double before = 0;
        double sum = 0;
        for (final Map.Entry<Double, String> city : cities.entrySet())
        {
            if (kilometresByRegion.values().stream().anyMatch((table) -> table.containsKey(city.getValue())))
            {
                sum += city.getKey() - before;
                citiesByShare.put(sum, city.getValue());
            }
            before = city.getKey();
        }
    }

    /** Returns the latencies of a random player by region. */
    Map<String, Double> draw(final Random random)
    {
        final String city = citiesByShare.ceilingEntry(random.nextDouble() * citiesByShare.lastKey()).getValue();
        final Map<String, Double> latencies = new TreeMap<>();
        kilometresByRegion.forEach((region, kilometres) ->
        {
            if (kilometres.containsKey(city))
            {
                latencies.put(region, 5 + 0.015 * kilometres.get(city));
            }
        });
        return latencies;
    }
}
