package io.muster.server.project;

import io.muster.game.engine.CommandDoubts;
import io.muster.game.engine.EngineFile;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.StrayFiles;
import io.muster.node.text.TextFile;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files that the engine servers of a project need on a game node. */
record EngineBuilds(ProjectFiles project)
{
    /** The files and folders in which common tools keep secrets, and the data of {@code muster dev}. */
    private static final Pattern SECRET = Pattern.compile("(?i)(.*/)?(\\.env(rc|\\.[^/]*)?|\\.(npm|net|pypi)rc|" +
        "\\.git-credentials|export_credentials\\.cfg|id_(rsa|ecdsa|ed25519)|\\.(ssh|aws|gnupg|kube|docker|muster)/.*)");

    /**
     * Returns the files by their paths in the project. Hidden files count, since an engine keeps its imported assets
     * in a folder such as {@code .godot}.
     *
     * @throws CodedException VERSION_INVALID.
     */
    Map<String, Path> files() throws IOException
    {
        final Map<String, Path> files = new TreeMap<>();
        for (final Map.Entry<String, String> declared : folders().entrySet())
        {
            final String folder = declared.getValue();
            final List<Path> found = filesIn(folder);
            if (found.isEmpty())
            {
                throw ErrorCode.VERSION_INVALID.exception(
                    declared.getKey() + ": the project has no folder " + folder + " with files");
            }
            for (final Path file : found)
            {
                if (SECRET.matcher(pathOf(file)).matches())
                {
                    project.skip(pathOf(file), "such a file has secrets, and a version is copied into backups");
                }
                else
                {
                    files.put(pathOf(file), project.requireInside(file, folder));
                }
            }
        }
        return files;
    }

    /** Returns a text that changes with the files. An open editor keeps writing hidden files, so those do not count. */
    String fingerprint()
    {
        try
        {
            final List<Path> files = new ArrayList<>();
            for (final String folder : folders().values())
            {
                filesIn(folder).stream().filter((it) -> !StrayFiles.isStray(pathOf(it))).forEach(files::add);
            }
            return ProjectBuild.fingerprint(files.stream(), List.of());
        }
        catch (final IOException | UncheckedIOException | CodedException reportedByTheBuild)
        {
            return "";
        }
    }

    /** Returns the folders by the files that name them. */
    private Map<String, String> folders() throws IOException
    {
        final Map<String, String> folders = new TreeMap<>();
        new ProjectFiles(project.root(), (warnedOfElsewhere) -> {}).data(EngineFile.FOLDER).forEach((name, file) ->
        {
            final EngineFile declared =
                EngineFile.read(name, TextFile.read(file, EngineFile.BYTES_MAX, ErrorCode.VERSION_INVALID));
            CommandDoubts.check(declared, project.warnings());
            folders.put(EngineFile.FOLDER + "/" + name, declared.folder());
        });
        folders.values().removeIf(String::isEmpty);
        return folders;
    }

    private List<Path> filesIn(final String folder) throws IOException
    {
        final Path top = project.root().resolve(folder);
        try (Stream<Path> all = Files.isDirectory(top) ? Files.walk(top, FileVisitOption.FOLLOW_LINKS) : Stream.empty())
        {
            return all.filter((it) -> Files.isRegularFile(it) && !(pathOf(it) + "/").contains("/.git/")).sorted()
                .toList();
        }
        catch (final UncheckedIOException ex)
        {
            throw ErrorCode.VERSION_INVALID.exception(ex.getCause() instanceof FileSystemLoopException loop ?
                "the link " + loop.getFile() + " leads in a circle" : "cannot read " + folder + ": " + ex.getCause(),
                ex);
        }
    }

    private String pathOf(final Path file)
    {
        return project.root().relativize(file).toString().replace(File.separatorChar, '/');
    }
}
