package io.muster.client.guild;

/** An open invitation or application. The sender is the member that has invited, or the applicant. */
public record GuildOffer(long guildId, long accountId, long senderId, long expiresMs)
{
}
