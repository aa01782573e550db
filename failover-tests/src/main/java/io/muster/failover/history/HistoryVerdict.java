package io.muster.failover.history;

import java.util.List;

/**
 * The result of all checks of a history.
 *
 * @param acknowledged   acknowledged operations that change the state.
 * @param unanswered     operations without a reply.
 * @param reads          results of queries.
 * @param keys           names and instances that were checked for linearizability.
 * @param undecided      keys whose search was abandoned: no proof, so no pass.
 * @param lost           acknowledged operations that are missing in the final state.
 * @param duplicated     operations that were applied twice.
 * @param unknownApplied operations without a reply that were applied, which is legal.
 * @param nodesLost      times that the master declared a node of the load down.
 * @param violations     sentences; empty if the history is legal.
 * @param isVoid         true if there are too few acknowledgements to prove anything.
 */
public record HistoryVerdict(
    long acknowledged,
    long unanswered,
    long reads,
    int keys,
    int undecided,
    long lost,
    long duplicated,
    long unknownApplied,
    long nodesLost,
    List<String> violations,
    boolean isVoid)
{
    /** The verdict of a history without a violation. */
    public static final String LEGAL = "legal";

    /** Returns {@code legal}, {@code void}, {@code undecided} or {@code illegal}. */
    public String verdict()
    {
        if (lost != 0 || duplicated != 0 || !violations.isEmpty())
        {
            return "illegal";
        }
        if (isVoid)
        {
            return "void";
        }
        return undecided == 0 ? LEGAL : "undecided";
    }
}
