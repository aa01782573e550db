package io.muster.console.command;

import io.muster.node.text.UnitParser;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts a duration with its unit to nanoseconds, as in a settings file: {@code 500ms}, {@code 10s}, {@code 1h}. */
public final class DurationConverter implements ITypeConverter<Long>
{
    @Override
    public Long convert(final String text)
    {
        try
        {
            return UnitParser.durationNs(text);
        }
        catch (final IllegalArgumentException ex)
        {
            throw new TypeConversionException("'" + text + "' " + ex.getMessage());
        }
    }
}
