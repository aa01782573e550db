package io.muster.server.project;

import io.muster.game.engine.EngineFile;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.Settings;
import io.muster.operations.cluster.Bundle;
import io.muster.operations.cluster.PortableJar;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The games, the page, the queues, the areas, the balance data and the settings of a studio, as {@code dev},
 * {@code serve} and {@code deploy} read them. The games are sources for Maven or Gradle, or built jars. The version
 * is written to another directory, so that later work on the project does not change a running server.
 */
public final class Project
{
    /** The name of a settings file, in a project and in a data directory. */
    public static final String SETTINGS = "muster.conf";

    /** No project: the server waits for a deployment, or has the sample games and their queues. */
    public static final Project SAMPLES = new Project(null, List.of(), false, null);

    private static final String PAGE = ProjectFiles.PAGE;
    private static final List<String> SOURCES = Stream.concat(
        Stream.concat(Stream.of("pom.xml", "src/main", "web/package.json", "web/src", PAGE),
        GradleBuild.FILES.stream()), ProjectFiles.DATA.stream()).toList();

    private final Path root;
    /** Empty if the project has sources. */
    private final List<Path> builtJars;
    private final boolean hasPage;
    private final Path work;

    private Project(final Path root, final List<Path> builtJars, final boolean hasPage, final Path work)
    {
        this.root = root;
        this.builtJars = builtJars;
        this.hasPage = hasPage;
        this.work = work;
    }

    /**
     * Finds the parts of a project, and changes nothing.
     *
     * @param given a directory or a jar.
     * @param work  receives the results of the build.
     * @throws CodedException OPTION_INVALID if there is no game.
     */
    public static Project of(final Path given, final Path work, final boolean hasPage)
    {
        final Path root = given.toAbsolutePath().normalize();
        final boolean isPageOn = hasPage && Files.isDirectory(root.resolve(PAGE));
        if (Files.isRegularFile(root.resolve("pom.xml")))
        {
            return new Project(root, List.of(), isPageOn, work);
        }
        final List<Path> jars = jarsAt(root);
        if (jars.isEmpty() && !GradleBuild.isAt(root) && !Files.isDirectory(root.resolve(EngineFile.FOLDER)))
        {
            throw ErrorCode.OPTION_INVALID.exception(given + " is no jar, and no directory with a pom.xml, a Gradle " +
                "build or jars; `muster new` creates a project");
        }
        return new Project(root, jars, isPageOn, work);
    }

    private static List<Path> jarsAt(final Path root)
    {
        return Stream.of(Objects.requireNonNullElse(root.toFile().listFiles(), new File[]{ root.toFile() }))
            .map(File::toPath).filter(ProjectFiles::isJar).sorted().toList();
    }

    /** True if a directory has the build file of Maven or Gradle. */
    public static boolean hasBuildFile(final Path root)
    {
        return Files.isRegularFile(root.resolve("pom.xml")) || GradleBuild.isAt(root);
    }

    /** Returns this project as it is now: another build may have renamed or deleted its jar. */
    public Project again()
    {
        return hasSources() ? this : of(root, work, hasPage);
    }

    private boolean isForGradle()
    {
        return hasSources() && !Files.isRegularFile(root.resolve("pom.xml")) && GradleBuild.isAt(root);
    }

    /** Returns this project with only one of its built jars. */
    public Project withJar(final Path jar)
    {
        return new Project(root, List.of(jar), hasPage, work);
    }

    public Project withoutPage()
    {
        return new Project(root, builtJars, false, work);
    }

    /** True if the games must be compiled. */
    public boolean hasSources()
    {
        return root != null && builtJars.isEmpty();
    }

    /** Returns the jars with games. They may not exist before {@link #build}. */
    public List<Path> jars()
    {
        return hasSources() ? List.of(bundle()) : builtJars;
    }

    /** Returns the place of the version for a server. */
    public Path bundle()
    {
        return work.resolve("version.jar");
    }

    /** Returns the directory of the page that a server has while no version with a page is current. */
    public Optional<Path> page()
    {
        return Optional.ofNullable(hasPage ? root.resolve(PAGE) : null);
    }

    /** Returns the directory or the downloaded jar that has the files of a large page. */
    public Optional<Path> pageFiles()
    {
        return page().or(() -> builtJars.stream().filter(PortableJar::is).findFirst());
    }

    /** Returns the directory or the downloaded jar that has the builds of the engine servers. */
    public Path buildFiles()
    {
        return Files.isDirectory(root.resolve(EngineFile.FOLDER)) || hasSources() ? root : builtJars.get(0);
    }

    /** Returns the value of {@code match.queueDir}, or empty for the queues of the samples. */
    public Optional<String> queues()
    {
        return Optional.ofNullable(root).map((dir) -> dir.resolve("queues"))
            .map((queues) -> Files.isDirectory(queues) ? queues.toString() : "");
    }

    public Optional<Path> settingsFile()
    {
        return Optional.ofNullable(root).map((dir) -> dir.resolve(SETTINGS)).filter(Files::exists);
    }

    /** Returns a text that changes when a file of the version is saved, added or removed, apart from the page. */
    public String fingerprint()
    {
        final String code = !hasSources() ? ProjectBuild.fingerprint(jarsAt(root).stream(), List.of()) :
            isForGradle() ? new GradleBuild(root, work).fingerprint() : new ProjectBuild(root, work).fingerprint();
        return code + ProjectBuild.fingerprint(Stream.of(), ProjectFiles.DATA.stream().map(root::resolve).toList()) +
            new EngineBuilds(new ProjectFiles(root, (warning) -> {})).fingerprint();
    }

    /**
     * Returns the time of the last change of the sources, or the highest number if there is none or it is unknown. An
     * archive restores the time of modification, so this is the time at which a file has changed on this disk.
     */
    public long changedMs()
    {
        long latestMs = hasSources() ? 0 : Long.MAX_VALUE;
        for (final String part : hasSources() ? SOURCES : List.<String>of())
        {
            try (Stream<Path> files = !Files.exists(root.resolve(part)) ? Stream.empty() :
                Files.walk(root.resolve(part), FileVisitOption.FOLLOW_LINKS))
            {
                for (final Path file : files.toList())
                {
                    latestMs = Math.max(latestMs, ((FileTime)Files.getAttribute(file, "unix:ctime")).toMillis());
                }
            }
            catch (final IOException | UncheckedIOException | UnsupportedOperationException ex)
            {
                return Long.MAX_VALUE;
            }
        }
        return latestMs;
    }

    /** Builds a version, and prints the warnings on standard error. */
    public Path build(final String sessionUrl, final Path bundle)
    {
        return build(sessionUrl, bundle, Settings::printWarning);
    }

    /**
     * Builds the classes and the page, as far as their sources have changed, and writes the version to a file.
     *
     * @param sessionUrl for a page that cannot connect to the server that has served it; may be empty.
     * @param warnings   receives a code and a sentence for each skipped file.
     * @throws CodedException BUILD_FAILED, GAME_JAR_UNUSABLE, or an error of a {@link Bundle}.
     */
    public Path build(final String sessionUrl, final Path bundle, final Consumer<String> warnings)
    {
        if (builtJars.size() > 1)
        {
            throw ErrorCode.OPTION_INVALID.exception(root + " has several jars, but a version has one");
        }
        try
        {
            final ProjectFiles files = new ProjectFiles(root, warnings);
            files.checkNames();
            final Path jar = hasSources() ? compile(files) : builtJars.get(0);
            try (BundleWriter writer = new BundleWriter(jar))
            {
                final boolean mayRemember = hasSources() || bundle.startsWith(work);
                writer.addMark();
                writer.addData(files);
                writer.addBuilds(files, new PageHashes(mayRemember ? work.resolve("build-hashes.txt") : null));
                if (hasPage)
                {
                    buildPage(jar, writer, sessionUrl);
                    writer.addPage(files, new PageHashes(mayRemember ? work.resolve("hashes.txt") : null));
                }
                writer.checkHeaders();
                writer.separatePage();
                return writer.write(bundle);
            }
        }
        catch (final IOException | UncheckedIOException ex)
        {
            throw ErrorCode.BUILD_FAILED.exception("cannot build " + root + ": " + ex, ex);
        }
    }

    private Path compile(final ProjectFiles files) throws IOException
    {
        try
        {
            return isForGradle() ? new GradleBuild(root, work).run() : new ProjectBuild(root, work).run(files);
        }
        catch (final CodedException ex)
        {
            files.refuseMarkedSources("src/main");
            throw ex;
        }
    }

    /**
     * Runs the tests with the project's build tool. Built jars have none.
     *
     * @throws CodedException TESTS_FAILED, or BUILD_FAILED.
     */
    public void test() throws IOException
    {
        final Path pom = root.resolve("pom.xml");
        try
        {
            if (isForGradle())
            {
                BuildTool.GRADLE.test(root);
            }
            else if (hasSources() && Files.exists(pom) &&
                (!ProjectBuild.files(root.resolve("src/test")).isEmpty() || new ProjectPom(pom).namesTests()))
            {
                BuildTool.MAVEN.test(root);
            }
        }
        catch (final CodedException ex)
        {
            new ProjectFiles(root, (warning) -> {}).refuseMarkedSources("src/test");
            throw ex;
        }
    }

    /** @param withData the jar with its balance data, without which its games cannot be loaded. */
    private void buildPage(final Path jar, final BundleWriter withData, final String sessionUrl) throws IOException
    {
        final PageTools tools = new PageTools(root.resolve("web"));
        if (!hasSources() || !tools.exists())
        {
            return;
        }
        final Path stamp = work.resolve("page.txt");
        final String url = tools.urlOfBuild(sessionUrl);
        if (!Files.exists(stamp) || !Files.readString(stamp).equals(url + pageSources(jar)))
        {
            DurableFiles.delete(stamp);
            System.out.println("Building the page of " + root + " ...");
            ClientLanguage.TYPESCRIPT.write(withData.write(work.resolve("types.jar")), tools.typesFolder());
            tools.install();
            tools.build(url);
            DurableFiles.write(stamp, url + pageSources(jar));
        }
    }

    private String pageSources(final Path jar)
    {
        return ProjectBuild.fingerprint(
            Stream.of(jar, root.resolve("web/package.json"), root.resolve("web/build.mjs")),
            Stream.of("web/src", PAGE, "lib").map(root::resolve).toList());
    }
}
