package io.muster.client.guild;

import io.muster.codecs.GuildAdmission;

/** The public facts of a guild. Times are epoch milliseconds. */
public record ListedGuild(
    long id, String name, String description, GuildAdmission admission, long leaderId, int memberCount, long createdMs)
{
}
