package io.muster.console.operate.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.ArgumentChecks;
import io.muster.console.command.DurationConverter;
import io.muster.operations.operate.DrainOptions;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.time.Duration;

/** The option {@code --grace} of the commands that stop nodes. */
final class GraceOption
{
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--grace", paramLabel = "TIME", defaultValue = "30s", converter = DurationConverter.class,
        description = "all nodes but masters are drained first, for at most this time; then the rest of their" +
            " players is disconnected, and their instances are saved or end (default: ${DEFAULT-VALUE})")
    private long graceNs;

    Duration grace()
    {
        return Duration.ofNanos(graceNs);
    }

    DrainOptions drain()
    {
        return DrainOptions.beforeStop(grace());
    }

    /** Returns the drain before a stop, or null for a stop with {@code --now}. */
    DrainOptions drainUnless(final boolean isNow)
    {
        if (isNow)
        {
            ArgumentChecks.warnOfIgnored(spec.commandLine(), "beside --now", "--grace");
        }

        return isNow ? null : drain();
    }

    /** Adds the option to a request for the admin API. @param isNow true to stop without a drain. */
    ObjectNode addTo(final ObjectNode change, final boolean isNow)
    {
        return drainUnless(isNow) == null ? change.put("now", true) : change.put("graceMs", grace().toMillis());
    }
}
