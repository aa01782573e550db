package io.muster.client.moderation;

import io.muster.client.call.PendingCalls;
import io.muster.client.chat.ChatMessage;
import io.muster.codecs.player.Messages.MessageReported;
import io.muster.codecs.player.Messages.ReportMessage;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

/** The reports of a player with an account. Futures complete inside {@code Client.poll}. */
public final class PlayerReports
{
    /** Length of a reason, in bytes of UTF-8. */
    public static final int REASON_BYTES_MAX = 160;

    private final PendingCalls calls;

    /** Applications get the object from {@code Player.reports}. */
    public PlayerReports(final PendingCalls calls)
    {
        this.calls = calls;
    }

    /**
     * Puts a message into the queue of the moderators. A second report of the same message changes nothing. The future
     * fails with a {@link io.muster.client.call.CallRefusedException}, for example REPORTS_TOO_MANY.
     *
     * @param reason for the moderators; may be empty.
     * @return the number of the report.
     * @throws IllegalArgumentException if the reason is longer than {@link #REASON_BYTES_MAX}.
     */
    public CompletableFuture<Long> report(final ChatMessage message, final String reason)
    {
        if (reason.getBytes(StandardCharsets.UTF_8).length > REASON_BYTES_MAX)
        {
            throw new IllegalArgumentException("the reason of a report has at most 160 bytes of UTF-8");
        }

        return calls.start(new ReportMessage().channelId(message.channelId()).number(message.number()).reason(reason))
            .thenApply(MessageReported::reportId);
    }
}
