package io.muster.game.instance;

import io.muster.node.metrics.DurationHistogram;
import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** The counters of all workers of one game node together. */
public final class InstanceCounters
{
    public final AtomicCounter instances;
    public final AtomicCounter instancesAlone;
    public final AtomicCounter instancesWithoutSnapshot;
    public final AtomicCounter standbys;
    public final AtomicCounter standbysFailed;
    public final AtomicCounter standbysDiverged;
    public final AtomicCounter takeovers;
    public final AtomicCounter instancesResumed;
    public final AtomicCounter instancesNotResumed;
    public final AtomicCounter instancesStarted;
    public final AtomicCounter instancesNotStarted;
    public final AtomicCounter gamesFailed;
    public final AtomicCounter statesFailed;
    public final AtomicCounter bufferBytes;
    public final AtomicCounter seatsTaken;
    public final AtomicCounter spectators;
    public final AtomicCounter seatsDeclined;
    public final AtomicCounter seatsOverrun;
    public final AtomicCounter inputsApplied;
    public final AtomicCounter inputsRepeated;
    public final AtomicCounter inputsOutOfOrder;
    public final AtomicCounter acksMalformed;
    public final AtomicCounter outputsSent;
    public final AtomicCounter outputResends;
    public final AtomicCounter outputsDiscarded;
    public final AtomicCounter statesSent;
    public final AtomicCounter stateResends;
    public final AtomicCounter outputsBackPressured;
    public final AtomicCounter packetsRefused;
    public final AtomicCounter packetsLate;
    public final AtomicCounter ticks;
    public final AtomicCounter ticksSkipped;
    /** Written by the game agent. */
    public final AtomicCounter masterLate;
    final DurationHistogram tickDurations;
    private final Counters counters;
    private final Map<String, AtomicInteger> withoutSnapshot = new ConcurrentHashMap<>();

    public InstanceCounters(final Counters counters)
    {
        this.counters = counters;
        tickDurations = counters.histogram("muster_game_tick_seconds", "duration of the ticks of instances");
        instances = counters.counter("instances", "instances that run or wait for last acknowledgements");
        instancesAlone = counters.counter("instances_alone", "instances that ask for a standby, and have none ready");
        instancesWithoutSnapshot = counters.counter("instances_without_snapshot", "instances that a stop would end");
        standbys = counters.counter("standbys", "standbys of instances of other nodes");
        standbysFailed = counters.counter("standbys_failed_total", "pairs of instances that this node has given up");
        standbysDiverged = counters.counter("standbys_diverged_total", "standbys that differed from their primary");
        takeovers = counters.counter("takeovers_total", "standbys that became primaries, by a failure or a move");
        instancesResumed = counters.counter("instances_resumed_total", "saved games that continued after the start");
        instancesNotResumed = counters.counter("instances_not_resumed_total", "saved games that did not continue");
        instancesStarted = counters.counter("instances_started_total", "instances started");
        instancesNotStarted = counters.counter("instances_not_started_total", "instances that failed to start");
        gamesFailed = counters.counter("games_failed_total", "instances that ended because their game threw");
        statesFailed = counters.counter("states_failed_total", "games whose snapshot could not be captured");
        bufferBytes = counters.counter("buffer_bytes", "memory for unacknowledged outputs and queued inputs");
        seatsTaken = counters.counter("seats_taken", "seats with a player");
        spectators = counters.counter("spectators", "users that watch an instance without a seat");
        seatsDeclined = counters.counter("seats_declined_total", "players that were not accepted by a game");
        seatsOverrun = counters.counter("seats_overrun_total", "seats lost because of too many unacknowledged outputs");
        inputsApplied = counters.counter("inputs_applied_total", "inputs passed to games");
        inputsRepeated = counters.counter("inputs_repeated_total", "inputs dropped as duplicates");
        inputsOutOfOrder = counters.counter("inputs_out_of_order_total", "inputs dropped, an earlier one is missing");
        acksMalformed = counters.counter("acks_malformed_total", "acknowledgements of outputs that were never sent");
        outputsSent = counters.counter("outputs_sent_total", "outputs sent, retransmissions included");
        outputsDiscarded = counters.counter("outputs_discarded_total", "outputs that had no room in a grace time");
        outputResends = counters.counter("output_resends_total", "retransmissions of unacknowledged outputs");
        statesSent = counters.counter("states_sent_total", "states sent, retransmissions included");
        stateResends = counters.counter("state_resends_total", "retransmissions of unacknowledged states");
        outputsBackPressured = counters.counter("outputs_pressed_total",
            "packets to players dropped, ring buffer full");
        packetsRefused = counters.counter("packets_refused_total", "players' packets rejected with SeatRefused");
        packetsLate = counters.counter("packets_late_total", "packets dropped that belong to an earlier seat");
        ticks = counters.counter("ticks_total", "ticks of instances");
        ticksSkipped = counters.counter("ticks_skipped_total", "ticks of instances skipped because a worker was late");
        masterLate = counters.counter(
            "master_late", "1 while a command has waited a second for the master, or a lone server is starved");
    }

    /** Returns the number of instances of a game type on all workers. */
    AtomicLong instancesOf(final String gameType)
    {
        return counters.sample("muster_game_type_instances", "instances by game type", "game", gameType);
    }

    /** Counts an instance that is added or removed, if its game has no snapshot. */
    void countSnapshot(final Instance instance, final int change)
    {
        if (!instance.hasSnapshot)
        {
            instancesWithoutSnapshot.getAndAdd(change);
            withoutSnapshot.computeIfAbsent(instance.type().name(), (name) -> new AtomicInteger()).addAndGet(change);
        }
    }

    /** Returns the games that have an instance without a snapshot, separated by commas. Thread-safe. */
    public String gamesWithoutSnapshot()
    {
        return withoutSnapshot.entrySet().stream().filter((game) -> game.getValue().get() > 0).map(Map.Entry::getKey)
            .sorted().collect(Collectors.joining(","));
    }
}
