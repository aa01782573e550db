package io.muster.world.store;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * A movement of an asset, with two postings that add up to zero: {@code delta} for the owner, and its negative for the
 * counter account.
 *
 * @param entry          rises by one for each owner, from 1.
 * @param balance        of the owner after this entry.
 * @param counterAccount {@code mint} for a grant, {@code sink} for a spend, {@code escrow} between two owners.
 * @param instanceId     of a game, or the negative id of a call of a service, or 0.
 */
public record LedgerEntry(
    long entry,
    long timeMs,
    String asset,
    long delta,
    long balance,
    String counterAccount,
    String reason,
    long instanceId)
{
    /** Returns the call of a service that has made this entry, or 0. */
    public long callId()
    {
        return Math.max(0, -instanceId);
    }

    /** Returns the fields that operators and exports show. */
    public ObjectNode toJson()
    {
        final ObjectNode json = JsonNodeFactory.instance.objectNode().put("entry", entry).put("timeMs", timeMs)
            .put("asset", asset).put("delta", delta).put("balance", balance).put("counterAccount", counterAccount)
            .put("reason", reason).put("instanceId", Math.max(0, instanceId));
        return callId() == 0 ? json : json.put("callId", callId());
    }
}
