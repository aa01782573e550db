package io.muster.node.settings;

/**
 * A name and its value in a settings file, as they are written.
 *
 * @param value a text; in JSON also a list of texts, or {@code null}.
 */
record Assignment(String name, Object value, int line)
{
    /** {@link java.util.Properties} reports no lines. */
    static final int NO_LINE = -1;
}
