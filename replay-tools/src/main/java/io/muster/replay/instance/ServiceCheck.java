package io.muster.replay.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.Keyword;
import io.muster.game.Document;
import io.muster.game.Saved;
import io.muster.game.call.ServiceTools;
import io.muster.game.jar.GameJar;
import io.muster.game.jar.JarVersion;
import io.muster.game.runner.CallEffect;
import io.muster.game.runner.CallInput;
import io.muster.game.runner.CallResult;
import io.muster.game.runner.SavedDocuments;
import io.muster.game.runner.ServiceSet;
import io.muster.node.version.VersionFile;
import io.muster.operations.release.VersionShapes;
import io.muster.replay.call.CallReplay;
import io.muster.replay.text.ValueText;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static io.muster.replay.instance.CallDifference.shortened;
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
    private static final Pattern FAULTS =
        Pattern.compile("CALL_FAILED|DOCUMENT_UNREADABLE|WRITE_MALFORMED|PAYLOAD_TOO_LARGE|DOCUMENT_TOO_LARGE");
    private static final Pattern SAVED_VERSION = Pattern.compile("\"\\$version\":(\\d{1,9})");

    private final ObjectNode report =
        ChildProcess.JSON.createObjectNode().put("checked", 0).put("same", 0).put("skipped", 0);
    private final ArrayNode findings = report.putArray("findings");
    private final Map<String, ObjectNode> byGroup = new HashMap<>();
    /** A method that has hung would use up the time of all others. */
    private final Set<String> stuck = new HashSet<>();
    private final ExecutorService threads = ServiceTools.newThreads();
    private final JarVersion version;
    private final VersionShapes shapes;
    private final long endNs;

    ServiceCheck(final JarVersion version, final long timeMs)
    {
        this.version = version;
        shapes = VersionShapes.of(version.file());
        endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeMs);
    }

    /** @param current the name of the version that the new version would replace, or an empty text. */
    ObjectNode calls(final List<Path> captures, final String current)
    {
        final Optional<ServiceSet> replaced = captures.stream()
            .map((it) -> it.resolve(VersionFile.FOLDER).resolve(current + ".jar")).filter(Files::exists).findFirst()
            .map((jar) -> JarVersion.of(GameJar.load(jar, jar.toString()).get(0)).services());
        for (final CallReplay call : CallReplay.newest(captures, CALLS_MAX, (endNs - System.nanoTime()) / 4))
        {
            check(call, replaced.filter((it) -> !Keyword.text(call.version()).equals(current)));
        }
        return report;
    }

    /** @param replaced the current services if another version has run the call. Their changes are not new. */
    ObjectNode check(final CallReplay call, final Optional<ServiceSet> replaced)
    {
        final CallInput input = call.input();
        final String method =
            input.name().contains(".") ? input.name() : (input.trigger() + " " + input.name()).strip();
        final String subject = "call " + input.id() + " of " + method;
        final CallResult was = replaced.filter((it) -> !hasFailed(call.live()))
            .flatMap((it) -> rerun(call, "current " + method, it)).orElse(call.live());
        if (hasFailed(was))
        {
            count("skipped");
        }
        else
        {
            attempt(method, subject, () -> List.of(upgraded(was), call.run(version.services())))
                .ifPresent((runs) -> compare(method, subject, runs.get(0), runs.get(1)));
        }
        return report;
    }

    private static boolean hasFailed(final CallResult result)
    {
        return FAULTS.matcher(result.code()).matches() || result.code().equals("METHOD_UNKNOWN");
    }

    /** The new version may be the cure of a current version that fails or hangs. Then the recorded run counts. */
    private Optional<CallResult> rerun(final CallReplay call, final String group, final ServiceSet services)
    {
        try
        {
            return isOutOfTime(group) ? Optional.empty() :
                Optional.of(threads.submit(() -> call.run(services)).get(STUCK_S, TimeUnit.SECONDS))
                .filter((it) -> !FAULTS.matcher(it.code()).matches() && !CallReplay.isIncomplete(it));
        }
        catch (final ExecutionException | TimeoutException | InterruptedException ex)
        {
            stuck.add(group);
            return Optional.empty();
        }
    }

    /** Passes the saved documents through the steps of the new version, so that a correct step is no difference. */
    private CallResult upgraded(final CallResult result) throws ClassNotFoundException
    {
        Thread.currentThread().setContextClassLoader(version);
        final List<CallEffect> effects = new ArrayList<>();
        for (final CallEffect effect : result.effects())
        {
            effects.add(effect.kind() == CallEffect.Verb.PUT && shapes.savedRecords().containsKey(effect.collection()) ?
                upgraded(effect) : effect);
        }
        return new CallResult(result.code(), result.text(), effects, null);
    }

    private CallEffect upgraded(final CallEffect put) throws ClassNotFoundException
    {
        for (final String name : shapes.savedRecords().get(put.collection()))
        {
            final Class<?> record = version.loadClass(name);
            final Matcher saved = SAVED_VERSION.matcher(put.text());
            if (saved.find() && Integer.parseInt(saved.group(1)) < record.getAnnotation(Saved.class).version())
            {
                final Document document =
                    new Document(put.collection(), put.name(), 1, new UnsafeBuffer(put.contents()));
                return new CallEffect(
                    put.kind(), put.collection(), put.name(), 0, 0, rewritten(record, document).getBytes(UTF_8));
            }
        }
        return put;
    }

    private static String rewritten(final Class<?> record, final Document document)
    {
        return SavedDocuments.write((Record)SavedDocuments.read(record, document), document);
    }

    private void compare(final String method, final String subject, final CallResult was, final CallResult now)
    {
        if (CallReplay.isIncomplete(now))
        {
            count("skipped");
        }
        else if (now.failure() != null)
        {
            add(method, "throws", subject + ": throws " + shortened(now.failure().toString()));
        }
        else
        {
            CallDifference.between(was, now).ifPresentOrElse(
                (text) -> add(method, "differs", subject + ": " + text), () -> count("checked", "same"));
        }
    }

    /** @param sample objects with {@code account}, {@code owner}, {@code collection}, {@code name}, {@code text}. */
    ObjectNode documents(final JsonNode sample)
    {
        for (final JsonNode it : sample)
        {
            final Document document = new Document(it.path("collection").asText(), it.path("name").asText(), 1,
                new UnsafeBuffer(it.path("text").asText().getBytes(UTF_8)));
            final String subject = it.path("owner").asText("account " + it.path("account")) + ", document " +
                document.collection() + "/" + document.name();
            attempt(document.collection(), subject, () -> read(document)).ifPresent((hidden) ->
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
    private List<String> read(final Document document) throws ClassNotFoundException
    {
        Thread.currentThread().setContextClassLoader(version);
        final List<String> hidden = new ArrayList<>();
        for (final String record : shapes.savedRecords().get(document.collection()))
        {
            hidden.addAll(
                shapes.unknownConstantsIn(document.collection(), rewritten(version.loadClass(record), document)));
        }
        return hidden;
    }

    /** Returns the result of the game's code. Without a result the report has the cause. */
    private <T> Optional<T> attempt(final String group, final String subject, final Callable<T> code)
    {
        if (isOutOfTime(group))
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

    private boolean isOutOfTime(final String group)
    {
        return stuck.contains(group) || System.nanoTime() - endNs >= 0;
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
}
