package io.muster.game.old;

import java.util.List;
import java.util.ServiceLoader;

/**
 * The state of a typed sample game in format 1. A game from a jar continues with the code that has saved it, but the
 * samples are part of the node. Their inputs and events have the same slots in both formats.
 *
 * @param <S> the state.
 */
public interface OldSampleForm<S>
{
    /** Holds the forms, which are loaded at the first use. */
    final class All
    {
        private static final List<?> FORMS = ServiceLoader.load(OldSampleForm.class, All.class.getClassLoader())
            .stream().map(ServiceLoader.Provider::get).toList();

        private All()
        {
        }
    }

    /** Returns the form of a state, or null if it is not that of a sample. */
    @SuppressWarnings("unchecked")
    static <S> OldSampleForm<S> of(final S state)
    {
        return All.FORMS.stream().map((it) -> (OldSampleForm<S>)it)
            .filter((it) -> it.stateType() == state.getClass()).findFirst().orElse(null);
    }

    Class<S> stateType();

    /** Returns the text of the shape of the whole game. */
    String shape();

    /** Writes a state into slots that are zero. */
    void write(S state, int[] slots);

    void read(S state, int[] slots);
}
