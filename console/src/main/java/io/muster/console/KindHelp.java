package io.muster.console;

import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.ProcessKind;

import java.util.List;
import java.util.ListResourceBundle;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The parts of help texts that list the kinds of nodes. A description inserts one with <code>${bundle:KEY}</code>. */
final class KindHelp extends ListResourceBundle
{
    @Override
    protected Object[][] getContents()
    {
        return new Object[][]{
            {"kinds.counts", ClusterPlan.describeAllKinds()},
            {"kinds.registered", join(ProcessKind.registered(), ProcessKind::word, " ")},
            {"kinds.rollOrder", join(ProcessKind.inRollOrder(), ProcessKind::plural, ", ")},
            {"kinds.drains", join(ProcessKind.registered(), (kind) -> kind.drainTexts().help(), " ")}};
    }

    private static String join(
        final List<ProcessKind> kinds, final Function<ProcessKind, String> text, final String separator)
    {
        return kinds.stream().map(text).collect(Collectors.joining(separator));
    }
}
