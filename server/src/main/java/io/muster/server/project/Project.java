package io.muster.server.project;

import io.muster.console.create.ClientLanguage;
import io.muster.console.local.FileTrees;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The games, the page, the queues and the settings that a server runs. A directory with a {@code pom.xml} is built into
 * a directory of the server, so that later work on the project does not change the running server. The jars and the
 * page of any other directory are used in place.
 */
public final class Project
{
    /** The name of a settings file, in a project and in a data directory. */
    public static final String SETTINGS = "muster.conf";
    /** No project: the server has the sample games and their queues. */
    public static final Project SAMPLES = new Project(null, List.of(), null, null);

    private static final String PAGE = "web/public";

    private final Path root;
    private final List<Path> jars;
    private final Path page;
    /** Null if there is nothing to build. */
    private final Path work;

    private Project(final Path root, final List<Path> jars, final Path page, final Path work)
    {
        this.root = root;
        this.jars = jars;
        this.page = page;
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
            final Path jar = new ProjectBuild(root, work).jar();
            return new Project(root, List.of(jar), isPageOn ? work.resolve("page") : null, work);
        }
        final List<Path> jars = Stream.of(Objects.requireNonNullElse(root.toFile().listFiles(),
            new File[]{ root.toFile() })).filter((file) -> file.isFile() && file.getName().endsWith(".jar"))
            .map(File::toPath).sorted().toList();
        if (jars.isEmpty())
        {
            throw ErrorCode.OPTION_INVALID.exception(
                given + " is no jar, and no directory with a pom.xml or with jars; `muster new` creates a project");
        }
        return new Project(root, jars, isPageOn ? root.resolve(PAGE) : null, null);
    }

    /** Returns the jars with games. They may not exist before {@link #build}. */
    public List<Path> jars()
    {
        return jars;
    }

    /** Returns the directory with the files of the page. */
    public Optional<Path> page()
    {
        return Optional.ofNullable(page);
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

    /**
     * Builds the jar and the page, as far as their sources have changed.
     *
     * @param sessionUrl to which the page connects.
     * @throws CodedException BUILD_FAILED, or GAME_JAR_UNUSABLE.
     */
    public void build(final String sessionUrl)
    {
        if (work != null)
        {
            final ProjectBuild build = new ProjectBuild(root, work);
            build.run(build.fingerprint());
            try
            {
                if (page != null)
                {
                    buildPage(sessionUrl);
                }
            }
            catch (final IOException ex)
            {
                throw ErrorCode.BUILD_FAILED.exception("cannot build the page of " + root + ": " + ex, ex);
            }
        }
    }

    private void buildPage(final String sessionUrl) throws IOException
    {
        final Path stamp = work.resolve("page.txt");
        if (Files.exists(stamp) && Files.readString(stamp).equals(pageSources(sessionUrl)))
        {
            return;
        }
        DurableFiles.delete(stamp);
        final PageTools tools = new PageTools(root.resolve("web"));
        if (tools.exists())
        {
            System.out.println("Building the page of " + root + " ...");
            ClientLanguage.TYPESCRIPT.write(jars.get(0), tools.typesFolder());
            tools.install();
            tools.build(sessionUrl);
        }
        FileTrees.delete(page);
        final Path built = root.resolve(PAGE).toRealPath();
        for (final Path file : ProjectBuild.files(built))
        {
            // A link must not bring a file from outside the page into the copy.
            if (file.toRealPath().startsWith(built))
            {
                final Path copy = page.resolve(built.relativize(file));
                DurableFiles.createDirectories(copy.getParent());
                DurableFiles.copy(file, copy);
            }
        }
        DurableFiles.write(stamp, pageSources(sessionUrl));
    }

    private String pageSources(final String sessionUrl) throws IOException
    {
        final List<Path> files = new ArrayList<>(List.of(jars.get(0), root.resolve("web/package.json")));
        for (final String folder : List.of("web/src", PAGE, "lib"))
        {
            files.addAll(ProjectBuild.files(root.resolve(folder)));
        }
        return sessionUrl + "\n" + ProjectBuild.describe(files.stream());
    }
}
