package io.muster.failover.simulation.scan;

/** An operation, as a query returns it. */
public record OperationRow(
    long id, String kind, String target, String state, long partOf, boolean isCancelled, long endedMs)
{
    /** True if it has started and not ended. */
    public boolean isActive()
    {
        return state.equals("running") || state.equals("paused");
    }

    /** True for a drain that is done. */
    public boolean isDrained()
    {
        return kind.equals("drain") && state.equals("done");
    }

    /** True if the later row is that of the same drain, after it was cancelled to open its node again. */
    public boolean isOpenedAgain(final OperationRow later)
    {
        return kind.equals("drain") && later.isCancelled && state.equals(later.state) && endedMs == later.endedMs;
    }

    /** Returns the name of the lock that it needs, or an empty text. */
    public String lock()
    {
        return switch (kind)
        {
            case "roll", "finalize" -> "cluster";
            case "drain", "restart", "stop" -> target.startsWith("master") ? "cluster" : target;
            default -> "";
        };
    }
}
