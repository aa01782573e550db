package io.muster.node.log;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** A stream that passes on events: each string of {@link #println(String)} whole, and other output line by line. */
final class EventStream extends PrintStream
{
    /** A longer line of other output becomes several events. */
    static final int LINE_BYTES_MAX = 16 << 10;

    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final Consumer<String> events;

    EventStream(final Consumer<String> events)
    {
        super(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        this.events = events;
    }

    @Override
    public synchronized void println(final String text)
    {
        final String event = line.toString(StandardCharsets.UTF_8) + text;
        line.reset();
        events.accept(event);
    }

    @Override
    public synchronized void write(final byte[] bytes, final int offset, final int length)
    {
        for (int i = 0; i < length; i++)
        {
            write(bytes[offset + i]);
        }
    }

    @Override
    public synchronized void write(final int value)
    {
        if (value != '\n')
        {
            line.write(value);
        }
        if (value == '\n' || line.size() == LINE_BYTES_MAX)
        {
            println("");
        }
    }
}
