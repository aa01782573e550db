package io.muster.bots;

import io.muster.bots.load.InputTimer;
import io.muster.bots.load.LoadCount;
import io.muster.client.wire.FrameListener;
import io.muster.codecs.ClosingDecoder;
import io.muster.codecs.DescribeUserEncoder;
import io.muster.codecs.GuildOfferChangedDecoder;
import io.muster.codecs.GuildRequestAppliedDecoder;
import io.muster.codecs.GuildTransferEndedDecoder;
import io.muster.codecs.InputEncoder;
import io.muster.codecs.LoginEncoder;
import io.muster.codecs.MatchFoundDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NameChangedDecoder;
import io.muster.codecs.OutputDecoder;
import io.muster.codecs.PartyChangedDecoder;
import io.muster.codecs.PartyInvitationsChangedDecoder;
import io.muster.codecs.PartyMembersNamedDecoder;
import io.muster.codecs.PartyRequestAppliedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.ResumeEncoder;
import io.muster.codecs.ResyncDecoder;
import io.muster.codecs.SeatClosedDecoder;
import io.muster.codecs.SeatGrantedDecoder;
import io.muster.codecs.StateDecoder;
import io.muster.codecs.StatusSetDecoder;
import io.muster.codecs.TicketEndedDecoder;
import io.muster.codecs.TransferFailedDecoder;
import io.muster.codecs.TypesAnnouncedDecoder;
import io.muster.codecs.UserDescribedDecoder;
import io.muster.codecs.WelcomeDecoder;
import io.muster.codecs.frame.Flow;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * Records what one player has sent and received, from the frames of its connections, and checks later messages against
 * it. An acknowledged request that the master no longer knows is lost, an event that arrives twice is duplicated, and
 * an event that is skipped and not replaced is missed. The first contradictions are stored as sentences.
 */
final class Ledger implements FrameListener
{
    private static final int SENTENCES_MAX = 3;
    private static final Flow REQUESTS = Flow.of("player>master");

    private final String name;
    private final PlayerMetrics metrics;
    private final long graceNs;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final WelcomeDecoder welcome = new WelcomeDecoder();
    private final RefusedDecoder refused = new RefusedDecoder();
    private final ClosingDecoder closing = new ClosingDecoder();
    private final SeatGrantedDecoder seatGranted = new SeatGrantedDecoder();
    private final SeatClosedDecoder seatClosed = new SeatClosedDecoder();
    private final UserDescribedDecoder userDescribed = new UserDescribedDecoder();
    private final OutputDecoder output = new OutputDecoder();
    private final StateDecoder state = new StateDecoder();
    private final PartyChangedDecoder partyChanged = new PartyChangedDecoder();
    private final EventGaps gaps = new EventGaps();
    private final List<String> sentences = new ArrayList<>();
    final LedgerCounts counts = new LedgerCounts();
    final InputTimer inputs;

    private long userId;
    private long receivedNs;
    private long receivedBytes;
    private long sentSeq;
    private long attempts;
    private long replies;
    private long ackedSeq;
    private long eventSeq;
    private long caughtUpSeq;
    private long eventSeqAtEntry;
    private long repeatableSeq;
    private boolean isLoggingIn;
    private boolean isLoggedIn;
    private long describeId;
    private long instanceId;
    private int seat;
    private long ackedSeqAtQuery;
    private long eventSeqAtQuery;
    private long lastInputSeq;
    private long ackedInputSeq;

    /**
     * @param name     of the player, for messages.
     * @param metrics  shared by all players.
     * @param graceNs  grace time, within which a disconnected user must not be deleted.
     * @param isTimed  true if the round trips of the player's inputs are measured.
     */
    Ledger(final String name, final PlayerMetrics metrics, final long graceNs, final boolean isTimed)
    {
        this.name = name;
        this.metrics = metrics;
        this.graceNs = graceNs;
        inputs = new InputTimer(isTimed ? metrics::onRoundTrip : null);
    }

    @Override
    public void onSent(final int templateId, final long seq, final long nowNs)
    {
        metrics.onFrame();
        metrics.load.count(LoadCount.PACKETS_SENT);
        switch (templateId)
        {
            case LoginEncoder.TEMPLATE_ID -> onEntering(true);
            case ResumeEncoder.TEMPLATE_ID -> onEntering(false);
            case DescribeUserEncoder.TEMPLATE_ID -> onQuerySent(seq);
            case InputEncoder.TEMPLATE_ID -> onInputSent(seq, nowNs);
            default ->
            {
                if (REQUESTS.admits(FRAMES.flowOf(templateId)))
                {
                    onRequestSent(seq);
                }
            }
        }
    }

    @Override
    public void onReceived(final int templateId, final DirectBuffer frame, final long nowNs)
    {
        metrics.onFrame();
        metrics.load.onReceived(templateId, frame);
        receivedBytes += frame.capacity();
        switch (templateId)
        {
            case WelcomeDecoder.TEMPLATE_ID -> on(welcome.wrapAndApplyHeader(frame, 0, header), nowNs);
            case RefusedDecoder.TEMPLATE_ID -> on(refused.wrapAndApplyHeader(frame, 0, header));
            case ClosingDecoder.TEMPLATE_ID -> on(closing.wrapAndApplyHeader(frame, 0, header));
            case SeatGrantedDecoder.TEMPLATE_ID -> on(seatGranted.wrapAndApplyHeader(frame, 0, header));
            case SeatClosedDecoder.TEMPLATE_ID -> on(seatClosed.wrapAndApplyHeader(frame, 0, header));
            case UserDescribedDecoder.TEMPLATE_ID -> on(userDescribed.wrapAndApplyHeader(frame, 0, header));
            case PartyChangedDecoder.TEMPLATE_ID -> on(partyChanged.wrapAndApplyHeader(frame, 0, header));
            case MatchFoundDecoder.TEMPLATE_ID, TicketEndedDecoder.TEMPLATE_ID, ResyncDecoder.TEMPLATE_ID,
                GuildTransferEndedDecoder.TEMPLATE_ID -> onEvent(numberAt(frame, 0), 0);
            case PartyMembersNamedDecoder.TEMPLATE_ID, PartyInvitationsChangedDecoder.TEMPLATE_ID,
                GuildOfferChangedDecoder.TEMPLATE_ID, TransferFailedDecoder.TEMPLATE_ID,
                NameChangedDecoder.TEMPLATE_ID -> onReplacingEvent(numberAt(frame, 0));
            case PartyRequestAppliedDecoder.TEMPLATE_ID, GuildRequestAppliedDecoder.TEMPLATE_ID,
                StatusSetDecoder.TEMPLATE_ID, TypesAnnouncedDecoder.TEMPLATE_ID ->
                onEvent(numberAt(frame, 1), numberAt(frame, 0));
            case OutputDecoder.TEMPLATE_ID -> on(output.wrapAndApplyHeader(frame, 0, header), nowNs);
            case StateDecoder.TEMPLATE_ID -> on(state.wrapAndApplyHeader(frame, 0, header), nowNs);
            default ->
            {
                // Contains no state to compare.
            }
        }
        counts.eventsMissed = gaps.missed();
        if (isLoggedIn)
        {
            receivedNs = nowNs;
        }
    }

    /** Returns one of the first fields. A notification begins with eventSeq, a reply with requestSeq and eventSeq. */
    private static long numberAt(final DirectBuffer frame, final int field)
    {
        return frame.getLong(MessageHeaderDecoder.ENCODED_LENGTH + field * Long.BYTES, ByteOrder.LITTLE_ENDIAN);
    }

    /** Compares the inputs that the game applied for a seat with those that were sent. */
    void onInputCheck(final long instanceId, final long lost, final long duplicated)
    {
        counts.inputsLost += lost;
        counts.inputsDuplicated += duplicated;
        if (lost + duplicated > 0)
        {
            report("instance " + instanceId + " applied " + lost + " inputs too few and " + duplicated + " too many");
        }
    }

    /** Records an error that no correct server causes. */
    void addProblem(final String sentence)
    {
        counts.problems++;
        report(sentence);
    }

    void addScriptFailure(final String sentence)
    {
        counts.scriptsFailed++;
        report(sentence);
    }

    /** Returns the bytes of the frames that were received since the last call. */
    long takeReceivedBytes()
    {
        final long bytes = receivedBytes;
        receivedBytes = 0;
        return bytes;
    }

    /** Records an unexpected refusal. Without a grace time a user may end at any moment, as it does in a restore. */
    void addRefusal(final String event, final RefusalCode code, final String sentence)
    {
        if (graceNs > 0 || code != RefusalCode.USER_UNKNOWN && code != RefusalCode.KEY_FORGED)
        {
            addProblem(event + " with " + code + ", " + sentence);
        }
    }

    /** Returns the last acknowledged input of the present seat. */
    long ackedInputSeq()
    {
        return ackedInputSeq;
    }

    List<String> sentences()
    {
        return Stream.concat(sentences.stream(), Stream.ofNullable(gaps.example()).map((it) -> name + ": " + it))
            .toList();
    }

    private void onRequestSent(final long seq)
    {
        if (seq != sentSeq)
        {
            sentSeq = seq;
            attempts = 0;
            replies = 0;
        }
        attempts++;
    }

    /** Messages from now on do not belong to the user until it is logged in again. */
    private void onEntering(final boolean isLogin)
    {
        isLoggingIn = isLogin;
        eventSeqAtEntry = eventSeq;
        isLoggedIn = false;
    }

    /** A repeated query may still receive its first result, so the state at the first attempt counts. */
    private void onQuerySent(final long queryId)
    {
        if (queryId != describeId)
        {
            describeId = queryId;
            ackedSeqAtQuery = ackedSeq;
            eventSeqAtQuery = eventSeq;
        }
    }

    private void onInputSent(final long seq, final long nowNs)
    {
        if (seq == lastInputSeq + 1)
        {
            lastInputSeq = seq;
            inputs.onSent(seq, nowNs);
            counts.inputsSent++;
        }
    }

    private void on(final WelcomeDecoder message, final long nowNs)
    {
        if (userId == message.userId())
        {
            counts.checks++;
            compare("welcome", message.requestSeq(), message.eventSeq(), ackedSeq, eventSeq);
            if (message.eventSeq() == eventSeq)
            {
                compareSeat("welcome", message.instanceId(), message.seat());
            }
        }
        else
        {
            if (userId != 0 && nowNs - receivedNs < graceNs)
            {
                addLost(1, "user " + userId + " was deleted within the grace time");
            }
            resetUser(message.userId());
            counts.commandsAcknowledged++;
        }
        caughtUpSeq = message.eventSeq();
        // In a move, the first connection may have brought events after the Resume that asks for them.
        repeatableSeq = isLoggingIn ? message.eventSeq() : eventSeq > eventSeqAtEntry ? eventSeq : 0;
        isLoggedIn = true;
    }

    private void on(final RefusedDecoder message)
    {
        if (message.eventSeq() != 0)
        {
            onEvent(message.eventSeq(), message.requestSeq());
        }
    }

    private void on(final ClosingDecoder message)
    {
        if (message.codeRaw() == RefusalCode.LOGGED_OUT.value() || message.codeRaw() == RefusalCode.KICKED.value())
        {
            counts.commandsAcknowledged++;
            resetUser(0);
        }
    }

    private void on(final SeatGrantedDecoder message)
    {
        if (onEvent(message.eventSeq(), message.requestSeq()))
        {
            if (instanceId != 0)
            {
                gaps.onReplacement(); // A later SeatClosed has replaced that of the present seat.
            }
            instanceId = message.instanceId();
            seat = message.seat();
            inputs.reset();
            lastInputSeq = 0;
            ackedInputSeq = 0;
        }
    }

    private void on(final SeatClosedDecoder message)
    {
        if (onEvent(message.eventSeq(), message.requestSeq()) && instanceId == message.instanceId())
        {
            instanceId = 0;
        }
    }

    private void on(final PartyChangedDecoder message)
    {
        if (onEvent(message.eventSeq(), 0))
        {
            gaps.on(message);
        }
    }

    private void onReplacingEvent(final long seq)
    {
        if (onEvent(seq, 0))
        {
            gaps.onReplacement();
        }
    }

    /**
     * The state of the master may be newer than ours, but never older. It is compared completely if it is equally new.
     */
    private void on(final UserDescribedDecoder message)
    {
        counts.checks++;
        if (message.userId() != userId)
        {
            addLost(1, "the description of user " + userId + " is that of user " + message.userId());
            return;
        }
        compare("master", message.requestSeq(), message.eventSeq(), ackedSeqAtQuery, eventSeqAtQuery);
        if (message.eventSeq() == eventSeq && message.requestSeq() == ackedSeq && sentSeq <= ackedSeq)
        {
            compareSeat("master", message.instanceId(), message.seat());
        }
    }

    private void on(final OutputDecoder message, final long nowNs)
    {
        if (message.instanceId() != instanceId)
        {
            return;
        }
        if (message.ackedInputSeq() > lastInputSeq)
        {
            addProblem("input " + message.ackedInputSeq() + " was acknowledged, but only " + lastInputSeq +
                " were sent");
        }
        onInputsAcked(message.ackedInputSeq(), nowNs);
    }

    /** A typed game may reply with states alone. */
    private void on(final StateDecoder message, final long nowNs)
    {
        if (message.instanceId() == instanceId)
        {
            onInputsAcked(message.ackedInputSeq(), nowNs);
        }
    }

    private void onInputsAcked(final long seq, final long nowNs)
    {
        final long acked = Math.min(seq, lastInputSeq);
        while (ackedInputSeq < acked)
        {
            ackedInputSeq++;
            inputs.onAcked(ackedInputSeq, nowNs);
            if (ackedInputSeq < lastInputSeq)
            {
                metrics.phases().onStall(inputs.startNs(ackedInputSeq, nowNs), nowNs);
            }
        }
    }

    /**
     * Checks an event. A reply may arrive as often as its request was sent, and any other event once. After a resume,
     * events up to those in the Welcome may be skipped, since later ones replace them. After a login they may be
     * repeated, since a login does not contain the last received event.
     *
     * @return true if the event is new.
     */
    private boolean onEvent(final long seq, final long requestSeq)
    {
        final boolean isNew = seq > eventSeq;
        final boolean isRepeated = requestSeq != 0 && requestSeq == sentSeq && replies < attempts;
        if (requestSeq != 0 && requestSeq == sentSeq)
        {
            replies++;
        }
        if (!isNew && !isRepeated && seq > repeatableSeq)
        {
            counts.eventsDuplicated++;
            report("event " + seq + " arrived after event " + eventSeq);
        }
        if (isNew)
        {
            final long expectedSeq = Math.max(eventSeq, caughtUpSeq) + 1;
            if (seq > expectedSeq)
            {
                gaps.onGap(expectedSeq, seq, sentSeq);
            }
            eventSeq = seq;
        }
        if (isNew && requestSeq != 0)
        {
            counts.commandsAcknowledged++;
            ackedSeq = Math.max(ackedSeq, requestSeq);
            gaps.onReply(requestSeq);
        }
        return isNew;
    }

    /** Counts each loss once: afterwards the state of the server is the reference. */
    private void compare(
        final String who, final long requestSeq, final long eventSeq, final long ackedSeq, final long seenSeq)
    {
        if (requestSeq < ackedSeq)
        {
            addLost(ackedSeq - requestSeq,
                "request " + ackedSeq + " was acknowledged, but the " + who + " has only " + requestSeq);
            this.ackedSeq = this.ackedSeq == ackedSeq ? requestSeq : this.ackedSeq;
            ackedSeqAtQuery = Math.min(ackedSeqAtQuery, requestSeq);
        }
        else if (eventSeq < seenSeq)
        {
            addLost(1, "event " + seenSeq + " was received, but the " + who + " has only " + eventSeq);
        }
    }

    private void compareSeat(final String who, final long instanceId, final int seat)
    {
        if (this.instanceId != instanceId || (instanceId != 0 && this.seat != seat))
        {
            addLost(1, "the player has seat " + this.seat + " of instance " + this.instanceId + ", but in the " + who +
                " it has seat " + seat + " of instance " + instanceId);
            this.instanceId = instanceId;
            this.seat = seat;
        }
    }

    private void addLost(final long count, final String sentence)
    {
        counts.commandsAcknowledgedLost += count;
        report(sentence);
    }

    private void report(final String sentence)
    {
        if (sentences.size() < SENTENCES_MAX)
        {
            sentences.add(name + ": " + sentence);
        }
    }

    private void resetUser(final long newUserId)
    {
        gaps.close();
        userId = newUserId;
        sentSeq = 0;
        ackedSeq = 0;
        eventSeq = 0;
        instanceId = 0;
        ackedSeqAtQuery = 0;
        eventSeqAtQuery = 0;
    }
}
