package io.muster.console.operate;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts the name of an operation, such as {@code op-12}, or its number to its id. */
public final class OperationIdConverter implements ITypeConverter<Long>
{
    @Override
    public Long convert(final String text)
    {
        if (!text.matches("(op-)?[0-9]{1,18}"))
        {
            throw new TypeConversionException("'" + text + "' is not an operation, such as op-12");
        }
        return Long.parseLong(text.replace("op-", ""));
    }
}
