package io.muster.replay.verify;

import io.muster.master.recording.ReplicaFiles;
import io.muster.replay.log.LogEntry;
import io.muster.replay.log.LogComparison;
import io.muster.replay.text.BatchedMessages;
import io.muster.replay.text.MessagePrinter;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Compares the logs and states of replicas, and names the replica that differs from the majority. Two logs may end in
 * different terms: the one of the older term then has a tail that was never committed, such as that of a leader that
 * was killed or isolated. This is reported as a note, not as a difference.
 */
public final class ReplicaComparison
{
    private final List<String> differences = new ArrayList<>();
    private final TreeSet<String> notes = new TreeSet<>();
    private final List<ReplicaFiles> members;
    private final boolean[][] isDifferent;
    private String firstDifference = "";
    private long firstPosition = Long.MAX_VALUE;
    private long commonEnd = Long.MAX_VALUE;

    public ReplicaComparison(final List<ReplicaFiles> members)
    {
        this.members = members;
        isDifferent = new boolean[members.size()][members.size()];
        for (int i = 0; i < members.size(); i++)
        {
            commonEnd = Math.min(commonEnd, members.get(i).log().stopPosition());
            for (int j = i + 1; j < members.size(); j++)
            {
                compare(i, j);
            }
        }
        findDeviating();
    }

    private void compare(final int i, final int j)
    {
        final LogComparison comparison = new LogComparison(members.get(i), members.get(j)).findFirstDifference();
        commonEnd = Math.min(commonEnd, comparison.commonEnd());
        if (!comparison.isDifferent())
        {
            return;
        }
        final long termOfOne = comparison.one().termId();
        final long termOfOther = comparison.other().termId();
        if (termOfOne != termOfOther)
        {
            final ReplicaFiles older = members.get(termOfOne < termOfOther ? i : j);
            notes.add(String.format(Locale.ROOT, "%s ends with a tail of term %d, from position %,d on, which the" +
                " next leader's log does not have", older.dir(), Math.min(termOfOne, termOfOther),
                    comparison.commonEnd()));
            return;
        }
        isDifferent[i][j] = true;
        isDifferent[j][i] = true;
        if (comparison.commonEnd() < firstPosition)
        {
            firstPosition = comparison.commonEnd();
            firstDifference = "[" + text(comparison.one()) + "] in " + members.get(i).dir() + " and [" +
                text(comparison.other()) + "] in " + members.get(j).dir();
        }
    }

    /** Finds the replicas that differ from at least half of all. */
    private void findDeviating()
    {
        if (firstDifference.isEmpty())
        {
            return;
        }
        final List<ReplicaFiles> deviating = new ArrayList<>();
        for (int i = 0; i < members.size(); i++)
        {
            int differing = 0;
            for (int j = 0; j < members.size(); j++)
            {
                differing += isDifferent[i][j] ? 1 : 0;
            }
            if (2 * differing >= members.size())
            {
                deviating.add(members.get(i));
            }
        }
        differences.add(names(deviating, members.size() - deviating.size(), "the log"));
        differences.add(String.format(
            Locale.ROOT, "the first difference is after position %,d: %s", firstPosition, firstDifference));
    }

    private static String names(final List<ReplicaFiles> deviating, final int others, final String what)
    {
        return others <= deviating.size() ?
            what + " differs, and there is no majority; compare three replicas to find the wrong one" :
            what + " differs in " +
            deviating.stream().map((it) -> it.dir().toString()).collect(Collectors.joining(", ")) +
            "; the other " + others + " agree";
    }

    /** Compares the states after the last common entry, and adds the differences found within each replica. */
    public void compare(final List<ReplicaCheck> checks)
    {
        checks.forEach((check) -> check.mismatches().forEach((it) -> differences.add(check.files().dir() + ": " + it)));
        final Map<Long, List<ReplicaFiles>> byDigest = new HashMap<>();
        checks.stream().filter((check) -> check.digest().isPresent()).forEach((check) ->
            byDigest.computeIfAbsent(check.digest().getAsLong(), (it) -> new ArrayList<>()).add(check.files()));
        final List<List<ReplicaFiles>> groups = new ArrayList<>(byDigest.values());
        groups.sort((one, other) -> other.size() - one.size());
        if (groups.size() > 1)
        {
            differences.add(names(groups.subList(1, groups.size()).stream().flatMap(List::stream).toList(),
                groups.get(0).size(), "the state after replay"));
        }
    }

    public static String text(final LogEntry entry)
    {
        final StringBuilder text = new StringBuilder("term ").append(entry.termId()).append(", ")
            .append(entry.timestampMs()).append(" ms, ").append(
                entry.kind().label()).append(' ').append(entry.description());
        final BatchedMessages batch = new BatchedMessages();
        final MessagePrinter message = new MessagePrinter(text, false);
        if (batch.wrapCommands(entry.buffer(), entry.offset(), entry.length()))
        {
            while (batch.next())
            {
                text.append("; node ").append(batch.nodeId()).append(" #").append(batch.seq()).append(' ');
                message.print(batch.buffer(), batch.offset(), batch.length());
            }
        }
        return text.toString();
    }

    /** The last position up to which all logs are equal. */
    public long commonEnd()
    {
        return commonEnd;
    }

    /** Describes the differences; empty if there are none. */
    public List<String> differences()
    {
        return differences;
    }

    /** Describes what differs and may differ. */
    public TreeSet<String> notes()
    {
        return notes;
    }
}
