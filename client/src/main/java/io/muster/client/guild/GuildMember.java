package io.muster.client.guild;

import io.muster.codecs.GuildMemberState;

/** A member of a guild. Players outside the guild see the state OFFLINE, and 0 as the time of its last change. */
public record GuildMember(long accountId, int rank, GuildMemberState state, long joinedMs, long seenMs)
{
}
