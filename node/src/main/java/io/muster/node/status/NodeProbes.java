package io.muster.node.status;

import io.muster.node.watch.ThreadWatch;

import java.util.function.Supplier;

/**
 * The probes of a session node or a game node. It stays ready while no master leads, because games continue and a
 * restart or another load balancer target would not help.
 */
public final class NodeProbes implements Probes
{
    private final ThreadWatch threads;
    private final Counters counters;
    private final Load load;
    private final Supplier<String> problem;

    /**
     * The work of a node.
     *
     * @param counter name of the counter, such as {@code users}.
     * @param max     limit; a node that has reached it is full.
     */
    public record Load(String counter, long max)
    {
    }

    /** @param problem returns another reason why the node gets no work, or null. */
    public NodeProbes(
        final ThreadWatch threads, final Counters counters, final Load load, final Supplier<String> problem)
    {
        this.threads = threads;
        this.counters = counters;
        this.load = load;
        this.problem = problem;
    }

    /** The status page is available only after the start. */
    @Override
    public String startProblem()
    {
        return null;
    }

    @Override
    public String threadProblem()
    {
        return threads.problem();
    }

    @Override
    public String readinessProblem()
    {
        if (counters.value("link_position") == 0)
        {
            return "not registered at the master yet";
        }
        if (counters.value("draining") != 0)
        {
            return "draining, so that the node can stop";
        }
        final long count = counters.value(load.counter);
        return count >= load.max ? "full, with " + count + " " + load.counter : problem.get();
    }

    @Override
    public String stopProblem()
    {
        final long count = counters.value(load.counter);
        return count == 0 ? null : count + " " + load.counter + " are left";
    }
}
