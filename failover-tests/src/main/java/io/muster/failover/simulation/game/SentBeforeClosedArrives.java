package io.muster.failover.simulation.game;

import io.muster.codecs.SeatReason;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.runtime.SimulationScheduler;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Checks that what was sent before a seat closed has arrived, in both directions. Games and players report to it.
 * <p>
 * The nodes wait for a limited time, and a fault can outlast that time. So a seat may lose traffic only if it closes
 * later than the shortest of these waits. That rule needs no knowledge of the faults.
 */
public final class SentBeforeClosedArrives
{
    /** The linger time of simulated game nodes, which is also their wait for a released player that is away. */
    public static final int OUTPUTS_WAIT_MS = 3_000;

    /** The wait of a game node for the last inputs of a player that leaves. */
    private static final long INPUTS_WAIT_NS = TimeUnit.SECONDS.toNanos(2);
    /** The reasons for which only the game node closes a seat. The master uses others when it stops waiting. */
    private static final Set<SeatReason> BY_GAME =
        EnumSet.of(SeatReason.INSTANCE_ENDED, SeatReason.GAME_FAILED, SeatReason.REMOVED_BY_GAME,
            SeatReason.TRANSFERRED);

    private final Map<Long, StayTraffic> stays = new HashMap<>();
    private final SimulationScheduler schedule;

    /** The traffic of one player during one stay in a seat. */
    private static final class StayTraffic
    {
        int outputsSent;

        /** The fewest outputs at a hand-over, or 0. A former primary may have played on without sending. */
        int outputsAtHandOver;
        long lastOutputNs;
        int inputsActed;
        /** The inputs that the game had when the player left; -1 until then. */
        int inputsAtLeave = -1;
        /** The inputs that the game must have had; 0 until the player has the reply to its Leave. */
        int inputsDue;
    }

    public SentBeforeClosedArrives(final SimulationScheduler schedule)
    {
        this.schedule = schedule;
    }

    /** True if the action of an input counts. A standby must repeat it, even if the faults have ended meanwhile. */
    boolean mayAct(final int player, final int stay, final int number, final boolean isFaultless)
    {
        final StayTraffic traffic = trafficOf(player, stay);
        traffic.inputsActed = isFaultless ? traffic.inputsActed : Math.max(traffic.inputsActed, number);
        return number <= traffic.inputsActed;
    }

    /** A game has sent an output. A replay of the game sends it again, which changes nothing. */
    void onOutputSent(final int player, final int stay, final int number)
    {
        final StayTraffic traffic = trafficOf(player, stay);
        if (number > traffic.outputsSent)
        {
            traffic.outputsSent = number;
            traffic.lastOutputNs = schedule.nowNs();
        }
    }

    /**
     * A game has been told that a player has left on its own. A further copy with fewer inputs counts if it plays on:
     * a stalled primary may make the call after its standby has taken over, and is then dropped with all its effects.
     */
    void onLeaveCalled(final int player, final int stay, final int inputsReceived, final Executor atNextTick)
    {
        final StayTraffic traffic = trafficOf(player, stay);
        final Executor when = inputsReceived < traffic.inputsAtLeave ? atNextTick : Runnable::run;
        when.execute(() ->
        {
            traffic.inputsAtLeave = inputsReceived;
            checkInputs(player, stay);
        });
    }

    /**
     * A player has the reply to its Leave, on the connection on which it has sent the request.
     *
     * @param sentNs the time of the request.
     */
    public void onLeft(final int player, final int stay, final int inputsSent, final long sentNs)
    {
        if (schedule.nowNs() - sentNs < INPUTS_WAIT_NS)
        {
            trafficOf(player, stay).inputsDue = inputsSent;
            checkInputs(player, stay);
        }
    }

    void onHandOver(final int player, final int stay, final int outputs)
    {
        final StayTraffic traffic = trafficOf(player, stay);
        traffic.outputsAtHandOver =
            traffic.outputsAtHandOver == 0 ? outputs : Math.min(traffic.outputsAtHandOver, outputs);
    }

    private void checkInputs(final int player, final int stay)
    {
        final StayTraffic traffic = trafficOf(player, stay);
        if (traffic.inputsAtLeave >= 0 && traffic.inputsAtLeave < traffic.inputsDue)
        {
            throw violation("player " + player + " has sent " + traffic.inputsDue +
                " inputs before it left, and its game has received " + traffic.inputsAtLeave);
        }
    }

    /** A player has received SeatClosed. */
    public void onSeatClosed(final int player, final int stay, final SeatReason reason, final int outputsReceived)
    {
        final StayTraffic traffic = trafficOf(player, stay);
        final int outputsDue = reason == SeatReason.TRANSFERRED ? traffic.outputsAtHandOver : traffic.outputsSent;
        if (BY_GAME.contains(reason) && outputsReceived < outputsDue &&
            schedule.nowNs() - traffic.lastOutputNs < TimeUnit.MILLISECONDS.toNanos(OUTPUTS_WAIT_MS))
        {
            throw violation("the seat of player " + player + " closes with " + reason + " after " + outputsReceived +
                " of " + outputsDue + " outputs");
        }
    }

    private StayTraffic trafficOf(final int player, final int stay)
    {
        return stays.computeIfAbsent((long)player << Integer.SIZE | stay, (key) -> new StayTraffic());
    }

    private static InvariantViolation violation(final String sentence)
    {
        return new InvariantViolation("SentBeforeClosedArrives", sentence);
    }
}
