package io.muster.client.guild;

import io.muster.codecs.GuildPermission;

import java.util.Set;

/** A rank of a guild. */
public record GuildRank(String name, Set<GuildPermission> permissions)
{
}
