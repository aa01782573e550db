package io.muster.session.player;

/** The party, the guild and the blocks of a connected player. A slot has none of this until a player needs it. */
public final class Relations
{
    /** The blocks of a player that has none. */
    public static final long[] NO_BLOCKS = {};

    /** The accounts that the player has blocked, in ascending order. A change replaces the array. */
    public long[] blocked = NO_BLOCKS;
    /** True while the master takes a new user to have no blocks, and the store has yet to confirm that. */
    public boolean hasUnconfirmedBlocks;
    /** The party of the user, or 0. */
    public long partyId;
    /** The guild of the user, or 0. */
    public long guildId;
    /** The permissions of the user's rank in its guild; see {@link io.muster.codecs.guild.GuildPermissions}. */
    public int guildPermissions;

    void clear()
    {
        blocked = NO_BLOCKS;
        hasUnconfirmedBlocks = false;
        partyId = 0;
        guildId = 0;
        guildPermissions = 0;
    }
}
