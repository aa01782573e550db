package io.muster.console.command;

import com.fasterxml.jackson.core.JsonGenerator;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

import static io.muster.node.text.PlainJson.JSON;

/** The option {@code --json FILE}. The file is checked before the command runs, and written at its end. */
public final class JsonFileOption
{
    @Option(names = "--json", paramLabel = "FILE", description = "also write the result to this file, as JSON")
    private Path file;

    /** Returns the file, or null if the option is not given. */
    public Path file()
    {
        return file;
    }

    /**
     * Checks that the file can be written, if the option is given.
     *
     * @throws CodedException FILE_UNWRITABLE.
     */
    public void check()
    {
        requireWritable(file);
    }

    /**
     * Checks write access by opening the file, since no other check is reliable. Does not change or create it. Accepts
     * null.
     *
     * @throws CodedException FILE_UNWRITABLE.
     */
    public static void requireWritable(final Path fileOrNull)
    {
        if (fileOrNull == null)
        {
            return;
        }
        try
        {
            final boolean isNew = !Files.exists(fileOrNull);
            Files.newByteChannel(fileOrNull, StandardOpenOption.CREATE, StandardOpenOption.WRITE).close();
            if (isNew)
            {
                Files.delete(fileOrNull);
            }
        }
        catch (final IOException ex)
        {
            throw unwritable(fileOrNull, ex);
        }
    }

    /** Writes the result, if the option is given. It may consist of JSON nodes, maps, lists and records. */
    public void write(final Object result)
    {
        if (file != null)
        {
            write(file, result);
        }
    }

    /** Writes a result to a file, without a copy in memory. */
    public static void write(final Path file, final Object result)
    {
        try
        {
            DurableFiles.write(file, (out) ->
            {
                final Writer text = new OutputStreamWriter(out, StandardCharsets.UTF_8);
                JSON.writerWithDefaultPrettyPrinter().without(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
                    .writeValue(text, result);
                text.append('\n').flush();
            });
        }
        catch (final IOException ex)
        {
            throw unwritable(file, ex);
        }
    }

    private static CodedException unwritable(final Path file, final IOException ex)
    {
        return ErrorCode.FILE_UNWRITABLE.exception("cannot write " + file + " (" + ex.getClass().getSimpleName() + ")");
    }
}
