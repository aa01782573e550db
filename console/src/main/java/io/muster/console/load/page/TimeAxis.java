package io.muster.console.load.page;

import io.muster.console.load.run.LoadRun;
import io.muster.console.load.run.LoadTimeline;
import io.muster.console.load.run.RunMark;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** The time axis that all charts of a run share, with its marks. Positions are percent of the width. */
final class TimeAxis
{
    private static final int LABELS_MAX = 7;
    private static final double MS_PER_SECOND = 1_000;
    /** Events that are closer share one numbered mark, since their numbers would overlap. */
    private static final double MARK_DISTANCE = 4.5;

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

    /** Returns the labels and marks of one chart. */
    String html()
    {
        final long everyS = LongStream.of(1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 1_800, 3_600, 7_200, 21_600)
            .filter((it) -> timeline.seconds() <= it * LABELS_MAX).findFirst().orElse(timeline.seconds() / 2);
        final StringBuilder html = new StringBuilder();
        for (long atS = 0; atS < timeline.seconds(); atS += everyS)
        {
            html.append(Html.of("<span class='x' style='left:%.2f%%'>%s</span>", position(atS), Html.clock(atS)));
        }
        for (int i = 0; i < groups.size(); i++)
        {
            html.append(Html.of("<span class='mark' style='left:%.2f%%'><b>%d</b></span>", groupPosition(i), i + 1));
        }
        return html.toString();
    }

    /** Returns the list that explains the marks. */
    String events()
    {
        final StringBuilder items = new StringBuilder();
        for (int i = 0; i < groups.size(); i++)
        {
            items.append(Html.of("<li><b>%d</b><div>%s</div></li>", i + 1, Html.each(groups.get(i), (mark) ->
                Html.of("<p><span>%s</span> %s</p>", Html.clock((long)offsetS(mark)), Html.escape(mark.text())))));
        }
        return groups.isEmpty() ? "" : "<ol class='panel events' aria-label='Events' tabindex='0'>" + items + "</ol>";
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
