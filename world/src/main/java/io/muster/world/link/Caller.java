package io.muster.world.link;

/**
 * The origin of a player's call.
 *
 * @param nodeId    the session node.
 * @param accountId the account as which the player is logged in; 0 for a visitor.
 * @param keyEpoch  of the account when the player logged in.
 * @param guildId   the guild of the player as its session node knows it, or 0.
 * @param mutedUntilMs      the epoch time until which the player is muted everywhere, up to Long.MAX_VALUE; or 0.
 * @param guildMutedUntilMs the same for the channel of its guild.
 * @param credentialId      with which the connection has logged in, or 0 if that is not known.
 */
public record Caller(
    int nodeId,
    long connectionId,
    long callId,
    long accountId,
    long networkHigh,
    long networkLow,
    int keyEpoch,
    long guildId,
    int guildPermissions,
    long mutedUntilMs,
    long guildMutedUntilMs,
    long credentialId)
{
    /** Creates a caller without a guild and without mutes. */
    public Caller(
        final int nodeId,
        final long connectionId,
        final long callId,
        final long accountId,
        final long networkHigh,
        final long networkLow,
        final int keyEpoch)
    {
        this(nodeId, connectionId, callId, accountId, networkHigh, networkLow, keyEpoch, 0, 0, 0, 0, 0);
    }
}
