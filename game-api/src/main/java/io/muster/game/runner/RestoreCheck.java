package io.muster.game.runner;

import io.muster.game.Game;
import io.muster.game.Stage;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds out if a game survives a move. A copy is restored from a snapshot as a standby is, and gets each call just
 * before the game does. After each step both must have done the same, and must write the same snapshot.
 * <p>
 * The copy has no host. Before each call it gets the seats, the timers and the random numbers of the game, and its
 * actions and log lines reach nobody. Owned by the thread of the runner.
 */
public final class RestoreCheck
{
    private static final String ADVICE = "Look for a transient or static field that changes, a loop over a HashSet," +
        " a HashMap or a Set.of, a clock, and warnings M1110";

    private final ExpandableArrayBuffer ours = new ExpandableArrayBuffer();
    private final ExpandableArrayBuffer theirs = new ExpandableArrayBuffer();
    private final RecordedActions actions = new RecordedActions();
    private final RecordedActions actionsOfCopy = new RecordedActions();
    private final GameRunner original;
    private final Host host;

    private CompletableFuture<PreparedGame> loading;
    /** Null between two checks. */
    private GameRunner copy;
    private long restoredTick;
    private boolean isInCall;
    private boolean hasCalls;
    private boolean isStopped;
    /** The first difference that is not in a field, or null. */
    private String finding;

    /** Decides when a game is checked, and gets the result. */
    public interface Host
    {
        /** Returns the ticks for which a copy runs; 0 for a new copy before each step, if a test changes the state. */
        int ticksPerCopy();

        /** True if a copy shall be restored now. */
        boolean isDue();

        /** Gets the sentences for the author. The check of this game has ended. */
        void onFinding(String text);

        /** Runs the load of a copy, which may block. */
        default void load(final Runnable work)
        {
            work.run();
        }

        /** Runs the work of the check, which must not count as a part of the game's step. */
        default void runApart(final Runnable work)
        {
            work.run();
        }
    }

    /** A game type that can compare two of its games field by field. */
    public interface FieldComparison
    {
        Difference compareFields(Game original, Game copy);
    }

    /**
     * The first field in which a copy differs.
     *
     * @param field  null if all fields are equal.
     * @param advice null if the fields tell no cause.
     */
    public record Difference(String field, String value, String valueOfCopy, String advice)
    {
    }

    RestoreCheck(final GameRunner original, final Host host)
    {
        this.original = original;
        this.host = host;
    }

    /** To be called before the host changes a seat or the tick. A real snapshot is never taken in between. */
    void beforeChange()
    {
        if (host.ticksPerCopy() == 0 && !isStopped && copy == null && isPlaying() && host.isDue())
        {
            restore(prepare().join());
        }
    }

    /** Makes a call of the copy, which the original gets next. */
    void beforeCall(final Consumer<GameRunner> method)
    {
        beforeChange();
        if (copy != null)
        {
            copy.copyHostPart(original);
            host.runApart(() -> copy.call(method));
            isInCall = true;
            hasCalls = true;
        }
    }

    void afterCall()
    {
        if (isInCall)
        {
            isInCall = false;
            finding = finding == null ? differenceOfCall() : finding;
            actions.clear();
            actionsOfCopy.clear();
        }
    }

    private String differenceOfCall()
    {
        if (copy.failure() != null)
        {
            return "the copy failed with " + describe(copy.failure());
        }

        final Timers timers = original.timers();
        return !actions.isLike(actionsOfCopy) ? actions.differenceOf(actionsOfCopy) :
            !Objects.equals(original.stage.answer, copy.stage.answer) ? "the copy returned another result" :
            original.stage.random().state() != copy.stage.random().state() ?
            "the copy drew more or fewer random numbers" : IntStream.range(0, Stage.TIMERS_MAX)
            .filter((it) -> timers.dueTick(it) != copy.timers().dueTick(it))
            .mapToObj((it) -> "the copy set the timer " + it + " for another tick").findFirst().orElse(null);
    }

    private String describe(final Throwable failure)
    {
        final String game = original.authored().getClass().getPackageName();
        return failure + Stream.of(failure.getStackTrace()).filter((it) -> it.getClassName().startsWith(game))
            .findFirst().map((it) -> " at " + it).orElse("");
    }

    void afterStep()
    {
        if (copy != null && original.failure() == null && hasCalls)
        {
            hasCalls = false;
            copy.copyHostPart(original);
            compare(false);
        }
        if (copy != null && (!original.isRunning() || original.stage.tick() - restoredTick >= host.ticksPerCopy()))
        {
            drop();
        }

        if (copy == null && host.ticksPerCopy() > 0 && !isStopped && isPlaying())
        {
            loading = loading == null && host.isDue() ? prepare() : loading;
            if (loading != null && loading.isDone())
            {
                restore(loading.join());
                loading = null;
            }
        }
    }

    private boolean isPlaying()
    {
        return original.isRunning() && !original.isEnding();
    }

    /** A standby does not know the seed either. */
    private CompletableFuture<PreparedGame> prepare()
    {
        final GameSetup setup = original.setup();
        final PreparedGame prepared = new PreparedGame(
            new GameSetup(setup.type(), setup.schema(), setup.seatsMax(), 0, setup.parameters(), setup.origin()));
        return !prepared.needsLoading() ? CompletableFuture.completedFuture(prepared) :
            CompletableFuture.runAsync(prepared::load, host::load).handle((none, thrown) -> prepared);
    }

    private void restore(final PreparedGame prepared)
    {
        drop();
        restoredTick = original.stage.tick();
        host.runApart(() ->
        {
            final DirectBuffer snapshot = snapshotOf(original, ours);
            if (snapshot == null || prepared.failure() != null)
            {
                final Throwable failure = snapshot == null ? original.snapshotFailure() : prepared.failure();
                finding = failure == null ? null : "there is no copy, because of " + describe(failure);
                isStopped = true;
                return;
            }

            copy = new GameRunner(prepared.setup(), prepared.game(), actionsOfCopy.before(null));
            copy.setRules(original.stage.recordedRules);
            copy.stage.random().useKey(original.stage.random().key());
            copy.setClock(original.timeOf(0));
            copy.init();
            copy.copyHostPart(original);
            actionsOfCopy.clear();
            copy.restore(snapshot, 0, snapshot.capacity());
            finding = differenceOfCall();
            original.stage.passActionsTo(actions.before(original.listener));
        });
        if (copy != null)
        {
            compare(true);
        }
        else if (finding != null)
        {
            report(null);
        }
    }

    /** @param isRestored true right after the restore. Equal snapshots may then both lack a value. */
    private void compare(final boolean isRestored)
    {
        final Difference[] found = new Difference[1];
        host.runApart(() ->
        {
            if (finding == null)
            {
                final DirectBuffer snapshot = snapshotOf(original, ours);
                finding = snapshot == null || snapshot.equals(snapshotOf(copy, theirs)) ? null :
                    "the copy wrote another snapshot";
            }
            found[0] = finding != null || isRestored ? compareFields() : null;
        });
        if (finding != null || found[0] != null && found[0].field != null)
        {
            report(found[0]);
        }
    }

    private Difference compareFields()
    {
        try
        {
            return original.setup().type() instanceof FieldComparison type ?
                type.compareFields(original.authored(), copy.game()) : null;
        }
        catch (final RuntimeException | LinkageError | StackOverflowError halfBuilt)
        {
            // A copy that has failed may have any state. The finding then lacks a field, and the game plays on.
            return null;
        }
    }

    private static DirectBuffer snapshotOf(final GameRunner runner, final ExpandableArrayBuffer buffer)
    {
        final int length = GameLogs.muted(() -> runner.snapshot(buffer, 0));
        return length < 0 || length > buffer.capacity() ? null : new UnsafeBuffer(buffer, 0, length);
    }

    private void report(final Difference difference)
    {
        final boolean hasField = difference != null && difference.field != null && copy.failure() == null;
        final String text = "the game " + original.setup().type().name() + " would differ after a move. At tick " +
            original.stage.tick() + ", with a copy that was restored at tick " + restoredTick + ", " + (hasField ?
            difference.field + " is " + difference.value + ", and " + difference.valueOfCopy + " in the copy" :
            finding) + ". " + (difference == null || difference.advice == null ? ADVICE : difference.advice);
        drop();
        isStopped = true;
        host.onFinding(text.replaceAll("\\p{Cc}", "?"));
    }

    private void drop()
    {
        copy = null;
        finding = null;
        hasCalls = false;
        actions.clear();
        original.stage.passActionsTo(original.listener);
    }
}
