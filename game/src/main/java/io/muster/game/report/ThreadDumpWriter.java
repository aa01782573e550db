package io.muster.game.report;

import io.muster.node.disk.DurableFiles;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes files with the stack traces of all threads of this process. */
final class ThreadDumpWriter
{
    /** Maximum number of files of a node, over all its restarts. Beyond it the oldest ones are deleted. */
    static final int KEPT_MAX = 100;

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
            final Map<String, String> stacks = new TreeMap<>();
            Thread.getAllStackTraces().forEach((thread, stack) -> stacks.put(
                (thread.getName().equals(firstThread) ? "0 " : "1 ") + thread.getName() + " " + thread.threadId(),
                textOf(thread, stack)));
            DurableFiles.createDirectories(file.getParent());
            DurableFiles.writeSecret(file, String.join("\n", stacks.values()));
            deleteOldest(file.getParent().toFile());
            return file.toString();
        }
        catch (final IOException ex)
        {
            return "none, cannot write " + ex.getMessage();
        }
    }

    /** A file that cannot be deleted belongs to another user of a shared directory, and stays. */
    private void deleteOldest(final File parent)
    {
        final File[] dumps =
            parent.listFiles((dump) -> dump.getName().matches(Pattern.quote(node) + "-\\d+-threads-\\d+\\.txt"));
        Stream.ofNullable(dumps).flatMap(Arrays::stream).sorted(Comparator.comparingLong(File::lastModified).reversed())
            .skip(KEPT_MAX).forEach(File::delete);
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
