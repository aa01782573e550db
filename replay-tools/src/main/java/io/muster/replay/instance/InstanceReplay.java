package io.muster.replay.instance;

import io.muster.codecs.GameThrewDecoder;
import io.muster.codecs.GameTickedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.game.GameType;
import io.muster.game.guard.GameThread;
import io.muster.game.guard.StepStopped;
import io.muster.game.journal.JournalException;
import io.muster.game.journal.JournalReplay;
import io.muster.game.typed.TypedGame;
import io.muster.node.capture.CaptureReader;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * Replays one instance from the capture of its game node, in the caller's thread. In a unit test, or under a debugger:
 * <pre>
 *     final InstanceReplay replay = new InstanceReplay(Path.of("data/game-1"), 42).run();
 *     assertNull(replay.difference());
 * </pre>
 * The capture may be a copy, or still be written to; it is not changed.
 */
public final class InstanceReplay
{
    /** The processor time after which a step that was stopped live counts as endless again. */
    private static final long STOPPED_STEP_NS = TimeUnit.SECONDS.toNanos(1);

    private final List<String> notes = new ArrayList<>();
    private final List<Path> captures = new ArrayList<>();
    private final long instanceId;
    private final ReplayTypes choice;
    private Collection<GameType> types;
    private long fromTick;
    private long toTick = Long.MAX_VALUE;
    private LongPredicate isEnd = (tick) -> false;
    /** Null once it has been called. */
    private LongConsumer pause;
    private MoveList moves;
    /** Null unless the caller has already found the parts. */
    private List<JournalPart> knownParts;
    private boolean isSalvaged;
    /** The first corruption that was skipped, which may have hidden the end of the instance; or null. */
    private String skipped;
    private Consumer<String> storeSteps = (line) -> {};
    private Consumer<String> logLines = (line) -> {};
    private JournalReplay rerun;
    private DeterminismCheck determinismCheck;
    private JournalPart part;

    /** The last tick of the present part that counts. A primary may have run further before its standby took over. */
    private long partToTick;
    /** The tick of the captured state at which the replay of the present part starts, or 0. */
    private long partFromTick;
    private long messages;
    private boolean isPassed;
    private long firstTick;
    /** The tick in which the live run was stopped, or -1; null until it is needed. */
    private Long stoppedTick;

    /** Uses the version that the instance ran, from the capture; without it, the games on the class path. */
    public InstanceReplay(final Path capture, final long instanceId)
    {
        this(List.of(capture), instanceId, ReplayTypes.ofJars(List.of(), List.of()));
    }

    /** @param types are used instead of the version that the instance ran. */
    public InstanceReplay(final Path capture, final long instanceId, final Collection<GameType> types)
    {
        this(List.of(capture), instanceId, ReplayTypes.of(types));
    }

    public InstanceReplay(final List<Path> captures, final long instanceId, final ReplayTypes choice)
    {
        this.instanceId = instanceId;
        this.choice = choice;
        captures.forEach(this::also);
    }

    /** Adds the capture of another game node on which the instance has run. */
    public InstanceReplay also(final Path capture)
    {
        if (!CaptureReader.isCapture(capture))
        {
            throw ErrorCode.NO_LOG.exception(Files.isDirectory(capture) ?
                capture + " is not a capture: it has no file that ends in .cq4" : capture + " does not exist");
        }
        captures.add(capture);
        return this;
    }

    /** Starts the replay at the last captured state before a tick, instead of at the first call. */
    public InstanceReplay fromTick(final long tick)
    {
        fromTick = tick;
        return this;
    }

    /** Sets an action that runs once, before the first step from the tick of {@link #fromTick} on. It gets the tick. */
    public InstanceReplay beforeFromTick(final LongConsumer action)
    {
        pause = action;
        return this;
    }

    /** Sets the last tick to replay. */
    public InstanceReplay toTick(final long lastTick)
    {
        toTick = lastTick;
        return this;
    }

    /** Continues after corrupt or missing data, from the next captured state. */
    public InstanceReplay salvage()
    {
        isSalvaged = true;
        return this;
    }

    /** Sets the receiver of a line for each loaded account, each write and each outcome of the live run. */
    public InstanceReplay onStoreStep(final Consumer<String> receiver)
    {
        storeSteps = receiver;
        return this;
    }

    /** Sets the receiver of the log lines of a game. Each line begins with its tick. */
    public InstanceReplay onLogLine(final Consumer<String> receiver)
    {
        logLines = receiver;
        return this;
    }

    /** Ends the replay before the first tick for which a condition holds. */
    InstanceReplay until(final LongPredicate condition)
    {
        isEnd = condition;
        return this;
    }

    /** Passes each message through a list of moves. */
    public InstanceReplay listing(final MoveList list)
    {
        moves = list;
        return this;
    }

    /** Replays parts that are already found, and does so only once, also after a difference. */
    InstanceReplay once(final List<JournalPart> parts)
    {
        knownParts = parts;
        return this;
    }

    /** Runs this replay on a thread that stops the step which the node has stopped live, and waits for it. */
    public void onGameThread(final Runnable run)
    {
        final CompletableFuture<Void> begun = new CompletableFuture<>();
        final CompletableFuture<Boolean> ended = begun.thenRun(run).thenApply((ignored) -> true);
        final GameThread thread = new GameThread(() -> begun.complete(null),
            (entry, hasStandby, processorNs, elapsedNs) ->
            (processorNs >= STOPPED_STEP_NS || elapsedNs >= 30 * STOPPED_STEP_NS) && isAtStoppedStep());
        thread.start();
        try
        {
            while (!ended.copy().completeOnTimeout(false, STOPPED_STEP_NS, TimeUnit.NANOSECONDS).join())
            {
                thread.stopIfWaiting(30 * STOPPED_STEP_NS, () -> true);
            }
        }
        catch (final CompletionException ex)
        {
            throw ex.getCause() instanceof RuntimeException cause ? cause : ex;
        }
    }

    /**
     * Replays the instance. If it behaves differently from the live run, it is replayed twice more, to find out whether
     * the game is deterministic.
     *
     * @throws CodedException LOG_CORRUPT, NO_INSTANCE, JOURNAL_INCOMPLETE, NO_GAME, LOAD_NOT_CAPTURED.
     */
    public InstanceReplay run()
    {
        final List<JournalPart> parts =
            new ArrayList<>(knownParts == null ? JournalPart.of(captures, instanceId, isSalvaged) : knownParts);
        if (parts.isEmpty())
        {
            parts.add(new JournalPart(captures.get(0), 0, 0, new JournalTicks()));
        }
        for (int i = 0; i < parts.size(); i++)
        {
            final boolean isLast = i + 1 == parts.size() || parts.get(i + 1).firstTick() > toTick;
            part = parts.get(i);
            partToTick = isLast ? toTick : parts.get(i + 1).firstTick();
            if (!isLast && partToTick < fromTick)
            {
                continue;
            }
            runPart();
            if (isLast || rerun.difference() != null || toTick < partToTick)
            {
                break;
            }
            notes.add("tick " + firstTick + " to " + rerun.tick() + " in " + part.capture() + ": identical; the " +
                "journal continues at tick " + partToTick + " in " + parts.get(i + 1).capture());
        }
        return this;
    }

    private void runPart()
    {
        messages = 0;
        stoppedTick = null;
        partFromTick = Arrays.stream(part.ticks().starts()).filter((tick) -> tick < fromTick).max().orElse(0);
        types = choice.typesOf(part.ticks().game(), captures, (note) ->
        {
            notes.remove(note);
            notes.add(0, note);
        });
        rerun = new JournalReplay(types, storeSteps).logTo((isWarning, line) ->
        {
            if (rerun.tick() >= fromTick)
            {
                logLines.accept("[tick=" + rerun.tick() + "] " + line);
            }
        });
        read(this::take);
        if (messages == 0 && isPassed)
        {
            throw ErrorCode.NOT_IN_LOG.exception("instance " + instanceId + " begins after tick " + toTick);
        }
        if (messages == 0)
        {
            throw ErrorCode.NO_INSTANCE.exception("instance " + instanceId + " is not in " + part.capture() +
                "; " + (skipped == null ? "muster replay instance without --instance lists those that are" : skipped));
        }
        if (rerun.game() == null && rerun.difference() == null && rerun.startFailure() != null)
        {
            throw refusal(rerun.startFailure());
        }
        if (rerun.game() == null && rerun.difference() == null)
        {
            throw ErrorCode.JOURNAL_INCOMPLETE.exception("the first steps of instance " + instanceId +
                " are missing from the capture, and no state of it was captured");
        }
        if (rerun.difference() != null && knownParts == null)
        {
            determinismCheck = new DeterminismCheck(types);
            read(this::applyTwice);
        }
    }

    /** Passes the present part of the journal to a handler, until it returns false. */
    private void read(final Predicate<CaptureReader> handler)
    {
        try (CaptureReader reader = new CaptureReader(part.capture(), isSalvaged))
        {
            part.read(reader, instanceId, handler);
            if (reader.corruption() != null && !isSalvaged && rerun.difference() == null)
            {
                throw ErrorCode.LOG_CORRUPT.exception(reader.corruption() + " (--salvage continues after it)");
            }
            if (reader.corruption() != null && isSalvaged && skipped == null)
            {
                skipped = "corrupt data was skipped: " + reader.corruption();
                notes.add(skipped);
            }
        }
        catch (final JournalException ex)
        {
            throw refusal(ex);
        }
    }

    private boolean take(final CaptureReader reader)
    {
        final GameTickedDecoder any = JournalPart.stepOf(reader);
        if (rerun.game() != null && any.tick() > rerun.tick() && any.tick() <= partToTick && isEnd.test(any.tick()))
        {
            toTick = rerun.tick();
        }
        if (any.tick() > Math.min(partToTick, toTick))
        {
            isPassed = true;
            rerun.finish(reader.buffer(), reader.offset());
            return false;
        }
        if (messages++ == 0 && any.step() > 1 && partFromTick == 0)
        {
            notes.add("the first " + (any.step() - 1) + " steps are missing from the capture");
        }
        if (isSkipped(reader))
        {
            return true;
        }
        if (pause != null && any.tick() >= fromTick)
        {
            pause.accept(any.tick());
            pause = null;
        }
        try
        {
            final boolean hasStarted = rerun.game() != null;
            replay(reader, any.tick());
            firstTick = hasStarted ? firstTick : rerun.tick();
            return !rerun.isDone();
        }
        catch (final JournalException ex)
        {
            if (rerun.difference() != null)
            {
                return false;
            }
            if (!isSalvaged ||
                ex.reason() != JournalException.Reason.GAP && ex.reason() != JournalException.Reason.LOAD_MISSING)
            {
                throw ex;
            }
            notes.add(ex.getMessage() + "; continued from the next captured state");
            rerun = rerun.restarted();
            replay(reader, any.tick());
            return true;
        }
    }

    /** Before its start a replay ignores all other messages by itself, but it needs the loaded accounts among them. */
    private boolean isSkipped(final CaptureReader reader)
    {
        return JournalTicks.isStart(reader) && JournalPart.stepOf(reader).tick() < partFromTick;
    }

    private void replay(final CaptureReader reader, final long tick)
    {
        if (moves == null)
        {
            rerun.replay(reader.buffer(), reader.offset());
        }
        else
        {
            moves.replay(rerun, reader.buffer(), reader.offset(), tick);
        }
    }

    private boolean applyTwice(final CaptureReader reader)
    {
        try
        {
            return isSkipped(reader) || determinismCheck.apply(reader.buffer(), reader.offset());
        }
        catch (final JournalException gap)
        {
            // The first run has reported this gap.
            determinismCheck = isSalvaged ? determinismCheck.restarted() : determinismCheck;
            return isSalvaged && determinismCheck.apply(reader.buffer(), reader.offset());
        }
    }

    /** True if the node has stopped the live run in the tick that is being replayed. */
    private boolean isAtStoppedStep()
    {
        if (stoppedTick == null)
        {
            stoppedTick = -1L;
            try (CaptureReader ahead = new CaptureReader(part.capture(), isSalvaged))
            {
                part.read(ahead, instanceId, this::findStop);
            }
        }
        return rerun.tick() == stoppedTick;
    }

    private boolean findStop(final CaptureReader reader)
    {
        if (FrameSchema.templateId(reader.buffer(), reader.offset()) == GameThrewDecoder.TEMPLATE_ID)
        {
            final GameThrewDecoder threw =
                new GameThrewDecoder().wrapAndApplyHeader(reader.buffer(), reader.offset(), new MessageHeaderDecoder());
            stoppedTick = threw.exception().startsWith(StepStopped.class.getName()) ? threw.tick() : -1;
        }
        return true;
    }

    private static CodedException refusal(final JournalException ex)
    {
        return switch (ex.reason())
        {
            case GAP -> ErrorCode.JOURNAL_INCOMPLETE.exception(ex.getMessage() +
                ": messages were dropped there, or the capture is corrupt (--salvage continues after it)");
            case GAME_UNKNOWN -> ErrorCode.NO_GAME.exception(ex.getMessage());
            case LOAD_MISSING -> ErrorCode.LOAD_NOT_CAPTURED.exception(ex.getMessage());
            case FOREIGN -> ErrorCode.LOG_CORRUPT.exception(ex.getMessage());
        };
    }

    /** Describes the first difference from the live run, or null if there is none. */
    public String difference()
    {
        return rerun.difference() == null ? null : rerun.difference().toString();
    }

    /** Returns the exception that the game threw in this replay, or null. Without a difference it threw live too. */
    public Throwable failure()
    {
        return rerun.failure();
    }

    /** The fields of the game that differ from the first live state captured after the difference. */
    public List<String> fields()
    {
        return rerun.liveGame() == null || rerun.replayedGame() == null ? List.of() :
            FieldDiff.between("live", rerun.liveGame(), "now", rerun.replayedGame());
    }

    /** Describes the first difference between two runs of this build, or null: the game is not deterministic. */
    public String nondeterminism()
    {
        return determinismCheck == null ? null : determinismCheck.difference();
    }

    /** The fields in which those two runs differ. */
    public List<String> nondeterministicFields()
    {
        return determinismCheck == null ? List.of() : determinismCheck.fields();
    }

    /** Returns the state of a typed game after the last tick, by field. It is empty for a game of bytes or a crash. */
    public Map<String, Object> state()
    {
        return failure() == null && rerun.game() instanceof final TypedGame<?> typed ? typed.fields() : Map.of();
    }

    /** Returns the name of the version that the instance ran, or null if the journal names none. */
    public String version()
    {
        return part.ticks().game().versionName();
    }

    /** Returns remarks about missing steps, and about a replay with another version. */
    public List<String> notes()
    {
        return notes;
    }

    /** Returns the replay, with its counts and the last tick. */
    public JournalReplay rerun()
    {
        return rerun;
    }

    /** The first tick that was replayed. */
    public long firstTick()
    {
        return firstTick;
    }
}
