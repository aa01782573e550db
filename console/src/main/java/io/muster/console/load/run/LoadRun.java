package io.muster.console.load.run;

import io.muster.bots.PlayerSimulationResult;
import io.muster.node.error.ErrorCode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Everything that a report shows about one run.
 *
 * @param sources the processes whose players are added up.
 * @param marks   in the order of their times.
 */
public record LoadRun(String title, List<LoadSource> sources, LoadTimeline timeline, List<RunMark> marks)
{
    /** Processes read the status pages at different moments, and a read may take two seconds. */
    private static final long SAME_EVENT_MS = 3_000;

    /** Returns a run that did not take place, for the reason in its verdict. */
    public static LoadRun unmeasured(final String title, final String verdict)
    {
        final LoadSource source = new LoadSource(UUID.randomUUID().toString(), "", verdict, 0, 0, 0, 0, 0);
        return new LoadRun(title, List.of(source), new LoadTimeline(), List.of());
    }

    /**
     * Adds up runs of several processes against one cluster. The load of a server and an event count once.
     *
     * @throws io.muster.node.error.CodedException REPORTS_UNRELATED.
     */
    public static LoadRun sum(final List<LoadRun> runs)
    {
        final List<LoadSource> sources = runs.stream().flatMap((run) -> run.sources.stream()).toList();
        if (sources.stream().map(LoadSource::id).distinct().count() < sources.size())
        {
            throw ErrorCode.REPORTS_UNRELATED.exception("two reports contain the same run");
        }
        final LoadTimeline timeline = new LoadTimeline();
        final List<RunMark> marks = new ArrayList<>();
        for (final LoadRun run : runs.stream().sorted(Comparator.comparingLong((it) -> it.timeline.fromS())).toList())
        {
            if (timeline.seconds() > 0 && run.timeline.fromS() > timeline.fromS() + timeline.seconds())
            {
                throw ErrorCode.REPORTS_UNRELATED.exception("the runs do not overlap in time");
            }
            timeline.add(run.timeline);
            marks.addAll(run.marks.stream().filter((mark) -> marks.stream().noneMatch((known) ->
                known.text().equals(mark.text()) && Math.abs(known.epochMs() - mark.epochMs()) <= SAME_EVENT_MS))
                .toList());
        }
        marks.sort(Comparator.comparingLong(RunMark::epochMs));
        return new LoadRun(runs.get(0).title, sources, timeline, marks);
    }

    /** Returns the sum of a number over all processes. */
    public long total(final ToLongFunction<LoadSource> number)
    {
        return sources.stream().mapToLong(number).sum();
    }

    /** Returns the verdicts that are not ok; empty if all are. */
    public String failures()
    {
        return sources.stream().map(LoadSource::verdict).filter((it) -> !PlayerSimulationResult.OK.equals(it))
            .collect(Collectors.joining("; "));
    }
}
