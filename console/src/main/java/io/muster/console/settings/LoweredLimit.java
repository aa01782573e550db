package io.muster.console.settings;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.error.CodedException;
import io.muster.node.settings.Settings;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Detects a new limit that is lower than the number in use. The masters accept it, and remove nothing. */
final class LoweredLimit
{
    /** The field of the cluster's summary that each limit bounds. */
    private static final Map<String, String> COUNTED =
        Map.of("master.usersMax", "users", "master.instancesMax", "instances", "master.nodesMax", "nodes");

    private LoweredLimit()
    {
    }

    /** Returns a sentence if a value is such a limit. @param summary of the cluster; it is read only for a limit. */
    static Optional<String> warning(final String name, final String value, final Supplier<JsonNode> summary)
    {
        final String counted = COUNTED.get(name);
        final int limit = counted == null ? 0 : limitOf(name, value);
        final long used = limit == 0 ? 0 : summary.get().path(counted).asLong();
        return used <= limit ? Optional.empty() : Optional.of(String.format(Locale.ROOT,
            "The cluster has %,d %s. They stay, but new %2$s are refused while it has %,d or more.",
            used, counted, limit));
    }

    /** Returns 0 for an invalid value, which the masters refuse with its range. */
    private static int limitOf(final String name, final String value)
    {
        try
        {
            return Settings.of(null, Map.of(name, value)).count(name, 1, 1, Integer.MAX_VALUE, "a limit");
        }
        catch (final CodedException invalid)
        {
            return 0;
        }
    }
}
