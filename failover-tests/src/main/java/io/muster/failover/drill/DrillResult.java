package io.muster.failover.drill;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.bots.PlayerSimulationResult;

/**
 * The result of one fault. The names are the keys of the JSON report.
 *
 * @param fault           its name.
 * @param injected        number of injections that had an effect.
 * @param controlGapP50Ms median, over the injections, of the longest wait for a control reply around each.
 * @param controlGapMaxMs the longest of these waits.
 * @param playGapP50Ms    median, over the injections, of the longest time without outputs at each.
 * @param playGapMaxMs    longest time that an attached player of a running arena received no output.
 * @param gamesLost       instances that were lost with their game node.
 * @param acknowledged    commands that were acknowledged to players.
 * @param lost            acknowledged commands without effect, acknowledged inputs that the game does not have, and
 *                        coins that an account lacks.
 * @param duplicated      events received twice, and inputs and coins that were applied too often.
 * @param slowdown        round trips before and during a fault that players must not notice.
 * @param details         further keys of this fault; null if it did not run.
 * @param speed           {@code ok}, or sentences about waits that exceeded their bounds. It depends on the machine.
 * @param verdict         {@code ok}, or sentences about what was lost, doubled or wrong.
 */
record DrillResult(
    String fault,
    int injected,
    long controlGapP50Ms,
    long controlGapMaxMs,
    long playGapP50Ms,
    long playGapMaxMs,
    long gamesLost,
    long acknowledged,
    long lost,
    long duplicated,
    Slowdown slowdown,
    ObjectNode details,
    String speed,
    String verdict)
{
    private static final String IMPOSSIBLE = "impossible: ";

    /** The result of a fault that this machine cannot inject. */
    static DrillResult impossible(final String fault, final String why)
    {
        return unmeasured(fault, IMPOSSIBLE + why);
    }

    /** The result of a fault that could not be injected, since the cluster did not start. */
    static DrillResult voided(final String fault, final String why)
    {
        return unmeasured(fault, "void: " + why.lines().findFirst().orElse(""));
    }

    private static DrillResult unmeasured(final String fault, final String verdict)
    {
        return new DrillResult(fault, 0, 0, 0, 0, 0, 0, 0, 0, 0, Slowdown.NOT_MEASURED, null, "void", verdict);
    }

    boolean isFast()
    {
        return PlayerSimulationResult.OK.equals(speed);
    }

    /** Returns both verdicts as one text. */
    String summary()
    {
        return isFast() || details == null ? verdict : (isOk() ? "safe" : verdict) + "; speed: " + speed;
    }

    boolean isOk()
    {
        return PlayerSimulationResult.OK.equals(verdict);
    }

    boolean isImpossible()
    {
        return verdict.startsWith(IMPOSSIBLE);
    }
}
