package io.muster.failover.rule;

import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongArrayList;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A breadth-first search of all states that can be reached in a number of steps, up to the first violation.
 *
 * @param worlds         number of states that were visited.
 * @param acknowledging  number of those with an acknowledged entry.
 * @param depth          steps to the last of them.
 * @param counterExample the steps to the violation, and its description; empty if there is none.
 */
public record StateSpaceSearch(long worlds, long acknowledging, int depth, List<String> counterExample)
{
    private static final long NO_PARENT = -1;

    /** Searches to a depth. */
    public static StateSpaceSearch of(final CommitRule rule, final int depthMax)
    {
        final CommitModel model = new CommitModel(rule);
        final Long2LongHashMap parents = new Long2LongHashMap(Long.MIN_VALUE);
        LongArrayList shell = new LongArrayList();
        final long first = ModelState.initial().packed();
        long acknowledging = 0;
        parents.put(first, NO_PARENT);
        shell.addLong(first);
        for (int depth = 1; depth <= depthMax; depth++)
        {
            final LongArrayList nextShell = new LongArrayList();
            for (int i = 0; i < shell.size(); i++)
            {
                final long from = shell.getLong(i);
                for (final CommitModel.ModelTransition step : model.next(ModelState.of(from)))
                {
                    final long to = step.state().packed();
                    if (parents.containsKey(to))
                    {
                        continue;
                    }
                    parents.put(to, from);
                    nextShell.addLong(to);
                    acknowledging += step.state().acknowledged[0] == 0 ? 0 : 1;
                    if (model.violation(step.state()) != null)
                    {
                        return new StateSpaceSearch(parents.size(), acknowledging, depth, story(model, parents, to));
                    }
                }
            }
            shell = nextShell;
        }
        return new StateSpaceSearch(parents.size(), acknowledging, depthMax, List.of());
    }

    private static List<String> story(final CommitModel model, final Long2LongHashMap parents, final long end)
    {
        final List<String> sentences = new ArrayList<>();
        sentences.add(model.violation(ModelState.of(end)));
        long to = end;
        for (long from = parents.get(to); from != NO_PARENT; from = parents.get(to))
        {
            final long reached = to;
            sentences.add(model.next(ModelState.of(from)).stream()
                .filter((step) -> step.state().packed() == reached).findFirst().orElseThrow().sentence());
            to = from;
        }
        Collections.reverse(sentences);
        return sentences;
    }
}
