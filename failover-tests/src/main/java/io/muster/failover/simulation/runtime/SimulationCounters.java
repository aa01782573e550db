package io.muster.failover.simulation.runtime;

import java.util.EnumMap;
import java.util.Map;

/** Counts the events, faults and checks of a simulation. */
public final class SimulationCounters
{
    private final Map<SimulatedFault, Long> faults = new EnumMap<>(SimulatedFault.class);
    private final Map<LoanEvent, Long> loans = new EnumMap<>(LoanEvent.class);
    private long events;
    private long replicaCommands;
    private long checks;
    private long inputs;
    private long matchedSeats;
    private long storedWrites;

    public void count(final SimulatedFault fault)
    {
        faults.merge(fault, 1L, Long::sum);
    }

    public void count(final LoanEvent event)
    {
        loans.merge(event, 1L, Long::sum);
    }

    /** Counts a message that arrived, a duty cycle with work, or a planned step. */
    public void event()
    {
        events++;
    }

    /** Counts commands that a replica has applied. */
    public void commands(final long count)
    {
        replicaCommands += count;
    }

    /** Counts a check of an invariant. */
    public void check()
    {
        checks++;
    }

    /** Counts an input that a game has received. */
    public void input()
    {
        inputs++;
    }

    /** Counts a seat that a match has given to a player. */
    public void matchedSeat()
    {
        matchedSeats++;
    }

    /** Counts a write of a game that the store has applied. */
    public void storedWrite()
    {
        storedWrites++;
    }

    public void add(final SimulationCounters other)
    {
        other.faults.forEach((fault, times) -> faults.merge(fault, times, Long::sum));
        other.loans.forEach((event, times) -> loans.merge(event, times, Long::sum));
        events += other.events;
        replicaCommands += other.replicaCommands;
        checks += other.checks;
        inputs += other.inputs;
        matchedSeats += other.matchedSeats;
        storedWrites += other.storedWrites;
    }

    public long of(final SimulatedFault fault)
    {
        return faults.getOrDefault(fault, 0L);
    }

    public long of(final LoanEvent event)
    {
        return loans.getOrDefault(event, 0L);
    }

    public long events()
    {
        return events;
    }

    public long replicaCommands()
    {
        return replicaCommands;
    }

    /** Number of inputs that games have received. */
    public long inputs()
    {
        return inputs;
    }

    public long matchedSeats()
    {
        return matchedSeats;
    }

    public long storedWrites()
    {
        return storedWrites;
    }

    public long checks()
    {
        return checks;
    }
}
