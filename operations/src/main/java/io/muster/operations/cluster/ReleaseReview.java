package io.muster.operations.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.game.old.JarMark;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.thread.DaemonThreads;
import io.muster.node.time.RunTimeout;
import io.muster.node.version.VersionFile;
import io.muster.operations.cluster.world.WorldCalls;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.release.ReleaseCheck;
import io.muster.operations.release.ReleaseCheck.Transition;
import io.muster.operations.release.ReleaseFinding;
import io.muster.operations.release.ReleaseFinding.Harm;
import io.muster.operations.release.ReplacedValues;
import io.muster.operations.release.ShapeHistory;
import io.muster.operations.release.VersionShapes;

import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@link ReleaseCheck} of one deployment or rollback, with the bundles of the masters and the history of the store.
 * Whatever cannot be read becomes a warning, because a change of the version may be the cure of an outage.
 */
final class ReleaseReview
{
    /** The longest waits for the store. A client of the admin API waits 30 s, and a rollback is urgent. */
    private static final long STORE_S = 15;
    private static final long ROLLBACK_STORE_S = 3;

    /** The next deployment compares with this one. A name stands for the contents, so its description never changes. */
    private static volatile SoftReference<Map.Entry<String, VersionShapes>> lastDeployed = new SoftReference<>(null);

    private final Map<String, VersionShapes> described = new HashMap<>();
    private final List<ReleaseFinding> gaps = new ArrayList<>();
    private final LocalCluster cluster;
    private final WorldCalls world;
    private final List<ObjectNode> versions;
    private ShapeHistory history = new ShapeHistory(List.of());
    private boolean isHistoryRead;
    private ReleaseCheck check;
    private boolean isRefused;

    /** @param versions the rows of the master's table. */
    ReleaseReview(final LocalCluster cluster, final WorldCalls world, final List<ObjectNode> versions)
    {
        this.cluster = cluster;
        this.world = world;
        this.versions = versions;
    }

    /** Returns the name of the current version, or an empty text. */
    String current()
    {
        return String.join("", in("current"));
    }

    /** Returns the description of the current version, or without one that of the jars of the game nodes. */
    VersionShapes running()
    {
        return describe(in(current().isEmpty() ? "jar" : "current"));
    }

    /**
     * Checks a deployment.
     *
     * @param isEdit true if the bundle was made from the current version, as {@code config put} does.
     * @throws CodedException JAR_OUTDATED for an old jar, unless the cluster has run its code as a version.
     */
    ReleaseReview ofDeployment(final String name, final boolean isTrial, final boolean isEdit)
    {
        final VersionShapes next = describe(List.of(name));
        Optional.ofNullable(lastDeployed.get()).ifPresent((it) -> described.putIfAbsent(it.getKey(), it.getValue()));
        lastDeployed = new SoftReference<>(gaps.isEmpty() ? Map.entry(name, described.get(name)) : null);
        if (next.isOutdated() && !in("current|trial|former|withdrawn").contains(name) &&
            !(isEdit && next.hasCodeOf(running())))
        {
            throw ErrorCode.JAR_OUTDATED.exception(JarMark.UPGRADE_STEP);
        }
        if (!gaps.isEmpty())
        {
            return this;
        }
        final boolean runsAlready = current().isEmpty() && in("jar").contains(name);
        final VersionShapes before = runsAlready && in("jar").size() == 1 ? describe(List.of()) : running();
        final Transition transition =
            isTrial ? Transition.TRIAL : in("former").contains(name) ? Transition.BACK : Transition.RELEASE;
        readHistory(STORE_S, before.storesValues() || next.storesValues());
        final boolean isPutKnown = history.has(current());
        final List<String> replaced = isPutKnown ? history.replacedIn(current()) : guessReplaced(before);
        addListed();
        check = new ReleaseCheck(before, next, history, transition);
        final boolean isPut = isEdit && next.hasCodeOf(before);
        if (!isPut)
        {
            ReplacedValues.undone(replaced, before, next, isPutKnown ? Harm.DATA : Harm.NOTE).forEach(check::add);
        }
        isRefused = check.isRefused() && !runsAlready;
        if (transition == Transition.RELEASE)
        {
            history.addRemovals(before, next);
        }
        history.add(name, next, isPut ? ReplacedValues.after(replaced, before, next) :
            name.equals(current()) ? List.of() : history.replacedIn(name));
        return this;
    }

    /** Without a history, the former versions with the same code show the changes of balance data alone. */
    private List<String> guessReplaced(final VersionShapes current)
    {
        return in("former").stream().map((it) -> describe(List.of(it))).takeWhile(current::hasCodeOf)
            .flatMap((it) -> ReplacedValues.after(List.of(), it, current).stream()).distinct().toList();
    }

    /** Checks the withdrawal of the trial, or else of the current version. */
    ReleaseReview ofRollback()
    {
        final boolean isTrial = !in("trial").isEmpty();
        final List<String> earlier = in("former").isEmpty() ? in("jar") : in("former").subList(0, 1);
        final VersionShapes before = describe(in(isTrial ? "trial" : "current"));
        final VersionShapes next = isTrial ? running() : describe(earlier);
        if (gaps.isEmpty() && (isTrial || !earlier.isEmpty()))
        {
            if (!isTrial && next.storesValues())
            {
                readHistory(ROLLBACK_STORE_S, true);
            }
            check = new ReleaseCheck(before, next, history, isTrial ? Transition.END_OF_TRIAL : Transition.BACK);
            isRefused = check.isRefused();
        }
        return this;
    }

    /** Returns the names of the versions whose state matches, the latest release first. */
    private List<String> in(final String states)
    {
        return versions.stream().filter((row) -> row.path("state").asText().matches(states))
            .sorted(Comparator.comparingLong((row) -> -row.path("rank").asLong()))
            .map((row) -> row.path("version").asText()).toList();
    }

    private VersionShapes describe(final List<String> names)
    {
        return VersionShapes.join(
            names.stream().map((it) -> described.computeIfAbsent(it, this::fetch)).filter(Objects::nonNull).toList());
    }

    private VersionShapes fetch(final String name)
    {
        try
        {
            return VersionFile.withScratch((file) ->
            {
                cluster.versions().fetch(VersionFile.of(name + ".jar"), file);
                return VersionShapes.of(file);
            });
        }
        catch (final CodedException ex)
        {
            addGap("version " + name, ex.getMessage());
            return null;
        }
    }

    private void readHistory(final long seconds, final boolean isNeeded)
    {
        final ExecutorService thread = DaemonThreads.scheduled("shape-history");
        try
        {
            history = RunTimeout.failAfter(
                CompletableFuture.supplyAsync(() -> new ShapeHistory(world.shapeHistory()), thread),
                seconds, TimeUnit.SECONDS).join();
            isHistoryRead = true;
        }
        catch (final CompletionException ex)
        {
            if (isNeeded)
            {
                addGap("the history of earlier versions",
                    Objects.requireNonNullElse(ex.getCause().getMessage(), "the store does not reply"));
            }
        }
        finally
        {
            thread.shutdownNow();
        }
    }

    /** The history lacks what was deployed by an earlier release, or while the store was away. */
    private void addListed()
    {
        for (final String name : in("former|withdrawn|trial|" + (current().isEmpty() ? "jar" : "current")))
        {
            if (!history.has(name) && described.computeIfAbsent(name, this::fetch) != null)
            {
                history.add(name, described.get(name), List.of());
            }
        }
    }

    private void addGap(final String subject, final String cause)
    {
        gaps.add(new ReleaseFinding(Harm.NOTE, subject, "it is not compared (" + cause + ")",
            "Check the stored documents with deploy --check"));
    }

    private Stream<ReleaseFinding> findings()
    {
        return Stream.concat(check == null ? Stream.empty() : check.findings().stream(), gaps.stream().distinct());
    }

    /** Returns the warnings. @throws CodedException VERSION_REFUSED with all findings. */
    List<String> require(final boolean isForced)
    {
        if (isRefused && !isForced)
        {
            final Map<Boolean, String> lines = findings().collect(Collectors.partitioningBy(
                this::needsForce, Collectors.mapping((it) -> "\n  " + it, Collectors.joining())));
            throw ErrorCode.VERSION_REFUSED.exception("the change would lose data or break clients, so nothing was " +
                "changed; --force accepts that:" + lines.get(true) +
                (lines.get(false).isEmpty() ? "" : "\nThese are only warnings:" + lines.get(false)));
        }
        return findings().map(ReleaseFinding::toString).toList();
    }

    private boolean needsForce(final ReleaseFinding finding)
    {
        return isRefused && check.refuses(finding);
    }

    /** Returns the result as the admin API has it. */
    ObjectNode toJson()
    {
        final ObjectNode json = Cluster.arguments().put("needsForce", isRefused);
        final ArrayNode items = json.putArray("items");
        findings().forEach((it) -> items.addObject().put("harm", it.harm().name().toLowerCase(Locale.ROOT))
            .put("needsForce", needsForce(it)).put("text", it.toString()));
        return json;
    }

    /** Stores the history of a deployment that has succeeded. Returns a sentence about a failure, or an empty text. */
    String remember()
    {
        String failure = "";
        for (final String text : isHistoryRead ? history.unstored() : List.<String>of())
        {
            try
            {
                world.rememberShape(text);
            }
            catch (final CodedException ex)
            {
                if (ex.error() != ErrorCode.ACCOUNT_CHANGE_REFUSED)
                {
                    return " The store is away, so the next deployment stores its shapes.";
                }
                failure = " One of its records is too large for the history of shapes.";
            }
        }
        return failure;
    }
}
