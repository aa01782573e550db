package io.muster.server;

import io.muster.codecs.Keyword;
import io.muster.game.runner.ServiceSet;
import io.muster.node.Await;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.thread.DaemonThreads;
import io.muster.node.time.RunClock;
import io.muster.node.version.PageIndex;
import io.muster.node.version.VersionFile;
import io.muster.node.version.ZipFiles;
import io.muster.operations.cluster.Bundle;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.PageUpload;
import io.muster.operations.cluster.VersionParts;
import io.muster.operations.progress.ProgressLine;
import io.muster.server.project.Project;
import io.muster.server.release.Release;
import io.muster.server.release.StartDeployment;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Makes the project of {@code muster serve} a version, as {@code muster deploy} does.
 * <p>
 * A server also takes built folders that cannot be a version, such as one with services in two jars. It then runs the
 * jars in place, with a warning. In every built folder a replaced jar and an edited page take effect without a restart.
 * The main thread owns this object until {@link #deploy}, and afterwards the thread that watches the jar.
 */
final class ServedProject implements AutoCloseable
{
    private static final long LOOK_MS = 500;
    private static final long HARMFUL_PAUSE_NS = TimeUnit.SECONDS.toNanos(2);
    /** Of a deployment that fails during pauses. */
    private static final int ATTEMPTS_MAX = 3;
    private static final String PAGE_IN_PLACE = "the page is served from its folder, and is no part of the version: ";

    private final ScheduledExecutorService watcher = DaemonThreads.scheduled("project");
    private final Consumer<String> warnings;

    private Project project;
    /** The jar of the version; null for a project with sources. */
    private Path jar;
    private String sessionUrl = "";
    private CompletableFuture<Boolean> firstRelease;
    private String builtStamp;
    private String lastStamp;
    private long version = Keyword.NONE;
    private long changedMs;
    private boolean isWatched;
    private boolean wasCurrent;
    private volatile long versionOfFolder = Keyword.NONE;

    ServedProject(final Project project, final Consumer<String> warnings)
    {
        this.project = project;
        this.warnings = warnings;
    }

    /**
     * Writes the version, and returns the jars of the project that the game node loads.
     *
     * @param furtherJars those of the setting {@code game.jars}.
     * @param isNew       true at the first start with a data directory.
     */
    List<Path> build(final String url, final List<Path> furtherJars, final boolean isNew)
    {
        sessionUrl = url;
        final List<Path> jars = project.jars();
        if (jars.isEmpty() || !project.hasSources() && !chooseJar(jars, furtherJars))
        {
            return jars;
        }
        try
        {
            writeVersion(project);
        }
        catch (final CodedException ex)
        {
            final boolean hasEarlier = Files.exists(project.bundle());
            // A new release of Muster may refuse sources that the earlier one has compiled.
            final boolean isOfSources = ex.error() == ErrorCode.VERSION_INVALID || ex.error() == ErrorCode.BUILD_FAILED;
            if (jar == null && !(hasEarlier && isOfSources))
            {
                throw ex;
            }
            if (!hasEarlier && isNew && ex.error() == ErrorCode.VERSION_INVALID)
            {
                // The jar has a copy of the balance data, whose misread numbers must not go live.
                new Bundle(jar);
            }
            warnOfRefusal(ex.getMessage() + (hasEarlier ? "; the server keeps its version" :
                "; its jars run without areas/, config/ and changes of queues/"));
            if (!hasEarlier)
            {
                return jars;
            }
        }
        isWatched = jar != null;
        return jars.stream().map((it) -> it.equals(jar) ? project.bundle() : it).toList();
    }

    /** While a version is current, only its services run. So the version must have the one jar with services. */
    private boolean chooseJar(final List<Path> jars, final List<Path> furtherJars)
    {
        final List<Path> serving =
            Stream.concat(jars.size() == 1 ? Stream.empty() : jars.stream(), furtherJars.stream())
            .filter(ServedProject::hasServices).toList();
        if (serving.size() > 1 || !jars.containsAll(serving))
        {
            warnOfRefusal("a version has one jar, and would stop the services of " + serving.get(serving.size() - 1) +
                "; the jars run without areas/, config/ and changes of queues/");
            return false;
        }
        jar = (serving.isEmpty() ? jars : serving).get(0);
        project = project.withJar(jar);
        jars.stream().filter((it) -> !it.equals(jar)).forEach((other) -> warnings.accept(
            "the version has " + jar.getFileName() + "; " + other.getFileName() + " runs beside it, without config/"));
        return true;
    }

    private static boolean hasServices(final Path file)
    {
        return ZipFiles.read(file, ServiceSet.INDEX::equals, VersionFile.BYTES_MAX).values().stream()
            .anyMatch((index) -> new String(index, StandardCharsets.UTF_8).contains(" "));
    }

    /** The bundle of an earlier start stays until the new one has passed the checks. */
    private void writeVersion(final Project form)
    {
        final Set<String> lines = new LinkedHashSet<>();
        final Path next = project.bundle().resolveSibling("next.jar");
        builtStamp = stamp();
        try
        {
            changedMs = project.changedMs();
            writeBundle(form, next, lines::add);
            final Release release = new Release(next).warn(lines::add);
            DurableFiles.rename(next, project.bundle());
            version = Keyword.of(release.name());
            versionOfFolder = jar != null && project.page().isPresent() ? version : Keyword.NONE;
            wasCurrent = false;
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot write " + project.bundle() + ": " + ex, ex);
        }
        finally
        {
            lines.forEach(warnings);
        }
    }

    private void writeBundle(final Project form, final Path file, final Consumer<String> lines)
    {
        try
        {
            form.build(sessionUrl, file, lines);
        }
        catch (final CodedException ex)
        {
            if (jar == null || project.page().isEmpty())
            {
                throw ex;
            }
            project.withoutPage().build(sessionUrl, file, lines);
            lines.accept(PAGE_IN_PLACE + ex.getMessage());
        }
    }

    /**
     * Deploys the version if that is due, and begins to watch its jar. A large page takes long, and the main thread
     * must notice a stop meanwhile, so that thread calls this until the result is true.
     *
     * @param current returns the current version.
     */
    boolean deploy(final Cluster cluster, final Path history, final LongSupplier current)
    {
        if (firstRelease == null)
        {
            firstRelease =
                CompletableFuture.runAsync(() -> begin(cluster, history, current), watcher).thenApply((done) -> true);
        }
        return firstRelease.copy().completeOnTimeout(false, LOOK_MS, TimeUnit.MILLISECONDS).join();
    }

    private void begin(final Cluster cluster, final Path history, final LongSupplier current)
    {
        if (version != Keyword.NONE)
        {
            release(cluster, history);
        }
        if (isWatched && !watcher.isShutdown())
        {
            watcher.scheduleWithFixedDelay(() ->
            {
                noteCurrent(current.getAsLong());
                if (rebuildIfReplaced())
                {
                    release(cluster, history);
                }
            }, 0, LOOK_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** After a refusal the server goes on with its current version, or with the jar of the project. */
    private void release(final Cluster cluster, final Path history)
    {
        release(cluster, history, ATTEMPTS_MAX);
    }

    private void release(final Cluster cluster, final Path history, final int attemptsLeft)
    {
        final long pausedNs = RunClock.INSTANCE.pausedNs();
        try
        {
            sendPage(cluster);
            PageUpload.sendBuilds(cluster, project.bundle(), project.buildFiles(), new ProgressLine())
                .ifPresent(System.out::println);
            // A server of 0.4 has not deployed a built project, so its operator has changed such parts by commands.
            final List<String> own = jar == null ? List.of() : VersionParts.overriddenBy(project.bundle(), cluster);
            if (!own.isEmpty())
            {
                warnOfRefusal("it would replace what a command has defined: " + String.join(", ", own) +
                    "; put those values into its files, run `muster deploy` once, and restart");
                return;
            }
            System.out.println(new StartDeployment(cluster, project.bundle(), history, changedMs).run());
        }
        catch (final IOException | CodedException ex)
        {
            // The timeouts of sockets count a pause of the server. The clock needs a moment to report the pause.
            Await.delay(LOOK_MS);
            if (attemptsLeft > 1 && RunClock.INSTANCE.pausedNs() - pausedNs >= HARMFUL_PAUSE_NS)
            {
                release(cluster, history, attemptsLeft - 1);
                return;
            }
            warnOfRefusal(ex.getMessage());
        }
    }

    /** Sends the files also if the version does not become current, since the master lists it as the node's jar. */
    private void sendPage(final Cluster cluster)
    {
        final Path files = PageIndex.of(project.bundle()).isEmpty() ? null : project.pageFiles().orElse(null);
        if (files == null)
        {
            return;
        }
        try
        {
            PageUpload.send(cluster::store, project.bundle(), files, new ProgressLine()).ifPresent(System.out::println);
        }
        catch (final CodedException ex)
        {
            if (jar == null || project.page().isEmpty() || watcher.isShutdown())
            {
                throw ex;
            }
            writeVersion(project.withoutPage());
            warnings.accept(PAGE_IN_PLACE + ex.getMessage());
        }
    }

    /** The folder may have the page of a later version. A rollback must then give the page that the version has. */
    private void noteCurrent(final long current)
    {
        versionOfFolder = wasCurrent && current != version && current != Keyword.NONE ? Keyword.NONE : versionOfFolder;
        wasCurrent |= current == version;
    }

    /** A copy takes some time, so the jar must be the same in two successive calls. Returns true for a new version. */
    boolean rebuildIfReplaced()
    {
        final String before = lastStamp;
        lastStamp = stamp();
        if (!lastStamp.equals(before) || lastStamp.equals(builtStamp) || !Files.exists(jar))
        {
            return false;
        }
        try
        {
            writeVersion(project);
            return true;
        }
        catch (final CodedException ex)
        {
            warnOfRefusal(ex.getMessage());
            return false;
        }
    }

    private String stamp()
    {
        return jar == null ? "" : jar.toFile().lastModified() + " " + jar.toFile().length();
    }

    /** Returns the version whose page is served from the folder of the project, or 0. Any thread may call this. */
    long versionOfFolder()
    {
        return versionOfFolder;
    }

    private void warnOfRefusal(final String cause)
    {
        warnings.accept("the project is not deployed: " + cause);
    }

    @Override
    public void close()
    {
        watcher.shutdownNow();
    }
}
