package io.muster.server.project;

import io.muster.game.engine.EngineFile;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.StrayFiles;
import io.muster.node.text.TextFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Selects the files of a project that belong to its version, and warns about each file that it skips. */
record ProjectFiles(Path root, Consumer<String> warnings)
{
    static final String CONFIG = "config";
    /** The folders with JSON files. */
    static final List<String> DATA = List.of("queues", "areas", CONFIG, EngineFile.FOLDER);
    static final String PAGE = "web/public";
    static final String HEADERS = "_headers";
    static final String STRAY = "it is hidden, a backup or a file of the system";

    /** The only file of a page that Muster reads itself, so it must be UTF-8. */
    private static final Map<String, String> MEANT = Map.of(
        "queues?(\\.json)?", "queues/", "areas?(\\.json)?", "areas/",
        "configs?(\\.json)?", "config/", "muster\\.(conf.*|json|properties)", Project.SETTINGS, "public", PAGE,
        "engine[-_]?servers?(\\.json)?", EngineFile.FOLDER + "/");

    static boolean isJar(final Path file)
    {
        final String name = String.valueOf(file.getFileName());
        return Files.isRegularFile(file) && name.endsWith(".jar") && !StrayFiles.isStray(name);
    }

    /** Warns about the names at the top of the project that resemble one of its parts. */
    void checkNames() throws IOException
    {
        for (final Path file : childrenOf(root))
        {
            final String name = file.getFileName().toString();
            MEANT.forEach((pattern, meant) ->
            {
                if (name.matches("(?i)" + pattern) && !Files.exists(root.resolve(meant)))
                {
                    skip(name, "a project has this as " + meant);
                }
            });
            if (name.matches("(?i).*\\.jar\\b.*") && !isJar(file))
            {
                skip(name, StrayFiles.isStray(name) ? STRAY : "it is no file whose name ends with .jar");
            }
        }
    }

    /** Returns the JSON files of one of {@link #DATA}, by their paths in that folder of the bundle. */
    Map<String, Path> data(final String folder) throws IOException
    {
        final Map<String, Path> files = new TreeMap<>();
        for (final Map.Entry<String, Path> it : all(folder).entrySet())
        {
            final String path = it.getKey().replaceFirst("(?i)\\.json$", ".json");
            if (!path.endsWith(".json") || path.contains("/") && !folder.equals(CONFIG))
            {
                skip(folder + "/" + it.getKey(), "only " + folder + "/NAME.json is read");
                continue;
            }
            final Path other = files.put(path, requireInside(it.getValue(), folder));
            if (other != null)
            {
                skip(root.relativize(other).toString(), it.getKey() + " has the same name");
            }
        }
        return files;
    }

    /** Returns the files of the page by their paths in it. */
    Map<String, Path> page() throws IOException
    {
        final Map<String, Path> files = all(PAGE);
        for (final Path file : files.values())
        {
            requireInside(file, PAGE);
        }
        if (files.containsKey(HEADERS) &&
            TextFile.read(files.get(HEADERS), TextFile.SMALL_BYTES_MAX, ErrorCode.VERSION_INVALID).lines()
            .anyMatch((line) -> TextFile.strip(line).matches("(?i)basic-auth\\s*:.*")))
        {
            throw ErrorCode.VERSION_INVALID.exception(PAGE + "/" + HEADERS +
                " has Basic-Auth, but Muster asks for no password; remove the line, or the files that it protects");
        }
        return files;
    }

    /** Returns the files of any folder by their paths in it. */
    Map<String, Path> all(final String folder) throws IOException
    {
        final Map<String, Path> files = new TreeMap<>();
        collect(root.resolve(folder), "", files);
        return files;
    }

    private void collect(final Path folder, final String prefix, final Map<String, Path> files) throws IOException
    {
        for (final Path file : childrenOf(folder))
        {
            final String name = file.getFileName().toString();
            if (StrayFiles.isStray(name))
            {
                skip(root.relativize(file).toString(), STRAY);
            }
            else if (Files.isRegularFile(file))
            {
                files.put(prefix + name, file);
            }
            else if (Files.isDirectory(file) && !folder.toRealPath().startsWith(file.toRealPath()))
            {
                collect(file, prefix + name + "/", files);
            }
            else
            {
                skip(root.relativize(file).toString(), "it is no file, and no link to a file");
            }
        }
    }

    /** A folder has .gitkeep and .gitignore on purpose, so they get no warning. */
    private static List<Path> childrenOf(final Path folder) throws IOException
    {
        try (Stream<Path> files = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty())
        {
            return files.filter((file) -> !file.endsWith(".gitkeep") && !file.endsWith(".gitignore")).sorted().toList();
        }
    }

    /** A link must not publish a file from elsewhere. */
    Path requireInside(final Path file, final String folder) throws IOException
    {
        if (!file.toRealPath().startsWith(root.resolve(folder).toRealPath()))
        {
            throw ErrorCode.VERSION_INVALID.exception(
                file + " is a link that leaves " + root.resolve(folder) + "; copy the file");
        }
        return file;
    }

    void skip(final String file, final String reason)
    {
        warnings.accept(ErrorCode.VALUE_IGNORED.code() + " skipped " + file + ": " + reason);
    }
}
