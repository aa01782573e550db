package io.muster.session.chat;

import io.muster.codecs.CountChatEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PostChatEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.node.chat.ChatAllowance;
import io.muster.node.limit.RateLimit;
import io.muster.node.time.RunClock;
import io.muster.session.feature.CycleClock;
import io.muster.session.feature.Feature;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.Players;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.TimeUnit;

/**
 * The rate of each connection's messages, and its repeated texts. World nodes apply the same rate to each player, so
 * that a new connection gains nothing. Allocates once for a connection that sends.
 */
public final class SenderRates implements Feature
{
    /** The SDK repeats a send at most once a second. */
    private static final RateLimit ATTEMPTS = RateLimit.perSecond(1);

    private final Int2ObjectHashMap<ChatSender> bySlot = new Int2ObjectHashMap<>();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final CountChatEncoder count = new CountChatEncoder();
    private final UnsafeBuffer buffer =
        new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + CountChatEncoder.BLOCK_LENGTH]);
    private final CycleClock clock;
    private final PlayerPublisher publisher;
    private final long intervalNs;
    private final long[] senderKeys;

    private static final class ChatSender
    {
        ChatAllowance allowance;
        long attemptsFullNs;
    }

    public SenderRates(
        final CycleClock clock, final Players players, final PlayerPublisher publisher, final int perSecond)
    {
        this.clock = clock;
        this.publisher = publisher;
        intervalNs = TimeUnit.SECONDS.toNanos(1) / perSecond;
        senderKeys = new long[players.slots()];
    }

    /**
     * Counts a message, or refuses it with the time to wait. Further attempts of the last message have a rate of their
     * own. An attempt beyond that rate gets no reply, because a refusal would deny a message that may be stored.
     *
     * @param contentHash of the channel and the text.
     */
    boolean admit(final Player player, final long callId, final long messageId, final long contentHash)
    {
        // Players also write while the server does not run.
        final long nowNs = clock.nanoTime() + RunClock.INSTANCE.pausedNs();
        ChatSender sender = bySlot.get(player.slot());
        if (sender == null)
        {
            sender = new ChatSender();
            sender.allowance = new ChatAllowance(nowNs);
            sender.attemptsFullNs = nowNs;
            bySlot.put(player.slot(), sender);
        }

        if (sender.allowance.isRetry(messageId, contentHash))
        {
            final boolean isAdmitted = ATTEMPTS.admits(sender.attemptsFullNs, nowNs);
            if (isAdmitted)
            {
                sender.attemptsFullNs = ATTEMPTS.take(sender.attemptsFullNs, nowNs);
            }

            return isAdmitted;
        }

        final RefusalCode code = sender.allowance.take(messageId, contentHash, intervalNs, nowNs);
        if (code != RefusalCode.NONE)
        {
            publisher.callRefused(
                player, code, callId, clock.time() + sender.allowance.waitMs(), PlayerPublisher.NO_DETAIL);
        }

        return code == RefusalCode.NONE;
    }

    /** Fills in the fields by which a world node counts a message. @return the CountChat for the other world nodes. */
    DirectBuffer describe(final Player player, final long messageId, final long contentHash, final PostChatEncoder post)
    {
        final long senderKey = senderKeys[player.slot()];
        post.senderKey(senderKey).contentHash(contentHash).timeMs(clock.time()).intervalNs(intervalNs);
        count.wrapAndApplyHeader(buffer, 0, header).messageId(messageId)
            .senderKey(senderKey).contentHash(contentHash).timeMs(clock.time()).intervalNs(intervalNs);

        return buffer;
    }

    /** The rating key of a visitor outlasts its user, and so a logout. */
    @Override
    public void onUserEntered(final Player player, final UserEnteredDecoder event)
    {
        senderKeys[player.slot()] = player.accountId != 0 ? player.accountId : event.ratingKey();
    }

    @Override
    public void onClosed(final Player player)
    {
        bySlot.remove(player.slot());
    }
}
