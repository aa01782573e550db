package io.muster.console.record;

import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs another command of {@code ./muster}, and records its output as an animated SVG. */
@Command(
    name = "record",
    header = "Record the output of a command as an animated SVG.",
    description = "The command runs as usual, and its exit status is returned.",
    footer = "  ./muster record docs/img/demo.svg demo --seconds 20")
public final class RecordCommand implements MusterCommand
{
    /** Makes the launch script print progress as on a terminal. */
    private static final String TERMINAL = "MUSTER_TERMINAL";

    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "FILE", description = "the SVG file")
    private Path file;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND", description = "the command and its options")
    private List<String> command;

    /** Options after the first parameter belong to the recorded command. */
    @Spec
    private void spec(final CommandSpec commandSpec)
    {
        spec = commandSpec;
        spec.parser().stopAtPositional(true);
    }

    @Override
    public Integer call()
    {
        JsonFileOption.requireWritable(file);
        final TerminalRecording recording = new TerminalRecording();
        recording.print("$ ./muster " + String.join(" ", command) + "\n", 0);
        final List<String> line = new ArrayList<>(command);
        line.add(0, Path.of(System.getProperty("muster.root"), "muster").toString());
        try
        {
            final int status = record(line, recording);
            DurableFiles.write(file, recording.svg());
            return status;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            return ErrorCode.NODE_FAILED.exitStatus();
        }
    }

    private int record(final List<String> line, final TerminalRecording recording)
        throws IOException, InterruptedException
    {
        final ProcessBuilder builder = new ProcessBuilder(line).redirectErrorStream(true);
        builder.environment().put(TERMINAL, "true");
        final long startNs = System.nanoTime();
        final Process process = builder.start();
        final PrintWriter out = spec.commandLine().getOut();
        try (Reader output = new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))
        {
            final char[] buffer = new char[4_096];
            int length = output.read(buffer);
            while (length >= 0)
            {
                final String text = new String(buffer, 0, length);
                recording.print(text, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
                out.print(text);
                out.flush();
                length = output.read(buffer);
            }
        }
        return process.waitFor();
    }
}
