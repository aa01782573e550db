package io.muster.game;

/**
 * The guild of a player at the time at which the player got its seat.
 *
 * @param id   permanent, and equal for the members of one guild; 0 for none.
 * @param rank 0 for the leader, and higher numbers for lower ranks; 0 without a guild.
 */
public record Guild(long id, int rank)
{
    /** The guild of a player that has none. */
    public static final Guild NONE = new Guild(0, 0);
    /** Maximum number of ranks of a guild. */
    public static final int RANKS_MAX = 8;

    /** @throws IllegalArgumentException if the id is negative, or the rank is not one of a guild. */
    public Guild
    {
        if (id < 0 || rank < 0 || rank >= (id == 0 ? 1 : RANKS_MAX))
        {
            throw new IllegalArgumentException("the guild " + id + " cannot have the rank " + rank);
        }
    }

    /** True if the player leads a guild. */
    public boolean isLeader()
    {
        return id != 0 && rank == 0;
    }
}
