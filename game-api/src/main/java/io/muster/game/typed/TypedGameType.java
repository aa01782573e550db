package io.muster.game.typed;

import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.old.OldJarRule;
import io.muster.game.runner.RestoreCheck;
import io.muster.game.runner.StateCheck;
import io.muster.game.typed.wire.GameShape;

import java.lang.reflect.ParameterizedType;
import java.util.List;
import java.util.stream.Stream;

/**
 * The base of the game types that the compiler generates for {@link Rules}.
 *
 * @param <G> the game.
 * @param <S> its state.
 */
public abstract class TypedGameType<G extends TypedGame<S>, S>
    implements GameType, RestoreCheck.FieldComparison, StateCheck.Losses
{
    final int rewindTicks;

    private final GameShape shape;
    private volatile Constants constants;
    private volatile Constants constantsOfLevel7;
    private volatile UsedConstants used;

    protected TypedGameType(final String shapeText, final int rewindTicks)
    {
        shape = GameShape.parse(shapeText);
        this.rewindTicks = rewindTicks;
    }

    /** Returns the declaration of state, inputs and events. */
    public final GameShape shape()
    {
        return shape;
    }

    /** For the host: returns the declaration with which a game runs. */
    public static GameShape shapeOf(final TypedGame<?> game)
    {
        return game.type.shape;
    }

    @Override
    public final int inputBytesMax()
    {
        return INPUT_BYTES_MAX;
    }

    @Override
    public final Game newGame()
    {
        findConstants();
        final G game = newRules();
        game.bind(this, (number, seat, slots) -> callInput(game, number, seat, slots));
        return game;
    }

    /**
     * For the host: finds the constants of the game. The host calls this before any game or service of the jar can fill
     * a static cache.
     */
    public final void findConstants()
    {
        if (used == null && !OldJarRule.LATE_CONSTANTS.holdsFor(getClass()) &&
            getClass().getGenericSuperclass() instanceof ParameterizedType base &&
            base.getActualTypeArguments()[0] instanceof Class<?> game)
        {
            findConstantsOf(game);
        }
    }

    /** For the host: returns the first field in which the restored copy of a game differs, and the likely cause. */
    @Override
    public final RestoreCheck.Difference compareFields(final Game original, final Game copy)
    {
        return StateComparison.of((TypedGame<?>)original, (TypedGame<?>)copy);
    }

    /** For the host: true if {@link Rules} gives {@code playersMayCreate}. The compiler of 0.5 did not note that. */
    public boolean declaresCreators()
    {
        return false;
    }

    /** For the host. */
    @Override
    public final String lossOf(final Game game)
    {
        return ((TypedGame<?>)game).snapshotLoss;
    }

    /** For the host. */
    @Override
    public final String takeCut(final Game game)
    {
        final TypedGame<?> typed = (TypedGame<?>)game;
        final String field = typed.cut;
        typed.cut = null;
        return field == null ? null : field + " is beyond its @Max, so players get it cut; raise the limit, or" +
            " shorten the value. A text in a collection has @Max(text = ...)";
    }

    /** Returns {@link Rules#spectatorsSee}. */
    protected Rules.Spectators spectatorsSee()
    {
        return Rules.Spectators.UNDECIDED;
    }

    final Rules.Spectators spectatorsView()
    {
        final boolean isOld = OldJarRule.SPECTATORS_SEE_ALL.holdsFor(getClass());
        return spectatorsSee() != Rules.Spectators.UNDECIDED || isOld ? spectatorsSee() : Rules.Spectators.NONE;
    }

    /** Returns the other classes in the package of the game whose constants a state may have. */
    protected List<Class<?>> constantHolders()
    {
        return List.of();
    }

    /** Two threads may both create them, with the same result. */
    final Constants constantsOf(final Class<?> game, final boolean isLevel7)
    {
        if (isLevel7 && constantsOfLevel7 == null)
        {
            final UsedConstants found = findConstantsOf(game);
            constantsOfLevel7 =
                new Constants(found.entersAllMaps ? Stream.empty() : holdersWith(game), configs(), found);
        }
        else if (!isLevel7 && constants == null)
        {
            constants = new Constants(holdersWith(game), configs(), null);
        }

        return isLevel7 ? constantsOfLevel7 : constants;
    }

    final UsedConstants findConstantsOf(final Class<?> game)
    {
        if (used == null)
        {
            used = new UsedConstants(game, holdersWith(game).toList());
        }

        return used;
    }

    private Stream<Class<?>> holdersWith(final Class<?> game)
    {
        return Stream.concat(Stream.of(game), constantHolders().stream());
    }

    protected abstract G newRules();

    protected abstract S newState();

    /** Writes a state into slots that are zero. */
    protected abstract void writeState(S state, int[] slots);

    protected abstract void readState(S state, int[] slots);

    /** @param number of the input, from 0. */
    protected abstract void callInput(G game, int number, int seat, int[] slots);

    /** Writes an event into slots that are zero. Returns its number from 0, or -1 if the game has not declared it. */
    protected abstract int writeEvent(TypedEvent event, int[] slots);
}
