package io.muster.client.guild;

import io.muster.codecs.GuildAction;

/** A change of a guild. Each {@link GuildAction} describes its fields. The actor 0 is no player. */
public record GuildChange(
    long guildId,
    long revision,
    long timeMs,
    GuildAction action,
    long actorId,
    long accountId,
    int rank,
    long amount,
    String text)
{
}
