package io.muster.failover.history.check;

import java.util.ArrayList;
import java.util.List;

/** The reference for the search: tries every order of a few calls, without a cache. */
final class BruteForce
{
    private BruteForce()
    {
    }

    static <S, T> boolean isLegal(final SequentialModel<S, T> model, final List<Call<T>> calls)
    {
        return isLinearizable(model, model.initialState(), calls);
    }

    private static <S, T> boolean isLinearizable(
        final SequentialModel<S, T> model, final S state, final List<Call<T>> left)
    {
        if (left.stream().noneMatch(Call::isCompleted))
        {
            return true;
        }
        for (int i = 0; i < left.size(); i++)
        {
            final Call<T> first = left.get(i);
            final boolean isTooLate = left.stream()
                .anyMatch((other) -> other.isCompleted() && other.returnedNs() < first.invokedNs());
            final S next = isTooLate ? null : model.step(state, first.operation(), first.isCompleted());
            if (next != null)
            {
                final List<Call<T>> rest = new ArrayList<>(left);
                rest.remove(i);
                if (isLinearizable(model, next, rest))
                {
                    return true;
                }
            }
        }
        return false;
    }
}
