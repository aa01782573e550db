package io.muster.benchmarks.directory.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.disk.DurableFiles;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The measurements of one process: numbers by name, and a checksum of the results of each query, with which engines are
 * compared. The process writes them to a file for the benchmark.
 */
public final class EngineMeasurements
{
    private final ObjectNode root;

    /** Creates an empty set of measurements. */
    public EngineMeasurements()
    {
        root = JSON.createObjectNode();
        root.putObject("numbers");
        root.putObject("answers");
    }

    private EngineMeasurements(final ObjectNode root)
    {
        this.root = root;
    }

    /** Returns a placeholder for an engine that could not be measured, with the reason. */
    public static EngineMeasurements missing(final String reason)
    {
        final EngineMeasurements measurements = new EngineMeasurements();
        measurements.root.put("missing", reason);
        return measurements;
    }

    /** Reads the file of a process. */
    public static EngineMeasurements read(final Path file)
    {
        try
        {
            return new EngineMeasurements((ObjectNode)JSON.readTree(file.toFile()));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Writes the file for {@link #read}. */
    public void write(final Path file)
    {
        try
        {
            DurableFiles.write(file, JSON.writeValueAsBytes(root));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Adds a measured number. */
    public void put(final String name, final double value)
    {
        root.withObject("/numbers").put(name, value);
    }

    /** Adds the measurements of another process for the same engine. */
    public void putAll(final EngineMeasurements other)
    {
        all().setAll(other.all());
    }

    /** Adds a number that cannot be measured, as null. */
    public void putUnknown(final String name)
    {
        root.withObject("/numbers").putNull(name);
    }

    /** Sets the description of the engine's indexes. */
    public void indexes(final String sentence)
    {
        root.put("indexes", sentence);
    }

    /**
     * Adds the checksum of a query's results.
     *
     * @throws IllegalStateException if an earlier run of the same query had a different checksum.
     */
    public void putResult(final String query, final long checksum)
    {
        final JsonNode before = root.path("answers").path(query);
        if (!before.isMissingNode() && before.asLong() != checksum)
        {
            throw new IllegalStateException(query + ": different results for the same query");
        }
        root.withObject("/answers").put(query, checksum);
    }

    /** Returns the reason why the engine was not measured, or null. */
    public String missing()
    {
        return root.path("missing").asText(null);
    }

    /** Returns the description of the engine's indexes. */
    public String indexes()
    {
        return root.path("indexes").asText("");
    }

    /** Returns a number, or NaN if it was not measured. */
    public double get(final String name)
    {
        return root.path("numbers").path(name).asDouble(Double.NaN);
    }

    /** Returns all numbers by name. */
    public ObjectNode all()
    {
        return (ObjectNode)root.path("numbers");
    }

    /** Returns a checksum of the results of all queries. */
    public long resultsChecksum()
    {
        long sum = 0;
        for (final JsonNode result : root.path("answers"))
        {
            sum = sum * 31 + result.asLong();
        }
        return sum;
    }

    /** Returns the queries with different results; none if one of the engines was not measured. */
    public List<String> differences(final EngineMeasurements other)
    {
        final List<String> queries = new ArrayList<>();
        if (missing() == null && other.missing() == null)
        {
            root.path("answers").fieldNames().forEachRemaining((query) ->
            {
                if (!root.path("answers").path(query).equals(other.root.path("answers").path(query)))
                {
                    queries.add(query);
                }
            });
        }
        return queries;
    }
}
