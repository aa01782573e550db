package io.muster.codecs.generator;

import java.util.function.Consumer;

/** Writes indented lines of Java. */
final class SourceWriter
{
    private static final String INDENT = "    ";

    private final StringBuilder text = new StringBuilder();
    private int depth;

    /** Appends a line; an empty line has no indentation. */
    SourceWriter line(final String format, final Object... values)
    {
        text.append(format.isEmpty() ? "" : INDENT.repeat(depth)).append(String.format(format, values)).append('\n');
        return this;
    }

    /** Appends a head, followed by a block in braces with the lines of the body. */
    SourceWriter braces(final String head, final Consumer<SourceWriter> body)
    {
        return enclose(head, body, "}");
    }

    /** Appends a switch expression. */
    SourceWriter choice(final String head, final Consumer<SourceWriter> body)
    {
        return enclose(head, body, "};");
    }

    private SourceWriter enclose(final String head, final Consumer<SourceWriter> body, final String end)
    {
        line("%s", head).line("{");
        depth++;
        body.accept(this);
        depth--;
        return line(end);
    }

    @Override
    public String toString()
    {
        return text.toString();
    }
}
