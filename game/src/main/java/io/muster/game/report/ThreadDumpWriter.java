package io.muster.game.report;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Writes files with the stack traces of all threads of this process. */
final class ThreadDumpWriter
{
    /** Maximum number of files per process. */
    private static final int FILES_MAX = 20;

    private final Path directory;
    private final String node;
    private int files;

    /** @param node prefix of the file names. */
    ThreadDumpWriter(final Path directory, final String node)
    {
        this.directory = directory;
        this.node = node;
    }

    /**
     * Writes a file that begins with the named thread. Returns its path, or the reason why there is none.
     */
    synchronized String write(final String firstThread)
    {
        if (files == FILES_MAX)
        {
            return "none, this process has already written " + FILES_MAX;
        }
        final Path file = directory.resolve(
            node + "-" + ProcessHandle.current().pid() + "-threads-" + ++files + ".txt").toAbsolutePath();
        try
        {
            Files.createDirectories(file.getParent());
            try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(file)))
            {
                final Map<String, String> stacks = new TreeMap<>();
                Thread.getAllStackTraces().forEach((thread, stack) -> stacks.put(
                    (thread.getName().equals(firstThread) ? "0 " : "1 ") + thread.getName() + " " + thread.getId(),
                    textOf(thread, stack)));
                stacks.values().forEach(out::println);
            }
            return file.toString();
        }
        catch (final IOException ex)
        {
            return "none, cannot write " + ex.getMessage();
        }
    }

    private static String textOf(final Thread thread, final StackTraceElement[] stack)
    {
        final StringBuilder text = new StringBuilder()
            .append('"').append(thread.getName()).append("\" ").append(thread.getState()).append('\n');
        for (final StackTraceElement frame : stack)
        {
            text.append("    at ").append(frame).append('\n');
        }
        return text.toString();
    }
}
