package io.muster.failover.simulation.game;

import io.muster.failover.simulation.runtime.SimulationCounters;
import io.muster.game.Attribute;
import io.muster.game.Game;
import io.muster.game.GameType;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.util.List;
import java.util.function.LongConsumer;

/** A type of {@link LedgerGame}. */
public final class LedgerGameType implements GameType
{
    static final String RATING = "rating";
    static final String MAP = "map";
    static final String RANKED = "ranked";

    private static final String WITH_STANDBY = "arena";
    private static final int TICKS_PER_SECOND = 10;

    private final String name;
    private final int seatsMax;
    private final boolean declares;
    private final SimulationCounters counters;
    private final SentBeforeClosedArrives arrivals;
    private boolean isFaultless;
    private int graceSeconds;
    private long version;
    private LongConsumer onRestore = (writer) -> {};

    /** @param declares true if it declares attributes and tags. */
    public LedgerGameType(
        final String name, final int seatsMax, final boolean declares, final SimulationCounters counters,
        final SentBeforeClosedArrives arrivals)
    {
        this.arrivals = arrivals;
        this.counters = counters;
        this.name = name;
        this.seatsMax = seatsMax;
        this.declares = declares;
    }

    /** From now on its games accept every player, and only reply to inputs. */
    public void stopFaults()
    {
        isFaultless = true;
    }

    /** Lets the inputs of a script have their actions. */
    public void resumeFaults()
    {
        isFaultless = false;
    }

    /** Sets the grace time of the instances that start from now on. */
    public void setGraceSeconds(final int seconds)
    {
        graceSeconds = seconds;
    }

    @Override
    public int graceSeconds()
    {
        return graceSeconds;
    }

    /** Names the version that snapshots carry. @param receiver gets the version of each snapshot that is restored. */
    public void setVersion(final long name, final LongConsumer receiver)
    {
        version = name;
        onRestore = receiver;
    }

    /** Returns the length of the version in a snapshot. */
    int writeVersion(final MutableDirectBuffer buffer, final int offset)
    {
        if (version != 0)
        {
            buffer.putLong(offset, version);
        }
        return version == 0 ? 0 : Long.BYTES;
    }

    void readVersion(final DirectBuffer buffer, final int offset, final int length)
    {
        onRestore.accept(length == 0 ? 0 : buffer.getLong(offset));
    }

    public boolean isFaultless()
    {
        return isFaultless;
    }

    SimulationCounters counters()
    {
        return counters;
    }

    SentBeforeClosedArrives arrivals()
    {
        return arrivals;
    }

    boolean declares()
    {
        return declares;
    }

    @Override
    public String name()
    {
        return name;
    }

    @Override
    public int ticksPerSecond()
    {
        return TICKS_PER_SECOND;
    }

    /** A version describes its games itself. Like the registration of a simulated node, it names no timeout. */
    @Override
    public int startTimeoutMs()
    {
        return version == 0 ? GameType.super.startTimeoutMs() : 0;
    }

    @Override
    public int seatsMin()
    {
        return 1;
    }

    @Override
    public int seatsMax()
    {
        return seatsMax;
    }

    @Override
    public List<Attribute> attributes()
    {
        return declares ? List.of(Attribute.number(RATING), Attribute.word(MAP)) : List.of();
    }

    @Override
    public List<String> tags()
    {
        return declares ? List.of(RANKED) : List.of();
    }

    /** The instances of the other types run alone, unless a drain moves them. */
    @Override
    public boolean wantsStandby()
    {
        return name.equals(WITH_STANDBY);
    }

    @Override
    public Game newGame()
    {
        return new LedgerGame(this);
    }

    /** True if a game of this type has released the last player of a seat, who stays on its stage for that step. */
    public static boolean hasReleased(final Game game, final int seat)
    {
        return ((LedgerGame)game).releasedSeats.get(seat);
    }
}
