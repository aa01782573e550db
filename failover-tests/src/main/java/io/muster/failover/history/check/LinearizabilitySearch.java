package io.muster.failover.history.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks whether the calls of one key are linearizable: whether they can have happened one at a time, each between its
 * invocation and its return. This is the search of Wing and Gong with Lowe's cache of visited states. A call without a
 * reply may take effect at any time after its invocation, or never.
 * <p>
 * The search can be continued with more steps. A history with many keys is checked in rounds, because an illegal key is
 * usually found in few steps, and should not wait for a legal one that takes millions.
 */
public final class LinearizabilitySearch<S, T>
{
    /** The result of the search so far. */
    public enum Verdict
    {
        /** There is a legal order. */
        LEGAL,
        /** There is no legal order. */
        ILLEGAL,
        /** The search needs more steps. */
        UNDECIDED
    }

    private final SequentialModel<S, T> model;
    private final CallEvent<T> head = new CallEvent<>(null, -1);
    private final Set<VisitedState<S>> tried = new HashSet<>();
    private final Deque<LinearizedCall<S, T>> linearized = new ArrayDeque<>();
    private final BitSet done = new BitSet();
    private int answeredLeft;
    private S state;
    private CallEvent<T> at;
    private Verdict verdict = Verdict.UNDECIDED;

    /** @param calls of one key, in any order. */
    public LinearizabilitySearch(final SequentialModel<S, T> model, final List<Call<T>> calls)
    {
        this.model = model;
        state = model.initialState();
        link(calls);
        at = head.next;
    }

    /** Searches without a limit. */
    public static <S, T> boolean isLegal(final SequentialModel<S, T> model, final List<Call<T>> calls)
    {
        return new LinearizabilitySearch<>(model, calls).search(Long.MAX_VALUE) == Verdict.LEGAL;
    }

    /**
     * Searches all keys in rounds, each with twice the steps of the last one, until one is illegal or all are legal.
     *
     * @return the index of the first illegal key, or -1; some keys may still be undecided.
     */
    public static int searchAll(final List<? extends LinearizabilitySearch<?, ?>> keys, final long firstSteps,
        final long stepsMax)
    {
        for (long steps = firstSteps; ; steps *= 2)
        {
            boolean isDecided = true;
            for (int i = 0; i < keys.size(); i++)
            {
                final Verdict found = keys.get(i).search(steps);
                if (found == Verdict.ILLEGAL)
                {
                    return i;
                }
                isDecided &= found == Verdict.LEGAL;
            }
            if (isDecided || steps >= stepsMax)
            {
                return -1;
            }
        }
    }

    public Verdict verdict()
    {
        return verdict;
    }

    /** Continues the search for a number of steps, or until it is decided. */
    public Verdict search(final long stepsMax)
    {
        for (long steps = 0; verdict == Verdict.UNDECIDED && steps < stepsMax; steps++)
        {
            if (answeredLeft == 0)
            {
                verdict = Verdict.LEGAL;
            }
            else if (at == null || at.isReturn())
            {
                backtrack();
            }
            else
            {
                tryCall();
            }
        }
        if (verdict != Verdict.UNDECIDED)
        {
            tried.clear();
            linearized.clear();
        }
        return verdict;
    }

    private void tryCall()
    {
        final S next = model.step(state, at.call.operation(), at.call.isCompleted());
        if (next != null)
        {
            done.set(at.index);
            if (tried.add(new VisitedState<>((BitSet)done.clone(), next)))
            {
                linearize(next);
                return;
            }
            done.clear(at.index);
        }
        at = at.next;
    }

    private void linearize(final S next)
    {
        linearized.push(new LinearizedCall<>(at, state));
        at.lift();
        answeredLeft -= at.call.isCompleted() ? 1 : 0;
        state = next;
        at = head.next;
    }

    /** Undoes the last call: a return was reached whose call has no place yet, so an earlier call is at a wrong one. */
    private void backtrack()
    {
        if (linearized.isEmpty())
        {
            verdict = Verdict.ILLEGAL;
            return;
        }
        final LinearizedCall<S, T> last = linearized.pop();
        state = last.before;
        done.clear(last.call.index);
        answeredLeft += last.call.call.isCompleted() ? 1 : 0;
        last.call.unlift();
        at = last.call.next;
    }

    /** Sorts the events by time. At equal times invocations come first, so that the calls overlap. */
    private void link(final List<Call<T>> calls)
    {
        final List<CallEvent<T>> events = new ArrayList<>(2 * calls.size());
        for (int i = 0; i < calls.size(); i++)
        {
            final CallEvent<T> begin = new CallEvent<>(calls.get(i), i);
            events.add(begin);
            if (calls.get(i).isCompleted())
            {
                answeredLeft++;
                begin.end = new CallEvent<>(calls.get(i), i);
                begin.end.isEnd = true;
                events.add(begin.end);
            }
        }
        events.sort(Comparator.<CallEvent<T>>comparingLong(CallEvent::ns).thenComparing(CallEvent::isReturn));
        CallEvent<T> last = head;
        for (final CallEvent<T> event : events)
        {
            last.next = event;
            event.previous = last;
            last = event;
        }
    }

    private record VisitedState<S>(BitSet done, S state)
    {
    }

    private record LinearizedCall<S, T>(CallEvent<T> call, S before)
    {
    }

    /** An invocation or a return, in a list ordered by time; those of linearized calls are removed from it. */
    private static final class CallEvent<T>
    {
        private final Call<T> call;
        private final int index;
        private boolean isEnd;
        private CallEvent<T> end;
        private CallEvent<T> previous;
        private CallEvent<T> next;

        private CallEvent(final Call<T> call, final int index)
        {
            this.call = call;
            this.index = index;
        }

        private boolean isReturn()
        {
            return isEnd;
        }

        private long ns()
        {
            return isEnd ? call.returnedNs() : call.invokedNs();
        }

        private void lift()
        {
            unlink();
            if (end != null)
            {
                end.unlink();
            }
        }

        /** Reverses {@link #lift}. */
        private void unlift()
        {
            if (end != null)
            {
                end.relink();
            }
            relink();
        }

        private void unlink()
        {
            previous.next = next;
            if (next != null)
            {
                next.previous = previous;
            }
        }

        private void relink()
        {
            previous.next = this;
            if (next != null)
            {
                next.previous = this;
            }
        }
    }
}
