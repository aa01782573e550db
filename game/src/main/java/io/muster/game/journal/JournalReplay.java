package io.muster.game.journal;

import io.muster.codecs.GameAcceptedMemberDecoder;
import io.muster.codecs.GameBegunDecoder;
import io.muster.codecs.GameDeclinedDecoder;
import io.muster.codecs.GameDocumentChangedDecoder;
import io.muster.codecs.GameDocumentLoadedDecoder;
import io.muster.codecs.GameEndedDecoder;
import io.muster.codecs.GameLoadedDecoder;
import io.muster.codecs.GameRankedDecoder;
import io.muster.codecs.GameRecordedDecoder;
import io.muster.codecs.GameReleasedDecoder;
import io.muster.codecs.GameSaidDecoder;
import io.muster.codecs.GameScoredDecoder;
import io.muster.codecs.GameSentGroupDecoder;
import io.muster.codecs.GameStateDecoder;
import io.muster.codecs.GameStateSentDecoder;
import io.muster.codecs.GameThrewDecoder;
import io.muster.codecs.GameTickedDecoder;
import io.muster.codecs.GameTransferredDecoder;
import io.muster.codecs.GameWroteDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.Stage;
import io.muster.game.guard.LeakWatch;
import io.muster.game.runner.GameLog;
import io.muster.game.runner.GameRunner;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

import static io.muster.game.journal.JournalException.Reason.GAP;

/**
 * Replays one instance from its journal. It repeats the calls of the live run on the current thread, and compares the
 * game's actions and states with the recorded ones. Breakpoints in the game work.
 * <p>
 * The replay starts with the first call, or with any captured state whose players' accounts it has read. After a
 * difference it continues up to the next state, so that the fields that differ can be reported, and then stops.
 */
public final class JournalReplay
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GameTickedDecoder any = new GameTickedDecoder();
    private final GameSaidDecoder output = new GameSaidDecoder();
    private final GameStateSentDecoder stateSent = new GameStateSentDecoder();
    private final GameScoredDecoder scored = new GameScoredDecoder();
    private final GameReleasedDecoder released = new GameReleasedDecoder();
    private final GameDeclinedDecoder declined = new GameDeclinedDecoder();
    private final GameRecordedDecoder recorded = new GameRecordedDecoder();
    private final GameRankedDecoder ranked = new GameRankedDecoder();
    private final GameThrewDecoder threw = new GameThrewDecoder();
    private final GameStateDecoder state = new GameStateDecoder();
    private final GameWroteDecoder wrote = new GameWroteDecoder();
    private final GameLoadedDecoder loaded = new GameLoadedDecoder();
    private final GameDocumentLoadedDecoder documentLoaded = new GameDocumentLoadedDecoder();
    private final UnsafeBuffer payload = new UnsafeBuffer(0, 0);
    private final OutputVerifier outputs = new OutputVerifier();
    private final Collection<GameType> types;
    private final CapturedAccounts accounts;
    private final Consumer<String> storeSteps;
    private final CallReplayer calls;
    private JournalException startFailure;
    private Game liveGame;
    private Game replayedGame;
    private ReplayDifference difference;
    private boolean isDone;
    private long step;
    private long tick;
    private long outputsCompared;
    private long writesCompared;
    private long states;

    /** @param types the available game types, that of the instance included. */
    public JournalReplay(final Collection<GameType> types)
    {
        this(types, (line) -> {});
    }

    /** @param storeSteps receives a line for each loaded account, each write and each outcome of the live run. */
    public JournalReplay(final Collection<GameType> types, final Consumer<String> storeSteps)
    {
        this(types, storeSteps, new CapturedAccounts());
    }

    private JournalReplay(
        final Collection<GameType> types, final Consumer<String> storeSteps, final CapturedAccounts accounts)
    {
        this.types = types;
        this.storeSteps = storeSteps;
        this.accounts = accounts;
        calls = new CallReplayer(types, outputs, accounts, this::describe);
    }

    /** Returns a replay that starts at the next possible state, with the accounts that this replay has read. */
    public JournalReplay restarted()
    {
        return new JournalReplay(types, storeSteps, accounts).logTo(outputs.log);
    }

    /** Passes the game's log lines to a log. Without it they are dropped. */
    public JournalReplay logTo(final GameLog log)
    {
        outputs.log = log;
        return this;
    }

    /**
     * Replays the next message of the journal.
     *
     * @return false if the message was skipped: the game has not started and cannot start with it, or {@link #isDone}.
     * @throws JournalException when steps or a player's account are missing, the game type is unknown, or the message
     *                          is not of a journal.
     */
    public boolean replay(final DirectBuffer buffer, final int offset)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        final boolean hasStarted = calls.runner() != null;
        final boolean canStart =
            templateId == GameBegunDecoder.TEMPLATE_ID || templateId == GameStateDecoder.TEMPLATE_ID;
        if (templateId == GameDocumentChangedDecoder.TEMPLATE_ID)
        {
            accounts.on(new GameDocumentChangedDecoder().wrapAndApplyHeader(buffer, offset, header));
        }
        if (!hasStarted && isLoad(templateId))
        {
            dispatch(templateId, buffer, offset);
        }
        if (isDone || !hasStarted && !canStart)
        {
            return false;
        }
        // The first fields are the same in all messages of a journal.
        any.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
        if (hasStarted && any.step() != step + 1)
        {
            throw new JournalException(
                GAP, "after step " + step + ", in tick " + tick + ", the journal continues with step " + any.step());
        }
        if (!isOutput(templateId))
        {
            report(calls.finishCall(templateId, any.tick()));
        }
        step = any.step();
        tick = any.tick();
        try
        {
            dispatch(templateId, buffer, offset);
            return true;
        }
        catch (final JournalException ex)
        {
            if (hasStarted || ex.reason() != JournalException.Reason.LOAD_MISSING)
            {
                throw ex;
            }
            startFailure = ex;
            return false;
        }
    }

    /** True if a message of a journal is a call of the game; false for an action, a state or a loaded account. */
    public static boolean isCall(final int templateId)
    {
        return !isOutput(templateId) && !isLoad(templateId) && templateId != GameStateDecoder.TEMPLATE_ID;
    }

    private static boolean isLoad(final int templateId)
    {
        return templateId == GameLoadedDecoder.TEMPLATE_ID || templateId == GameDocumentLoadedDecoder.TEMPLATE_ID;
    }

    /** True if a message records an action of the game in the previous call; false if it is the next call. */
    static boolean isOutput(final int templateId)
    {
        return templateId == GameSaidDecoder.TEMPLATE_ID || templateId == GameStateSentDecoder.TEMPLATE_ID ||
            templateId == GameReleasedDecoder.TEMPLATE_ID || templateId == GameEndedDecoder.TEMPLATE_ID ||
            templateId == GameScoredDecoder.TEMPLATE_ID ||
            templateId == GameThrewDecoder.TEMPLATE_ID || templateId == GameWroteDecoder.TEMPLATE_ID ||
            templateId == GameRecordedDecoder.TEMPLATE_ID || templateId == GameTransferredDecoder.TEMPLATE_ID ||
            templateId == GameSentGroupDecoder.TEMPLATE_ID || templateId == GameAcceptedMemberDecoder.TEMPLATE_ID ||
            templateId == GameDeclinedDecoder.TEMPLATE_ID || templateId == GameRankedDecoder.TEMPLATE_ID;
    }

    /**
     * Completes the last call. To be used when the following message is not to be replayed.
     *
     * @param offset of that message.
     */
    public void finish(final DirectBuffer buffer, final int offset)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        any.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
        if (calls.runner() != null && any.step() == step + 1 && !isOutput(templateId))
        {
            report(calls.finishCall(templateId, any.tick()));
        }
    }

    private void dispatch(final int templateId, final DirectBuffer buffer, final int offset)
    {
        switch (templateId)
        {
            case GameSaidDecoder.TEMPLATE_ID -> on(output.wrapAndApplyHeader(buffer, offset, header));
            case GameStateSentDecoder.TEMPLATE_ID -> on(stateSent.wrapAndApplyHeader(buffer, offset, header));
            case GameReleasedDecoder.TEMPLATE_ID -> on(released.wrapAndApplyHeader(buffer, offset, header));
            case GameScoredDecoder.TEMPLATE_ID ->
                output(outputs.compareScore(scored.wrapAndApplyHeader(buffer, offset, header)));
            case GameDeclinedDecoder.TEMPLATE_ID ->
                output(outputs.compareDeclined(declined.wrapAndApplyHeader(buffer, offset, header).text()));
            case GameRankedDecoder.TEMPLATE_ID ->
                output(outputs.compareResult(ranked.wrapAndApplyHeader(buffer, offset, header)));
            case GameRecordedDecoder.TEMPLATE_ID ->
                output(outputs.compareRecorded(recorded.wrapAndApplyHeader(buffer, offset, header)));
            case GameTransferredDecoder.TEMPLATE_ID -> output(
                outputs.compareTransfer(new GameTransferredDecoder().wrapAndApplyHeader(buffer, offset, header)));
            case GameSentGroupDecoder.TEMPLATE_ID -> output(
                outputs.compareGroup(new GameSentGroupDecoder().wrapAndApplyHeader(buffer, offset, header).request()));
            case GameAcceptedMemberDecoder.TEMPLATE_ID -> output(calls.compareMemberAccepted());
            case GameEndedDecoder.TEMPLATE_ID -> output(outputs.compareEnded());
            case GameThrewDecoder.TEMPLATE_ID -> on(threw.wrapAndApplyHeader(buffer, offset, header));
            case GameStateDecoder.TEMPLATE_ID -> on(state.wrapAndApplyHeader(buffer, offset, header));
            case GameWroteDecoder.TEMPLATE_ID -> on(wrote.wrapAndApplyHeader(buffer, offset, header));
            case GameLoadedDecoder.TEMPLATE_ID -> accounts.on(loaded.wrapAndApplyHeader(buffer, offset, header));
            case GameDocumentLoadedDecoder.TEMPLATE_ID ->
                accounts.on(documentLoaded.wrapAndApplyHeader(buffer, offset, header));
            default -> report(calls.replay(buffer, offset, tick));
        }
    }

    private void on(final GameSaidDecoder message)
    {
        message.wrapPayload(payload);
        output(outputs.compareSent(message.seat(), payload));
    }

    private void on(final GameStateSentDecoder message)
    {
        message.wrapPayload(payload);
        output(outputs.compareStateSent(message.seat(), message.key(), payload));
    }

    private void on(final GameReleasedDecoder message)
    {
        output(outputs.compareReleased(message.seat(), message.text()));
    }

    private void on(final GameWroteDecoder message)
    {
        final RecordedWrite write = RecordedWrite.of(message);
        writesCompared++;
        describe(write.toString());
        report(outputs.compareWrite(write));
    }

    private void describe(final String storeStep)
    {
        storeSteps.accept("tick " + tick + ": " + storeStep);
    }

    private void output(final String description)
    {
        outputsCompared++;
        report(description);
    }

    private void on(final GameThrewDecoder message)
    {
        final String live = message.exception();
        if (calls.runner() != null && LeakWatch.repeat(live) != null)
        {
            calls.runner().abort(LeakWatch.repeat(live));
        }
        report(outputs.compareThrown(live));
    }

    private void on(final GameStateDecoder message)
    {
        final CapturedState live = new CapturedState(message, accounts);
        final GameRunner runner = calls.runner();
        if (runner == null)
        {
            report(calls.restore(message.gameType(), live));
            isDone = difference != null;
            return;
        }
        states++;
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final int length = runner.snapshot(buffer, 0);
        calls.setLastCall("snapshot");
        if (length < 0)
        {
            report("live: a snapshot, replay: " +
                (runner.snapshotFailure() == null ? "none" : "threw " + runner.snapshotFailure()));
            isDone = true;
            return;
        }
        final UnsafeBuffer replayed = new UnsafeBuffer(buffer, 0, length);
        report(new StateVerifier(live, runner).difference(replayed));
        isDone = difference != null;
        if (isDone)
        {
            liveGame = gameOf(live, live.snapshot);
            replayedGame = gameOf(live, replayed);
        }
    }

    private Game gameOf(final CapturedState live, final DirectBuffer snapshot)
    {
        final GameRunner restored = live.restored(type(), snapshot, new OutputVerifier());
        return restored == null ? null : restored.game();
    }

    private void report(final String description)
    {
        if (description != null && difference == null)
        {
            difference = new ReplayDifference(step, tick, calls.lastCall(), description);
        }
    }

    /** True if there is a difference and the next captured state has been compared, too. */
    public boolean isDone()
    {
        return isDone;
    }

    /** Returns the first difference from the live run, or null. */
    public ReplayDifference difference()
    {
        return difference;
    }

    /** Returns the exception that has ended the replayed game, or null. */
    public Throwable failure()
    {
        return calls.failure();
    }

    /** Returns the actions of the game, if the last message was a call. */
    public List<ReplayedAction> actions()
    {
        return calls.actions();
    }

    CapturedAccounts accounts()
    {
        return accounts;
    }

    /** Returns the replayed game, or null before its first call. */
    public Game game()
    {
        return calls.runner() == null ? null : calls.runner().game();
    }

    /** Returns the stage of the replayed game, or null before its first call. */
    public Stage stage()
    {
        return calls.runner() == null ? null : calls.runner().stage();
    }

    /** Returns a game restored from the next recorded state after a difference; or null. */
    public Game liveGame()
    {
        return liveGame;
    }

    /** Returns a game restored in the same way as {@link #liveGame}, but from the replayed state; or null. */
    public Game replayedGame()
    {
        return replayedGame;
    }

    /** Returns the type of the game, or null before its first call. */
    public GameType type()
    {
        return calls.type();
    }

    /** Returns the last step. */
    public long step()
    {
        return step;
    }

    /** Returns the tick of the last step. */
    public long tick()
    {
        return tick;
    }

    /** Returns the number of calls made. */
    public long calls()
    {
        return calls.count();
    }

    /** Returns the number of outputs compared. */
    public long outputsCompared()
    {
        return outputsCompared;
    }

    /** Returns the number of writes compared. */
    public long writesCompared()
    {
        return writesCompared;
    }

    /** Returns the reason for which the replay last could not start from a captured state, or null. */
    public JournalException startFailure()
    {
        return startFailure;
    }

    /** Returns the number of states compared. */
    public long states()
    {
        return states;
    }

    /** Returns a description of the last call. */
    public String call()
    {
        return calls.lastCall();
    }
}
