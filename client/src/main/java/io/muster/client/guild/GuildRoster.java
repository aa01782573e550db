package io.muster.client.guild;

import java.util.List;

/** A guild at a revision, with its ranks from rank 0 and a page of its members, the oldest first. */
public record GuildRoster(ListedGuild guild, long revision, List<GuildRank> ranks, GuildPage<GuildMember> members)
{
}
