package io.muster.console.load.page;

import io.muster.console.load.run.LoadRun;
import io.muster.console.load.run.LoadTimeline;
import io.muster.console.load.run.RunMark;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The time axis that all charts of a run share, with its marks. Positions are percent of the width. */
final class TimeAxis
{
    private static final int LABELS_MAX = 7;
    private static final double MS_PER_SECOND = 1_000;
    private static final int MINUTE_S = 60;
    private static final int HOUR_S = 3_600;
    /** Events that are closer share one numbered mark, since their numbers would overlap. */
    private static final double MARK_DISTANCE = 4.5;

    /** A label of either axis of a chart. */
    record AxisLabel(String percent, String text)
    {
    }

    record MarkedEvent(String time, String text)
    {
    }

    record NumberedMark(String percent, List<MarkedEvent> events)
    {
    }

    final List<LoadTimeline.TimelineStep> steps;
    private final LoadTimeline timeline;
    private final List<List<RunMark>> groups = new ArrayList<>();

    TimeAxis(final LoadRun run)
    {
        timeline = run.timeline();
        steps = timeline.steps();
        for (final RunMark mark : run.marks())
        {
            if (groups.isEmpty() || position(offsetS(mark)) - groupPosition(groups.size() - 1) >= MARK_DISTANCE)
            {
                groups.add(new ArrayList<>());
            }
            groups.get(groups.size() - 1).add(mark);
        }
    }

    /** Returns the position of the middle of a step. */
    double position(final LoadTimeline.TimelineStep step)
    {
        return position(step.offsetS() + step.seconds() / 2.0);
    }

    List<AxisLabel> labels()
    {
        final long everyS = LongStream.of(1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 1_800, 3_600, 7_200, 21_600)
            .filter((it) -> timeline.seconds() <= it * LABELS_MAX).findFirst().orElse(timeline.seconds() / 2);
        return LongStream.iterate(0, (atS) -> atS < timeline.seconds(), (atS) -> atS + everyS)
            .mapToObj((atS) -> new AxisLabel(percent(position(atS)), clock(atS))).toList();
    }

    boolean hasMarks()
    {
        return !groups.isEmpty();
    }

    List<NumberedMark> marks()
    {
        return IntStream.range(0, groups.size()).mapToObj((i) -> new NumberedMark(percent(groupPosition(i)),
            groups.get(i).stream().map((mark) -> new MarkedEvent(clock((long)offsetS(mark)), mark.text())).toList()))
            .toList();
    }

    /** Returns a position as the page has it. */
    static String percent(final double position)
    {
        return String.format(Locale.ROOT, "%.1f", position);
    }

    /** Returns a time since the start of a run, such as {@code 1:05}. */
    static String clock(final long seconds)
    {
        return seconds < HOUR_S ? String.format(Locale.ROOT, "%d:%02d", seconds / MINUTE_S, seconds % MINUTE_S) :
            String.format(
                Locale.ROOT, "%d:%02d:%02d", seconds / HOUR_S, seconds % HOUR_S / MINUTE_S, seconds % MINUTE_S);
    }

    private double groupPosition(final int index)
    {
        return position(offsetS(groups.get(index).get(0)));
    }

    private double offsetS(final RunMark mark)
    {
        return Math.max(0, mark.epochMs() / MS_PER_SECOND - timeline.fromS());
    }

    private double position(final double offsetS)
    {
        return Math.min(1, offsetS / timeline.seconds()) * 100;
    }
}
