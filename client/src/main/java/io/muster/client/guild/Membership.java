package io.muster.client.guild;

import io.muster.codecs.GuildPermission;

import java.util.Set;

/** The guild of a player. Rank 0 is the leader, and higher numbers are lower ranks. */
public record Membership(long guildId, int rank, Set<GuildPermission> permissions)
{
}
