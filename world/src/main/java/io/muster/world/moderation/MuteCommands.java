package io.muster.world.moderation;

import io.muster.codecs.AccountMuteChangedDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.MuteAccountEncoder;
import io.muster.codecs.MutesAppliedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UnmuteAccountEncoder;
import io.muster.codecs.world.ChatChannels;
import io.muster.world.feed.FeedEntry;
import io.muster.world.link.Outbox;
import io.muster.world.stream.EventPublisher;
import io.muster.world.stream.EventType;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Sends the mutes of operators to the master, and turns the changes that the master has made into events. */
public final class MuteCommands
{
    private final Map<Long, CompletableFuture<MuteOutcome>> waiting = new ConcurrentHashMap<>();
    private final AtomicLong lastCommandId = new AtomicLong();
    private final Outbox outbox;
    private final EventPublisher events;

    /**
     * The reply of the master.
     *
     * @param code    NONE, or the reason why nothing was changed.
     * @param changed the number of mutes that were added, replaced or lifted.
     */
    public record MuteOutcome(RefusalCode code, int changed)
    {
    }

    public MuteCommands(final Outbox outbox, final EventPublisher events)
    {
        this.outbox = outbox;
        this.events = events;
    }

    /**
     * Mutes an account. The reply is lost with the link, so the caller must complete the future when it stops waiting.
     *
     * @param channelId 0 for all channels and private messages.
     * @param channel   the operator's name for that id, at most 32 bytes.
     * @param untilMs   epoch time; 0 for no end.
     */
    public CompletableFuture<MuteOutcome> mute(
        final long accountId, final long channelId, final String channel, final long untilMs, final String reason)
    {
        final long commandId = lastCommandId.incrementAndGet();
        return send(commandId, (buffer, header) -> new MuteAccountEncoder().wrapAndApplyHeader(buffer, 0, header)
            .commandId(commandId).accountId(accountId).channelId(channelId).untilMs(untilMs)
            .reason(reason).channelName(channel).limit());
    }

    /** Lifts the mute of one channel, or with 0 all mutes of an account. The future is like that of {@link #mute}. */
    public CompletableFuture<MuteOutcome> unmute(final long accountId, final long channelId)
    {
        final long commandId = lastCommandId.incrementAndGet();
        return send(commandId, (buffer, header) -> new UnmuteAccountEncoder().wrapAndApplyHeader(buffer, 0, header)
            .commandId(commandId).accountId(accountId).channelId(channelId).limit());
    }

    private CompletableFuture<MuteOutcome> send(final long commandId, final Outbox.Encoding command)
    {
        final CompletableFuture<MuteOutcome> reply = new CompletableFuture<>();
        waiting.put(commandId, reply);
        reply.whenComplete((outcome, error) -> waiting.remove(commandId));
        outbox.command(command);

        return reply;
    }

    public void on(final MutesAppliedDecoder event)
    {
        final CompletableFuture<MuteOutcome> reply = waiting.get(event.commandId());
        if (reply != null)
        {
            reply.complete(new MuteOutcome(event.code(), event.changed()));
        }
    }

    public CompletableFuture<Void> on(final FeedEntry entry, final AccountMuteChangedDecoder change)
    {
        final String key = "account/" + change.accountId();
        final String channel = change.channelId() == 0 ? null : ChatChannels.text(change.channelId());
        return change.isInForce() == BooleanType.TRUE ?
            events.emit(entry, EventType.ACCOUNT_MUTED, key, change.accountId(), channel, change.reason(),
                change.untilMs() == 0 ? null : change.untilMs()) :
            events.emit(entry, EventType.ACCOUNT_UNMUTED, key, change.accountId(), channel);
    }
}
