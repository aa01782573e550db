package io.muster.replay.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.replay.text.ValueText;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Replays the newest captured instances with a new version, and reports those that now throw or differ. The games run
 * in a child process, which is replaced after a game has hung, exited or filled the heap. The report is
 * <pre>
 *   checked, same: numbers of instances; checked is same plus the findings
 *   findings: [{instance, game, version, kind, tick, call, text, field, was, now, exception, stackTrace}]
 *   skipped:  [{instance, reason}]   instances that could not be compared
 *   notes:    [{instance, note}]     about instances that count as same, such as a crash that is gone
 *   leftOut:  [{count, reason}]      instances that were not tried
 *   calls, documents: the reports of a {@link ServiceCheck}
 * </pre>
 * A finding of the kind {@code differs} has field, was and now, and one of the kind {@code throws} an exception.
 */
public final class VersionCheck
{
    /** The default number of instances, and its limit. */
    public static final int INSTANCES = 100;
    public static final int INSTANCES_MAX = 1_000;

    /** The default time after which no further instance is begun. */
    public static final Duration TIME = Duration.ofMinutes(2);

    /** Of a longer instance only the beginning is checked. */
    private static final long INSTANCE_MS_MAX = 10_000;
    /** The time that the child has beyond that. It finds a call that is stuck much sooner. */
    private static final long REPLY_S_MAX = 40;

    private final ObjectNode report = ChildProcess.JSON.createObjectNode().put("checked", 0).put("same", 0);
    private final List<Path> captures;
    private final Path bundle;
    private ChildProcess child;

    private VersionCheck(final List<Path> captures, final Path bundle)
    {
        this.captures = captures;
        this.bundle = bundle;
        Stream.of("skipped", "findings", "notes", "leftOut").forEach(report::putArray);
    }

    /**
     * Runs a check in the calling thread, and returns its report. An interrupt ends it after the present instance.
     *
     * @param captures     directories of game nodes, which may still be written to.
     * @param current      the name of the version that the bundle would replace, or an empty text.
     * @param instancesMax is lowered to {@link #INSTANCES_MAX}.
     * @param sample       stored documents as {@code items}, or the {@code reason} for which there are none.
     * @param progress     receives a line before each stage and each instance.
     * @throws CodedException GAME_JAR_UNUSABLE, FILE_UNWRITABLE, NOT_UP.
     */
    public static ObjectNode run(
        final List<Path> captures,
        final Path bundle,
        final String current,
        final int instancesMax,
        final JsonNode sample,
        final Duration time,
        final Consumer<String> progress)
    {
        final long startNs = System.nanoTime();
        final VersionCheck check = new VersionCheck(captures, bundle);
        try (JournalCopies journals = new JournalCopies())
        {
            progress.accept("reading the captured games");
            journals.choose(
                captures, check.startChild(), Math.min(instancesMax, INSTANCES_MAX), startNs + time.toNanos() / 10);
            journals.copy();
            check.checkAll(journals, startNs + time.toNanos(), progress);
            journals.leftOut.forEach((reason, count) ->
                check.report.withArray("leftOut").addObject().put("count", count).put("reason", reason));
            progress.accept("reading stored documents");
            check.report.set(
                "documents", sample.has("items") ? check.checkServices(sample.get("items"), null, time) : sample);
            progress.accept("replaying the captured calls");
            return check.report.set("calls", check.checkServices(null, current, time));
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot copy the journals into temporary files: " + ex, ex);
        }
        finally
        {
            Optional.ofNullable(check.child).ifPresent(ChildProcess::kill);
        }
    }

    /** Returns the names of the games in the bundle. */
    private Set<String> startChild()
    {
        child = new ChildProcess(CheckProcess.class);
        final ObjectNode loaded = ask(new CheckProcess.CheckQuery(bundle.toString(), null, null, null, null, null, 0));
        if (loaded == null)
        {
            throw ErrorCode.GAME_JAR_UNUSABLE.exception(bundle + " hangs or ends the process while it is loaded");
        }
        final Set<String> games = new HashSet<>();
        ChildProcess.orThrow(loaded).get("games").forEach((it) -> games.add(it.asText()));
        return games;
    }

    private ObjectNode ask(final CheckProcess.CheckQuery query)
    {
        final CompletableFuture<Void> timer = child.killAfter(REPLY_S_MAX + query.timeMs() / 1000);
        final ObjectNode reply = child.exchange(query);
        timer.complete(null);
        return reply;
    }

    private void checkAll(final JournalCopies journals, final long endNs, final Consumer<String> progress)
    {
        int number = 0;
        for (final long id : journals.instances.keySet())
        {
            if (System.nanoTime() - endNs >= 0 || Thread.currentThread().isInterrupted())
            {
                journals.leftOut.put("the time of the check has ended", journals.instances.size() - number);
                return;
            }
            progress.accept("replaying instance " + id + ", " + ++number + " of " + journals.instances.size());
            final List<JournalCopies.CopiedPart> parts = journals.instances.get(id);
            final RecordedGame game = JournalCopies.gameOf(parts);
            add(id, game, check(game, parts));
        }
    }

    private ObjectNode check(final RecordedGame game, final List<JournalCopies.CopiedPart> parts)
    {
        if (child == null)
        {
            startChild();
        }
        final ObjectNode outcome = ask(new CheckProcess.CheckQuery(null, game,
            captures.stream().map(Path::toString).toList(), parts.stream().map((it) -> it.file().toString()).toList(),
            null, null, INSTANCE_MS_MAX));
        if (outcome == null || outcome.path("restart").asBoolean())
        {
            child.kill();
            child = null;
        }
        if (outcome != null)
        {
            return outcome;
        }

        final ObjectNode ended = ChildProcess.JSON.createObjectNode();
        final String fault = "the game has ended or blocked the process of the replay";
        ended.putObject("finding").put("kind", "throws").put("text", fault).put("exception", fault);
        return ended;
    }

    /** Documents and calls each have half as much time as the games. @param documents null for the calls. */
    private ObjectNode checkServices(final JsonNode documents, final String current, final Duration time)
    {
        if (child == null || !child.isAlive())
        {
            startChild();
        }
        final ObjectNode outcome = ask(new CheckProcess.CheckQuery(
            null, null, captures.stream().map(Path::toString).toList(), null, documents, current, time.toMillis() / 2));
        if (outcome != null)
        {
            return ChildProcess.orThrow(outcome);
        }
        final ObjectNode ended = ChildProcess.JSON.createObjectNode();
        ended.putArray("findings").addObject().put("kind", "throws")
            .put("text", "the new version has ended or blocked the process of the check");
        return ended;
    }

    private void add(final long id, final RecordedGame game, final ObjectNode outcome)
    {
        if (outcome.has("skipped"))
        {
            entry("skipped", id).put("reason", ValueText.escaped(outcome.get("skipped").asText()));
            return;
        }
        report.put("checked", report.get("checked").asInt() + 1);
        if (outcome.get("finding") instanceof ObjectNode finding)
        {
            entry("findings", id).put("game", game.name()).put("version", game.versionName()).setAll(finding);
            return;
        }
        report.put("same", report.get("same").asInt() + 1);
        if (outcome.has("note"))
        {
            entry("notes", id).put("note", ValueText.escaped(outcome.get("note").asText()));
        }
    }

    private ObjectNode entry(final String list, final long id)
    {
        return report.withArray(list).addObject().put("instance", id);
    }
}
