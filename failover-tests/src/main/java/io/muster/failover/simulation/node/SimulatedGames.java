package io.muster.failover.simulation.node;

import io.muster.codecs.GameTypes;
import io.muster.failover.simulation.game.LedgerGameType;
import io.muster.failover.simulation.game.SentBeforeClosedArrives;
import io.muster.failover.simulation.runtime.SimulationCounters;

import java.util.ArrayList;
import java.util.List;

/** The types of games in a simulation. */
public final class SimulatedGames
{
    private static final String[] NAMES = { "arena", "chess", "go" };
    private static final int[] SEATS_MAX = { 4, 2, 8 };
    private static final byte[][] TYPES = new byte[NAMES.length][];

    static
    {
        for (int i = 0; i < NAMES.length; i++)
        {
            TYPES[i] = GameTypes.bytesOf(NAMES[i]);
        }
    }

    private SimulatedGames()
    {
    }

    /** Number of game types; no node runs the last one. */
    public static int count()
    {
        return NAMES.length;
    }

    /** Returns the name of a type as commands have it. */
    public static byte[] typeOf(final int game)
    {
        return TYPES[game];
    }

    /** Returns the types that game nodes run. @param declares true if they declare attributes and tags. */
    public static List<LedgerGameType> types(
        final boolean declares, final SimulationCounters counters, final SentBeforeClosedArrives arrivals)
    {
        final List<LedgerGameType> types = new ArrayList<>();
        for (int game = 0; game < count() - 1; game++)
        {
            types.add(new LedgerGameType(NAMES[game], SEATS_MAX[game], declares, counters, arrivals));
        }
        return types;
    }
}
