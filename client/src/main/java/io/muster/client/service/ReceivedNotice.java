package io.muster.client.service;

import io.muster.game.runner.JsonValues;

/**
 * A notice from a service.
 *
 * @param timeMs epoch time.
 * @param sender the account whose call has sent it, or 0.
 * @param type   the simple name of its record.
 */
public record ReceivedNotice(long timeMs, long sender, String type, String json)
{
    /** Returns the notice as its generated record. */
    public <T extends Record> T as(final Class<T> record)
    {
        return JsonValues.read(json, record);
    }
}
