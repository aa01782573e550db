package io.muster.world.link;

/**
 * The origin of a player's call.
 *
 * @param nodeId    the session node.
 * @param accountId the account as which the player is logged in; 0 for a visitor.
 * @param keyEpoch  of the account when the player logged in.
 */
public record Caller(
    int nodeId, long connectionId, long callId, long accountId, long networkHigh, long networkLow, int keyEpoch)
{
}
