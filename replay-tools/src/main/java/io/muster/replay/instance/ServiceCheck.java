package io.muster.replay.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.release.VersionShapes;
import io.muster.game.Document;
import io.muster.game.call.ServiceTools;
import io.muster.game.jar.JarVersion;
import io.muster.game.runner.CallInput;
import io.muster.game.runner.CallResult;
import io.muster.game.runner.Json;
import io.muster.game.runner.SavedDocuments;
import io.muster.replay.call.CallReplay;
import io.muster.replay.text.ValueText;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Runs recorded calls and reads stored documents with a new version, in the child process of a {@link VersionCheck}.
 * A report is {@code {checked, same, skipped, findings: [{kind, count, text}]}}. A finding stands for all calls of a
 * method, or all documents of a collection, with its kind, and its text describes the first of them.
 */
final class ServiceCheck
{
    /** The newest calls of each method that are replayed. */
    private static final int CALLS_MAX = 100;
    private static final long STUCK_S = 15;
    private static final int SHOWN_CHARS_MAX = 200;

    private final ObjectNode report =
        ChildProcess.JSON.createObjectNode().put("checked", 0).put("same", 0).put("skipped", 0);
    private final ArrayNode findings = report.putArray("findings");
    private final Map<String, ObjectNode> byGroup = new HashMap<>();
    /** A method that has hung would use up the time of all others. */
    private final Set<String> stuck = new HashSet<>();
    private final ExecutorService threads = ServiceTools.newThreads();
    private final JarVersion version;
    private final long endNs;

    ServiceCheck(final JarVersion version, final long timeMs)
    {
        this.version = version;
        endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeMs);
    }

    ObjectNode calls(final List<Path> captures)
    {
        for (final CallReplay call : CallReplay.newest(captures, CALLS_MAX, (endNs - System.nanoTime()) / 4))
        {
            final CallInput input = call.input();
            final String method = input.name().contains(".") ? input.name() :
                (input.trigger() + " " + input.name()).strip();
            final String subject = "call " + input.id() + " of " + method;
            attempt(method, subject, () -> call.run(version.services()))
                .ifPresent((now) -> compare(method, subject, call.live(), now));
        }
        return report;
    }

    private void compare(final String method, final String subject, final CallResult was, final CallResult now)
    {
        if (CallReplay.isIncomplete(now) || was.code().matches("CALL_FAILED|DOCUMENT_UNREADABLE|METHOD_UNKNOWN"))
        {
            count("skipped");
            return;
        }
        if (now.failure() != null)
        {
            add(method, "throws", subject + ": throws " + shortened(now.failure().toString()));
            return;
        }
        final List<String> before = linesOf(was);
        final List<String> after = linesOf(now);
        final List<String> lost = new ArrayList<>();
        for (final String line : before)
        {
            after.stream().filter((it) -> keeps(line, it)).findFirst()
                .ifPresentOrElse(after::remove, () -> lost.add(line));
        }
        if (lost.isEmpty() && after.isEmpty())
        {
            count("checked", "same");
        }
        else
        {
            add(method, "differs", subject + ": was " + shortened(String.join(", ", lost)) + ", now " +
                shortened(String.join(", ", after)));
        }
    }

    /** Returns the effects and the outcome. Other reads, or other words of a refusal by Muster, change nothing. */
    private static List<String> linesOf(final CallResult result)
    {
        return CallReplay.linesOf(result).stream().filter((it) -> !it.startsWith("read "))
            .map((it) -> it.replaceFirst("(?s)^(refused (?!" + CallResult.DECLINED + ")\\w+).*", "$1"))
            .collect(Collectors.toCollection(ArrayList::new));
    }

    /** True if two lines are equal, apart from fields that the new version adds to the JSON at their end. */
    private static boolean keeps(final String was, final String now)
    {
        final int start = was.split("[{\\[]", 2)[0].length();
        try
        {
            return was.equals(now) || now.startsWith(was.substring(0, start)) &&
                keepsTree(Json.parse("", was.substring(start)), Json.parse("", now.substring(start)));
        }
        catch (final IllegalArgumentException noJson)
        {
            return false;
        }
    }

    /** The members with a dollar sign are Muster's marks of a document. */
    private static boolean keepsTree(final Object was, final Object now)
    {
        if (was instanceof Map<?, ?> before && now instanceof Map<?, ?> after)
        {
            return before.keySet().stream()
                .allMatch((name) -> name.toString().startsWith("$") || keepsTree(before.get(name), after.get(name)));
        }
        return was instanceof List<?> before && now instanceof List<?> after ? before.size() == after.size() &&
            IntStream.range(0, before.size()).allMatch((i) -> keepsTree(before.get(i), after.get(i))) :
            Objects.equals(was, now);
    }

    /** @param sample objects with {@code account}, {@code collection}, {@code name} and {@code text}. */
    ObjectNode documents(final JsonNode sample)
    {
        final VersionShapes shapes = VersionShapes.of(version.file());
        for (final JsonNode it : sample)
        {
            final Document document = new Document(it.path("collection").asText(), it.path("name").asText(), 1,
                new UnsafeBuffer(it.path("text").asText().getBytes(UTF_8)));
            final String subject =
                "account " + it.path("account") + ", document " + document.collection() + "/" + document.name();
            attempt(document.collection(), subject, () -> read(document, shapes)).ifPresent((hidden) ->
            {
                if (hidden.isEmpty())
                {
                    count("checked", "same");
                }
                else
                {
                    add(document.collection(), "differs", subject + ": the new version lacks the constants " + hidden);
                }
            });
        }
        return report;
    }

    /** Returns the constants that stay unknown. Limits count only for a save, so the value is also encoded again. */
    private List<String> read(final Document document, final VersionShapes shapes) throws ClassNotFoundException
    {
        Thread.currentThread().setContextClassLoader(version);
        final List<String> hidden = new ArrayList<>();
        for (final String record : shapes.savedRecords().get(document.collection()))
        {
            hidden.addAll(shapes.unknownConstantsIn(document.collection(),
                SavedDocuments.write((Record)SavedDocuments.read(version.loadClass(record), document), document)));
        }
        return hidden;
    }

    /** Returns the result of the game's code. Without a result the report has the cause. */
    private <T> Optional<T> attempt(final String group, final String subject, final Callable<T> code)
    {
        if (stuck.contains(group) || System.nanoTime() - endNs >= 0)
        {
            count("skipped");
            return Optional.empty();
        }
        try
        {
            return Optional.of(threads.submit(code).get(STUCK_S, TimeUnit.SECONDS));
        }
        catch (final ExecutionException ex)
        {
            add(group, "throws", subject + ": " + shortened(ex.getCause() instanceof SavedDocuments.Unreadable ?
                ex.getCause().getMessage() : "throws " + ex.getCause()));
        }
        catch (final TimeoutException | InterruptedException ex)
        {
            stuck.add(group);
            add(group, "throws", subject + ": it has not returned within " + STUCK_S + " s");
        }
        return Optional.empty();
    }

    private void add(final String group, final String kind, final String text)
    {
        final ObjectNode finding = byGroup.computeIfAbsent(group + " " + kind,
            (key) -> findings.addObject().put("kind", kind).put("text", ValueText.escaped(text)));
        finding.put("count", finding.path("count").asInt() + 1);
        count("checked");
    }

    private void count(final String... counters)
    {
        Stream.of(counters).forEach((it) -> report.put(it, report.path(it).asInt() + 1));
    }

    private static String shortened(final String text)
    {
        return text.isEmpty() ? "nothing" :
            text.length() > SHOWN_CHARS_MAX ? text.substring(0, SHOWN_CHARS_MAX) + "..." : text;
    }
}
