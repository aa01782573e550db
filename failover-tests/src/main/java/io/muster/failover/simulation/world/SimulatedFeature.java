package io.muster.failover.simulation.world;

import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.game.GameType;

import java.util.List;

/** A feature in one simulated world: its nodes, its players' actions and its invariants. */
public interface SimulatedFeature
{
    /** Returns the names of its invariants, for the report. */
    List<String> invariantNames();

    /** Returns the games that every game node must run for it. */
    default List<GameType> gameTypes()
    {
        return List.of();
    }

    /** Adds its nodes, the facet of its players and its invariants to the world, before anything runs. */
    void join(SimulatedWorld world);

    /** Begins its own set-up and faults in a run with a plan. A script does these itself. */
    default void start()
    {
    }

    /** True if the feature forbids a match between two players. */
    default boolean keepsApart(final SimulatedPlayer one, final SimulatedPlayer other)
    {
        return false;
    }

    /** Ends its own faults. */
    default void heal()
    {
    }

    /** Runs the healed world until its promises must have come true, and checks them. */
    default void settle()
    {
    }
}
