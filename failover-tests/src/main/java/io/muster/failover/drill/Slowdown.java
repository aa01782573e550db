package io.muster.failover.drill;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.bots.phase.InputLatency;
import io.muster.failover.fault.Fault;

import java.util.Locale;
import java.util.Optional;

/**
 * The round trips of the players' inputs before a fault, and during or after it.
 *
 * @param before measured before the first injection.
 * @param during measured during all injections; if players may notice the fault, after each of them.
 */
record Slowdown(InputLatency before, InputLatency during)
{
    /** The value for faults that players may notice, which are not compared. */
    static final Slowdown NOT_MEASURED = new Slowdown(InputLatency.NONE, InputLatency.NONE);

    private static final double US_PER_MS = 1_000;
    private static final int INPUTS_MIN = 200;
    /** An arena replies within a tick of 50 ms. If the slowest inputs take much longer, other programs decide. */
    private static final long BEFORE_MS_MAX = 150;

    boolean isMeasured()
    {
        return before.inputs() > 0;
    }

    /** Describes what is wrong, or empty. Too few inputs, or a machine that is busy already, prove nothing. */
    Optional<String> violation()
    {
        if (before.inputs() < INPUTS_MIN || during.inputs() < INPUTS_MIN)
        {
            return Optional.of("void: the players sent only " + before.inputs() + " inputs before the fault and " +
                during.inputs() + " during or after it, at least " + INPUTS_MIN + " are required");
        }
        if (before.p99Us() > BEFORE_MS_MAX * US_PER_MS)
        {
            return Optional.of(String.format(Locale.ROOT, "void: the machine is too busy: the slowest hundredth of " +
                "inputs took %.0f ms before the fault", before.p99Us() / US_PER_MS));
        }
        return during.p99Us() - before.p99Us() <= Fault.SLOWDOWN_MAX_MS * US_PER_MS ? Optional.empty() : Optional.of(
            String.format(Locale.ROOT, "the slowest hundredth of inputs took %.0f ms instead of %.0f ms",
                during.p99Us() / US_PER_MS, before.p99Us() / US_PER_MS));
    }

    String sentence()
    {
        return String.format(Locale.ROOT,
            "round trips of inputs: p50 %.1f ms, p99 %.1f ms before the fault; " +
            "p50 %.1f ms, p99 %.1f ms during or after it",
            before.p50Us() / US_PER_MS, before.p99Us() / US_PER_MS,
            during.p50Us() / US_PER_MS, during.p99Us() / US_PER_MS);
    }

    void write(final ObjectNode json)
    {
        json.put("inputP50BeforeUs", before.p50Us())
            .put("inputP99BeforeUs", before.p99Us())
            .put("inputP50Us", during.p50Us())
            .put("inputP99Us", during.p99Us());
    }
}
