package io.muster.game.engine;

import io.muster.node.error.ErrorCode;
import io.muster.node.version.PageContent;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** Puts builds on the disk of a game node, and fetches only the files that the node lacks. One thread at a time. */
public final class BuildCache
{
    /** Linux cannot run a script as Git or an editor on Windows has saved it: with a BOM or with CRLF. */
    private static final Pattern WINDOWS_SCRIPT = Pattern.compile("\u00ef\u00bb\u00bf#!|#![^\n]*\r\n");
    private static final int SCRIPT_BYTES_MAX = 256 << 10;

    private final Path dir;
    private final ContentSource masters;

    /** The source of the files of builds. */
    public interface ContentSource
    {
        /** @throws CodedException VERSION_NOT_STORED. */
        void copy(PageContent content, OutputStream out) throws IOException;
    }

    public BuildCache(final Path dir, final ContentSource masters)
    {
        this.dir = dir.toAbsolutePath().normalize();
        this.masters = masters;
    }

    /** Returns the folder that has this cache, and other files of the node. */
    Path spool()
    {
        return dir.getParent();
    }

    Path homeOf(final String server)
    {
        return dir.resolve("homes").resolve(server);
    }

    /** Writes the folder of a build, and returns it. */
    Path install(final EngineType type)
    {
        final Path folder = dir.resolve("builds").resolve(type.key());
        try
        {
            delete(folder);
            Files.createDirectories(folder);
            for (final Map.Entry<String, PageContent> file : type.build.entrySet())
            {
                final Path target = folder.resolve(file.getKey()).normalize();
                if (!target.startsWith(folder))
                {
                    throw new IOException(file.getKey() + " is outside the build");
                }
                Files.createDirectories(target.getParent());
                place(fetched(file.getValue()), target);
                // A build from Windows has no modes.
                target.toFile().setExecutable(true);
            }
            return folder;
        }
        catch (final IOException | InvalidPathException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot write the build to " + folder + ": " + ex, ex);
        }
    }

    /** Copies a file. With a link, a server that writes into its folder would change other versions. */
    private static void place(final Path content, final Path target) throws IOException
    {
        final String bytes = Files.size(content) < SCRIPT_BYTES_MAX ? Files.readString(content, ISO_8859_1) : "";
        if (WINDOWS_SCRIPT.matcher(bytes).lookingAt() && !bytes.contains("\0"))
        {
            final String script = bytes.substring(bytes.indexOf("#!")).replace("\r\n", "\n");
            Files.copy(new ByteArrayInputStream(script.getBytes(ISO_8859_1)), target);
            return;
        }
        Files.copy(content, target);
    }

    /** A file is checked at each use, so it needs no sync. */
    private Path fetched(final PageContent content) throws IOException
    {
        final Path file = Files.createDirectories(dir.resolve("contents")).resolve(content.hash());
        if (!content.isIn(file))
        {
            Files.deleteIfExists(file);
            try (OutputStream out = Files.newOutputStream(file))
            {
                masters.copy(content, out);
            }
        }
        return file;
    }

    /** Deletes all that the given games do not need. */
    void keepOnly(final List<EngineType> types)
    {
        deleteAllBut("builds", types.stream().map(EngineType::key).collect(Collectors.toSet()));
        deleteAllBut("contents",
            types.stream().flatMap((it) -> it.build.values().stream()).map(PageContent::hash)
            .collect(Collectors.toSet()));
    }

    /** Deletes the homes that an earlier process has left. */
    void deleteHomes()
    {
        deleteAllBut("homes", Set.of());
    }

    private void deleteAllBut(final String folder, final Set<String> names)
    {
        Stream.ofNullable(dir.resolve(folder).toFile().listFiles()).flatMap(Stream::of)
            .filter((file) -> !names.contains(file.getName())).forEach((file) -> delete(file.toPath()));
    }

    /** Deletes as much of a tree as possible, and follows no link. */
    static void delete(final Path tree)
    {
        if (Files.isDirectory(tree, LinkOption.NOFOLLOW_LINKS))
        {
            // A server may have taken these rights away, and only root does without them.
            tree.toFile().setReadable(true);
            tree.toFile().setWritable(true);
            tree.toFile().setExecutable(true);
            Stream.ofNullable(tree.toFile().listFiles()).flatMap(Stream::of).forEach((file) -> delete(file.toPath()));
        }
        tree.toFile().delete();
    }
}
