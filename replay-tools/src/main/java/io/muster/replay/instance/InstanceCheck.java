package io.muster.replay.instance;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.GameStateDecoder;
import io.muster.codecs.GameThrewDecoder;
import io.muster.codecs.GameTickedDecoder;
import io.muster.codecs.GameTimerDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.game.GameType;
import io.muster.game.guard.GameThread;
import io.muster.game.guard.StepStopped;
import io.muster.game.journal.JournalException;
import io.muster.game.journal.JournalReplay;
import io.muster.game.typed.TypedGameType;
import org.agrona.DirectBuffer;

import java.util.List;

/**
 * Checks a new version of a game against the journal of one instance. The recorded version is replayed too: if even
 * that differs from the live run, the game is not deterministic, and a difference proves nothing.
 * <p>
 * The outcome has a {@code finding}, or a reason in {@code skipped}, or neither. It may have a {@code note}.
 */
final class InstanceCheck
{
    static final String NOT_RESTORED = "its earlier steps are not in this capture, and the new version cannot restore" +
        " a state of the recorded one";

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GameTickedDecoder any = new GameTickedDecoder();
    /** Null if the recorded version is missing, which only a game of bytes can do without. */
    private final GameType oldType;
    private final GameType newType;
    private JournalReplay recorded;
    private JournalReplay ofBytes;
    private VersionComparison comparison;
    private String skipped;
    private String note;
    private boolean isDismissed;
    private boolean hasCalls;
    private boolean isInRecordedVersion;
    private boolean isInTimers;
    private long callStep;
    private volatile long tick;
    private volatile long messages;

    InstanceCheck(final GameType oldType, final GameType newType)
    {
        this.oldType = oldType;
        this.newType = newType;
        restart();
    }

    /** Prepares to start at the next state. The accounts that have been read remain. */
    private void restart()
    {
        recorded = oldType == null ? null : recorded == null ? new JournalReplay(List.of(oldType)) :
            recorded.restarted();
        if (oldType instanceof TypedGameType<?, ?> old && newType instanceof TypedGameType<?, ?> typed)
        {
            comparison = new TypedVersionComparison(recorded, old.shape(), typed);
        }
        else
        {
            ofBytes = ofBytes == null ? new JournalReplay(List.of(newType)) : ofBytes.restarted();
            comparison = new ByteVersionComparison(ofBytes);
        }
    }

    /** Takes the next message of the journal. Returns false if the outcome is certain. */
    boolean take(final DirectBuffer message)
    {
        try
        {
            return replay(message);
        }
        catch (final JournalException ex)
        {
            final boolean isGap =
                ex.reason() == JournalException.Reason.GAP || ex.reason() == JournalException.Reason.LOAD_MISSING;
            if (!isGap || comparison.finding() != null)
            {
                return stop(ex.getMessage());
            }
            restart();
            return take(message);
        }
    }

    private boolean replay(final DirectBuffer message)
    {
        final int templateId = header.wrap(message, 0).templateId();
        any.wrap(message, MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
        messages++;
        comparison.prepare(templateId);
        final boolean hadFinding = comparison.finding() != null;
        if (JournalReplay.isCall(templateId))
        {
            callStep = isInTimers && templateId == GameTimerDecoder.TEMPLATE_ID ? callStep : any.step();
            isInTimers = templateId == GameTimerDecoder.TEMPLATE_ID;
        }

        if (recorded != null && !replayRecorded(message))
        {
            return false;
        }
        GameThread.beginStep();
        comparison.take(message);
        if (comparison.obstacle() != null)
        {
            return stop(comparison.obstacle());
        }

        final JournalReplay leader = recorded != null ? recorded : ofBytes;
        tick = leader.tick();
        hasCalls |= leader.calls() > 0;
        if (templateId == GameThrewDecoder.TEMPLATE_ID && leader.calls() > 0)
        {
            onLiveCrash(new GameThrewDecoder().wrapAndApplyHeader(message, 0, header).exception());
            return false;
        }
        // The next state shows if the recorded version was still identical, and has the fields of a game of bytes.
        return !hadFinding || templateId != GameStateDecoder.TEMPLATE_ID;
    }

    private boolean replayRecorded(final DirectBuffer message)
    {
        isInRecordedVersion = true;
        GameThread.beginStep();
        recorded.replay(message, 0);
        isInRecordedVersion = false;
        tick = recorded.tick();
        if (recorded.difference() != null)
        {
            skipped = "the recorded version itself differs from the live run, so the game may not be deterministic: " +
                recorded.difference();
        }
        return skipped == null;
    }

    /** Dismisses a finding in the call that crashed live, unless the new version throws something else. */
    private void onLiveCrash(final String live)
    {
        final Finding finding = comparison.finding();
        final Throwable thrown = finding == null ? null : finding.thrown();
        isDismissed = finding == null || finding.step() >= callStep &&
            (thrown == null || live.split(":", 2)[0].equals(thrown.getClass().getName()));
        note = !isDismissed ? null : "crashed live in tick " + tick + " with " + live +
            (thrown == null ? ", and no longer does" : ", and still does");
    }

    /** Ends the check before the end of the journal. Returns false. */
    boolean stop(final String reason)
    {
        final boolean isPartly = hasCalls && reason.equals(NOT_RESTORED);
        skipped = comparison.finding() != null || isPartly ? null : reason;
        note = isPartly ? "has a gap or a move before tick " + any.tick() + ", and is checked only up to there" : null;
        return false;
    }

    /** Notes that the rest of the journal is not replayed. */
    void cut(final String reason)
    {
        note = "is checked only up to tick " + tick + ": " + reason;
    }

    /** Returns the number of messages so far. Any thread may ask. */
    long messages()
    {
        return messages;
    }

    /** Returns the outcome. It has {@code restart} if the game may have left the heap full. */
    ObjectNode outcome()
    {
        final ObjectNode json = ChildProcess.JSON.createObjectNode();
        final Finding finding = comparison.finding();
        json.put("restart", finding != null && StepStopped.isCostly(finding.thrown()) ||
            recorded != null && StepStopped.isCostly(recorded.failure()));
        if (skipped == null && finding != null && !isDismissed)
        {
            return json.set("finding", finding.toJson());
        }
        if (skipped != null || !hasCalls)
        {
            return json.put("skipped",
                skipped != null ? skipped : "the capture has neither its beginning nor a usable state before a call");
        }
        return note == null ? json : json.put("note", note);
    }

    /** Returns the outcome after a fault that the process does not survive. Another thread may ask. */
    ObjectNode outcomeOf(final Throwable fatal)
    {
        final ObjectNode json = ChildProcess.JSON.createObjectNode().put("restart", true);
        final Finding finding = comparison.finding();
        // Both versions share the heap, and the recorded one has got this far live.
        if (finding == null && isInRecordedVersion && !(fatal instanceof OutOfMemoryError))
        {
            return json.put("skipped", "the recorded version has a fatal fault after tick " + tick + ": " + fatal);
        }
        return json.set(
            "finding", (finding != null ? finding : new Finding(0, tick, comparison.call(), null, fatal)).toJson());
    }
}
