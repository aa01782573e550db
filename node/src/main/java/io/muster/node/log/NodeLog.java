package io.muster.node.log;

import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.apache.logging.log4j.ThreadContext;

import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sends the standard output and standard error of a node through an asynchronous logger of Log4j. So the lines of games
 * and libraries have the chosen format too. While the queue is full, events are dropped and no thread waits.
 */
public final class NodeLog
{
    /** The flag by which {@code up} lets a JVM put the time before each line of the plain format. */
    public static final String TIMES_FLAG = "-D" + NodeLog.TIMES + "=true";

    static final String PREFIX = "muster: ";

    private static final String TIMES = "muster.log.times";
    private static final Pattern CODE = Pattern.compile("M\\d{4}\\b");
    private static final long FLUSH_MS_MAX = 2_000;

    private volatile Logger logger;
    /** The standard error of a plain log in the journal, before its lines get a priority; otherwise null. */
    private volatile PrintStream journal;

    /** Replaces the streams of this process, if the format needs that. Call this before any library logs. */
    public void start(final LogFormat format)
    {
        if (format != LogFormat.PLAIN)
        {
            System.setProperty("muster.log.priority", isJournal() ? "%p{ERROR=<3>,WARN=<4>,INFO=<6>}" : "");
            System.setProperty("log4j.provider", "org.apache.logging.log4j.core.impl.Log4jProvider");
            System.getProperties().putIfAbsent("log4j2.configurationFile",
                "classpath:io/muster/node/log/" + format.name().toLowerCase(Locale.ROOT) + ".properties");
            logger = LogManager.getLogger("muster");
            System.setOut(new EventStream((text) -> log(logger::info, text)));
            System.setErr(new EventStream((text) -> log(logger::warn, text)));
        }
        else if (Boolean.getBoolean(TIMES))
        {
            System.setOut(withTimes(System.out));
            System.setErr(withTimes(System.err));
        }
        else if (isJournal())
        {
            journal = System.err;
            System.setErr(new EventStream((text) -> journal.println(text.replaceAll("(?m)^", "<4>"))));
        }
    }

    /** True if systemd reads the standard error, and so takes the priority of a line from its start. */
    private static boolean isJournal()
    {
        try
        {
            // A child of a unit inherits the variable, also if its output goes elsewhere.
            final String stream = System.getenv("JOURNAL_STREAM");
            return stream != null && stream.endsWith(":" + Files.getAttribute(Path.of("/proc/self/fd/2"), "unix:ino"));
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    private static PrintStream withTimes(final PrintStream out)
    {
        return new EventStream((text) -> out.println(withTime(text)));
    }

    /** Returns a text with the present time before each of its lines. */
    public static String withTime(final String text)
    {
        final String time = TimeFormat.UTC_MS.format(Instant.now());
        return time + String.join(System.lineSeparator() + time, text.split("\\R"));
    }

    /** Prints the reason why the process ends. */
    public void error(final String text)
    {
        if (journal != null)
        {
            journal.println(text.replaceAll("(?m)^", "<3>"));
        }
        else if (logger == null)
        {
            System.err.println(text);
        }
        else
        {
            log(logger::error, text);
        }
    }

    private static void log(final Consumer<String> level, final String text)
    {
        final String message = text.startsWith(PREFIX) ? text.substring(PREFIX.length()) : text;
        final Matcher code = CODE.matcher(message);
        if (code.lookingAt())
        {
            ThreadContext.put("code", code.group());
        }
        level.accept(message);
        ThreadContext.remove("code");
    }

    /**
     * Returns a message with a stack trace below it, so that both are one event. An exception may quote a player, so
     * each exception of the trace is one {@linkplain LogText#lineOf line}.
     */
    public static String withTrace(final String message, final Throwable thrown)
    {
        final StringWriter trace = new StringWriter();
        try
        {
            thrown.printStackTrace(new PrintWriter(trace)
            {
                @Override
                public void println(final Object line)
                {
                    final String text = line instanceof String words ? words : LogText.lineOf(line);
                    final int tabs = (int)text.chars().takeWhile((it) -> it == '\t').count();
                    println(text.substring(0, tabs) + LogText.lineOf(text.substring(tabs)));
                }
            });
        }
        catch (final RuntimeException | StackOverflowError ex)
        {
            trace.write("\t... the message of a cause has thrown " + ex.getClass().getName());
        }
        return message + System.lineSeparator() + trace.toString().stripTrailing();
    }

    /** Writes the queued events before the process ends. A blocked reader delays that by two seconds at most. */
    public synchronized void stop()
    {
        System.out.flush();
        if (logger != null)
        {
            CompletableFuture.runAsync(LogManager::shutdown).exceptionally((ignored) -> null)
                .completeOnTimeout(null, FLUSH_MS_MAX, TimeUnit.MILLISECONDS).join();
        }
    }

    /** A class of its own, so that a node without times does not load the formatter. */
    private static final class TimeFormat
    {
        static final DateTimeFormatter UTC_MS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z '", Locale.ROOT).withZone(ZoneOffset.UTC);
    }
}
