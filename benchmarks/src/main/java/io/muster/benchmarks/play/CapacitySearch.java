package io.muster.benchmarks.play;

import java.util.function.IntPredicate;

/** Finds the most players that a server carries with a p99 within a limit: by steps up, and then by bisection. */
final class CapacitySearch
{
    static final double P99_MS_MAX = 80;
    static final int PLAYERS_MAX = 10_000;

    /** The search ends when the least number that fails is at most this much above the result. */
    private static final double PRECISION = 1.08;

    private CapacitySearch()
    {
    }

    /** Returns a number of players in whole rooms, or 0 if not even one room passes. */
    static int find(final int firstPlayers, final IntPredicate passes)
    {
        int passed = 0;
        int failed = Integer.MAX_VALUE;
        for (int players = inRooms(firstPlayers); players > passed && players < failed && failed > passed * PRECISION;
            players = inRooms(failed == Integer.MAX_VALUE ? Math.min(PLAYERS_MAX, 2 * passed) : (passed + failed) / 2))
        {
            if (passes.test(players))
            {
                passed = players;
            }
            else
            {
                failed = players;
            }
        }
        return passed;
    }

    private static int inRooms(final int players)
    {
        return Math.max(1, players / ArenaLoad.SEATS) * ArenaLoad.SEATS;
    }
}
