package io.muster.benchmarks.match;

import io.muster.node.error.ErrorCode;
import io.muster.node.text.TextFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The latencies of players around the world, from the ping tables of Open Match. Their times are all equal, so a
 * latency is 5 ms plus 0.015 ms for each kilometre.
 */
final class PingTables
{
    private final Map<String, Map<String, Double>> kilometresByRegion = new TreeMap<>();
    private final TreeMap<Double, String> citiesByShare = new TreeMap<>();

    /** Reads {@code city.percent} and each {@code REGION.ping} of a directory. */
    PingTables(final Path directory)
    {
        try (Stream<Path> files = Files.list(directory))
        {
            for (final Path file : files.filter((it) -> it.toString().endsWith(".ping")).toList())
            {
                kilometresByRegion.put(file.getFileName().toString().replace(".ping", ""), rows(file, "\t").collect(
                    Collectors.toMap((row) -> row[0], (row) -> Double.valueOf(row[1].split("km")[0]), Math::min)));
            }
            rows(directory.resolve("city.percent"), " ")
                .forEach((row) -> citiesByShare.put(Double.valueOf(row[0]), row[1]));
        }
        catch (final IOException | NumberFormatException | IndexOutOfBoundsException ex)
        {
            throw ErrorCode.OPTION_INVALID.exception(
                "--pings: cannot read the tables in " + directory + ": " + ex.getMessage());
        }
        if (kilometresByRegion.isEmpty() || citiesByShare.isEmpty())
        {
            throw ErrorCode.OPTION_INVALID.exception("--pings: " + directory + " has no regions or no cities");
        }
    }

    private static Stream<String[]> rows(final Path file, final String separator)
    {
        return TextFile.read(file, TextFile.SMALL_BYTES_MAX, ErrorCode.OPTION_INVALID).lines().map(TextFile::strip)
            .filter((line) -> !line.isEmpty()).map((line) -> line.split(separator, 2));
    }

    /** Returns the latencies of a random player by region. A table lacks the city of its own region. */
    Map<String, Double> draw(final Random random)
    {
        final String city = citiesByShare.ceilingEntry(random.nextDouble() * citiesByShare.lastKey()).getValue();
        final Map<String, Double> latencies = new TreeMap<>();
        kilometresByRegion.forEach((region, kilometres) ->
            latencies.put(region, 5 + 0.015 * kilometres.getOrDefault(city, 0.0)));
        return latencies;
    }
}
