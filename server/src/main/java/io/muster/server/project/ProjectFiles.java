package io.muster.server.project;

import io.muster.game.engine.EngineFile;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.StrayFiles;
import io.muster.node.text.TextFile;
import io.muster.server.page.HeaderRules;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Selects the files of a project that belong to its version, and warns about each file that it skips. */
record ProjectFiles(Path root, Consumer<String> warnings)
{
    static final String CONFIG = "config";
    /** The folders with JSON files. */
    static final List<String> DATA = List.of("queues", "areas", CONFIG, EngineFile.FOLDER);
    static final String PAGE = "web/public";
    /** The only file of a page that Muster reads itself, so it must be UTF-8. */
    static final String HEADERS = "_headers";
    static final String STRAY = "it is hidden, a backup or a file of the system";

    /** The bytes of the mark in UTF-8 and UTF-16. */
    private static final Pattern MARK = Pattern.compile("\\xEF\\xBB\\xBF|\\xFF\\xFE|\\xFE\\xFF");
    private static final String REDIRECTS = "_redirects";
    private static final Map<String, String> MEANT_IN_PAGE = Map.of(
        "(.*/)?_headers?(\\.[^/]*)?|headers(\\.txt)?", HEADERS, "index\\.html?(\\.txt|\\.html)?", "index.html");
    private static final Map<String, String> MEANT = Map.of(
        "queues?(\\.json)?", "queues/", "areas?(\\.json)?", "areas/",
        "configs?(\\.json)?", "config/", "muster\\.(conf.*|json|properties)", Project.SETTINGS, "public", PAGE,
        "engine[-_]?servers?(\\.json)?", EngineFile.FOLDER + "/", "_headers(\\.txt)?", PAGE + "/" + HEADERS);

    static boolean isJar(final Path file)
    {
        final String name = String.valueOf(file.getFileName());
        return Files.isRegularFile(file) && name.endsWith(".jar") && !StrayFiles.isStray(name);
    }

    /** Warns about the names at the top of the project that resemble one of its parts, and about unread data. */
    void checkNames() throws IOException
    {
        for (final Path file : childrenOf(root))
        {
            final String name = file.getFileName().toString();
            final Optional<String> meant = MEANT.keySet().stream().filter((it) -> name.matches("(?i)" + it))
                .map(MEANT::get).filter((part) -> !Files.exists(root.resolve(part))).findAny();
            if (meant.isPresent())
            {
                skip(name, "a project has this as " + meant.get());
            }
            else if (!DATA.contains(name) && !StrayFiles.isStray(name))
            {
                unreadData(file).forEach((path) -> skip(path, name.matches("(?i)leaderboard.*") ?
                    "a game declares its leaderboards in its code" : "the folders with data are " + DATA));
            }
            if (name.matches("(?i).*\\.jar\\b.*") && !isJar(file))
            {
                skip(name, StrayFiles.isStray(name) ? STRAY : "it is no file whose name ends with .jar");
            }
        }
    }

    /** Returns the files of a folder that has only JSON and notes, unless a file of the build names that folder. */
    private List<String> unreadData(final Path part)
    {
        final String name = part.getFileName().toString();
        if (name.matches("(?i)(queue|area|leaderboard|engine-server)s?\\.json"))
        {
            return List.of(name);
        }
        final List<String> files = Stream.of(Objects.requireNonNullElse(part.toFile().list(), new String[0]))
            .filter((it) -> !StrayFiles.isStray(it) && !it.matches("(?i).*\\.(md|txt)")).sorted().toList();
        return files.isEmpty() || files.contains("package.json") ||
            !files.stream().allMatch((it) -> it.matches("(?i).*\\.json")) || isNamedByTheBuild(name) ? List.of() :
            files.stream().map((it) -> name + "/" + it).toList();
    }

    private boolean isNamedByTheBuild(final String folder)
    {
        final Pattern word = Pattern.compile("[>/\"']" + Pattern.quote(folder) + "[</\"']");
        return Stream.of("pom.xml", "build.gradle", "build.gradle.kts").map(root::resolve).filter(Files::isRegularFile)
            .map((file) -> TextFile.bytes(file, TextFile.SMALL_BYTES_MAX, ErrorCode.BUILD_FAILED))
            .anyMatch((bytes) -> word.matcher(new String(bytes, StandardCharsets.UTF_8)).find());
    }

    /** Names the cause of a failed build that the compiler calls an illegal character. No editor shows it. */
    void refuseMarkedSources(final String folder) throws IOException
    {
        for (final Path file : ProjectBuild.files(root.resolve(folder)))
        {
            if (file.toString().endsWith(".java") &&
                MARK.matcher(Files.readString(file, StandardCharsets.ISO_8859_1)).lookingAt())
            {
                throw ErrorCode.BUILD_FAILED.exception(root.relativize(file) + " begins with a byte order mark, " +
                    "which Java's compiler does not read; save the file as UTF-8 without BOM");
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
        files.keySet().forEach((path) -> MEANT_IN_PAGE.forEach((pattern, meant) ->
        {
            if (path.matches("(?i)" + pattern) && !files.containsKey(meant))
            {
                warn(PAGE + "/" + path + " is served as a plain file; a page has this as " + PAGE + "/" + meant);
            }
        }));
        if (files.containsKey(REDIRECTS))
        {
            warn(PAGE + "/" + REDIRECTS + " is served as a plain file; Muster reads no redirects");
        }
        if (files.containsKey(HEADERS))
        {
            checkHeaders(TextFile.read(files.get(HEADERS), TextFile.SMALL_BYTES_MAX, ErrorCode.VERSION_INVALID));
        }
        return files;
    }

    private void checkHeaders(final String rules)
    {
        if (rules.lines().anyMatch((line) -> TextFile.strip(line).matches("(?i)basic-auth\\s*:.*")))
        {
            throw ErrorCode.VERSION_INVALID.exception(PAGE + "/" + HEADERS +
                " has Basic-Auth, but Muster asks for no password; remove the line, or the files that it protects");
        }
        new HeaderRules(rules, this::warn);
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
        warn("skipped " + file + ": " + reason);
    }

    private void warn(final String sentence)
    {
        warnings.accept(ErrorCode.VALUE_IGNORED.code() + " " + sentence);
    }
}
