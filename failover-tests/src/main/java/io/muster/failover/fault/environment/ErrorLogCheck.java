package io.muster.failover.fault.environment;

import io.muster.operations.local.LocalNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds lines in the logs of the nodes that the injected fault does not explain. Each fault declares the lines that it
 * causes; those about the loss of a leader are expected in every run.
 */
public final class ErrorLogCheck
{
    private static final int EXAMPLES_MAX = 2;
    private static final int SHOWN_MAX = 240;
    private static final List<String> ALWAYS_EXPECTED = List.of(
        "ready .*",
        "muster: (games saved for the next start|saved games that have resumed): .*",
        "muster: instances from before the restart that were not saved: .*",
        // Belongs to the line with an error code before it, which is checked.
        "hint: .*",
        "WARNING: existing errors saved to: .*",
        ".*io.netty.util.internal.MacAddressUtil .*",
        "WARNING: Failed to find a usable hardware address .*",
        // The machine has a low limit of open files, which the few players of a drill do not reach.
        "muster: M0870 .*",
        // The fault or other work on the machine has taken the processors from a lone server.
        "muster: the server (did not run for \\d+ s|gets too little processor time); .*",
        // A replica repairs this by itself after any crash.
        "muster: M0144 .*",
        // An election interrupted a replica that was copying the log from this one.
        "muster: (survived|\\d+ x) io\\.aeron\\.archive\\.client\\.ArchiveException: ERROR - " +
            "no connection established for replayChannel=.*",
        "muster: (survived|\\d+ x) io\\.aeron\\.archive\\.client\\.ArchiveEvent: ERROR - " +
            "response publication is closed: .*",
        // The driver keeps the session id of a closed stream for a while. A catch-up or a snapshot then tries again.
        "muster: (survived|\\d+ x) io\\.aeron\\..* existing publication has clashing sessionId=.*",
        // The scheduled backup of a server, unless it fails with a code.
        "backup: (?!.*\\bM\\d{4}\\b).*",
        // Aeron recovers from these by itself: elections, and operations that an election interrupts.
        "muster: (survived|\\d+ x) io\\.aeron\\.\\S+: WARN - .*");

    private final Map<Path, Integer> begins = new LinkedHashMap<>();
    private final List<Pattern> expected = new ArrayList<>();

    private ErrorLogCheck(final List<String> patterns)
    {
        ALWAYS_EXPECTED.forEach((pattern) -> expected.add(Pattern.compile(pattern)));
        patterns.forEach((pattern) -> expected.add(Pattern.compile(pattern)));
    }

    /**
     * @param nodes    of a cluster that has just started. Processes that have ended before are not checked.
     * @param patterns of whole lines that the fault is expected to cause.
     */
    static ErrorLogCheck of(final List<LocalNode> nodes, final List<String> patterns)
    {
        final ErrorLogCheck check = new ErrorLogCheck(patterns);
        nodes.forEach((node) -> check.begins.put(node.spec().log(), (int)node.logBegin()));
        return check;
    }

    /** Returns the check of the logs of servers. */
    static ErrorLogCheck ofServers(final List<Path> logs, final List<String> patterns)
    {
        final ErrorLogCheck check = new ErrorLogCheck(patterns);
        logs.forEach((log) -> check.begins.put(log, 0));
        return check;
    }

    /** Returns the unexpected lines in the logs of the nodes, or empty. */
    public Optional<String> violation()
    {
        final List<String> unexpected = new ArrayList<>();
        begins.forEach((log, begin) -> read(log, begin).lines().filter(this::isUnexpected)
            .map((line) -> log.getFileName().toString().replace(".log", "") + " logged: " + line)
            .forEach(unexpected::add));
        return unexpected.isEmpty() ? Optional.empty() : Optional.of(unexpected.size() + " unexpected log lines: " +
            String.join("; ", unexpected.stream().limit(EXAMPLES_MAX).map(ErrorLogCheck::shorten).toList()));
    }

    private boolean isUnexpected(final String line)
    {
        return !line.isBlank() && expected.stream().noneMatch((pattern) -> pattern.matcher(line).matches());
    }

    private static String shorten(final String line)
    {
        return line.length() > SHOWN_MAX ? line.substring(0, SHOWN_MAX) + " ..." : line;
    }

    /** Returns what the processes of a node have logged, from an offset in bytes on. */
    static String read(final Path log, final int begin)
    {
        try
        {
            final byte[] bytes = Files.readAllBytes(log);
            return new String(bytes, begin, bytes.length - begin, StandardCharsets.UTF_8);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
