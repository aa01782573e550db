package io.muster.failover.simulation.event;

import java.util.Arrays;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** The template id of an event and its fields as numbers, for comparisons. */
public final class EventFields
{
    private final int template;
    private final long[] fields;

    private EventFields(final int template, final long[] fields)
    {
        this.template = template;
        this.fields = fields;
    }

    /** Returns an event. @param fields numbers that identify it. */
    public static EventFields of(final int template, final long... fields)
    {
        return new EventFields(template, fields);
    }

    /** Template id of the message. */
    public int template()
    {
        return template;
    }

    /** Returns a field, from 0 on. */
    public long field(final int index)
    {
        return fields[index];
    }

    @Override
    public boolean equals(final Object other)
    {
        return other instanceof final EventFields event && template == event.template && Arrays.equals(fields,
            event.fields);
    }

    @Override
    public int hashCode()
    {
        return 31 * template + Arrays.hashCode(fields);
    }

    @Override
    public String toString()
    {
        return FRAMES.nameOf(template) + Arrays.toString(fields);
    }
}
