package io.muster.world.moderation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.world.store.ListEntry;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

import static io.muster.node.text.PlainJson.JSON;

/**
 * A player's report of a message. The store keeps it as JSON, so components may be added but never renamed.
 *
 * @param accountId the author of the message; 0 for a visitor.
 * @param userId    the author as it was logged in.
 * @param number    of the message in its channel.
 * @param text      a copy, which outlasts the message.
 * @param outcome   {@link #OPEN}, or the decision of a moderator.
 */
public record Report(
    long reporterId,
    long accountId,
    long userId,
    String channel,
    long number,
    String text,
    String reason,
    String outcome)
{
    public static final String OPEN = "open";

    static Report of(final ListEntry entry)
    {
        try
        {
            return JSON.readValue(entry.contents(), Report.class);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    Report with(final String newOutcome)
    {
        return new Report(reporterId, accountId, userId, channel, number, text, reason, newOutcome);
    }

    ObjectNode toJson()
    {
        return JSON.valueToTree(this);
    }

    byte[] toBytes()
    {
        return toJson().toString().getBytes(StandardCharsets.UTF_8);
    }
}
