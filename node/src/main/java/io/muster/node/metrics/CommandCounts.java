package io.muster.node.metrics;

import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.MusterFrames;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Counts the commands of a node by their message. Any thread may count; that allocates nothing. */
public final class CommandCounts
{
    /** Higher than all ids of the schema. */
    private static final int TEMPLATE_IDS = 1_024;
    private static final Flow COMMANDS = Flow.of("node>master");

    private final AtomicLong[] byTemplateId = new AtomicLong[TEMPLATE_IDS];

    /** @param sampleOf creates the sample for the name of a message. */
    public CommandCounts(final Function<String, AtomicLong> sampleOf)
    {
        for (int id = 0; id < TEMPLATE_IDS; id++)
        {
            final Flow flow = MusterFrames.FRAMES.flowOf(id);
            if (flow != null && COMMANDS.admits(flow))
            {
                byTemplateId[id] = sampleOf.apply(MusterFrames.FRAMES.nameOf(id));
            }
        }
    }

    /** Counts a command, and ignores any other message. */
    public void count(final int templateId)
    {
        if (templateId < TEMPLATE_IDS && byTemplateId[templateId] != null)
        {
            byTemplateId[templateId].incrementAndGet();
        }
    }
}
