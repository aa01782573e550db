package io.muster.replay.restore;

import io.muster.node.disk.DurableFiles;
import io.muster.node.disk.FileTrees;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The directories that restores have renamed. They expire, since no deletion of an account reaches them. */
public final class AsideDirectories
{
    public static final int KEPT_DAYS = 30;

    /** The time begins with this file, since earlier releases have kept such directories for ever. */
    public static final String NOTICE = "EXPIRES.txt";

    private static final Pattern NAME = Pattern.compile("(?:store|spool|master-\\d+)\\.before-\\d{13}");

    private AsideDirectories()
    {
    }

    /** Returns the end of the name of a directory that is set aside now. */
    static String suffix()
    {
        return ".before-" + Instant.now().toEpochMilli();
    }

    /** Deletes the expired directories in a directory. @param log receives each deletion and each failure. */
    public static void deleteExpired(final Path parent, final Instant now, final Consumer<String> log)
    {
        final long limitMs = now.minus(Duration.ofDays(KEPT_DAYS)).toEpochMilli();
        for (final String name : Objects.requireNonNullElse(parent.toFile().list(), new String[0]))
        {
            final Path dir = parent.resolve(name);
            try
            {
                if (!NAME.matcher(name).matches() || !Files.isDirectory(dir, LinkOption.NOFOLLOW_LINKS))
                {
                    continue;
                }
                if (!Files.exists(dir.resolve(NOTICE)))
                {
                    DurableFiles.write(dir.resolve(NOTICE), "Muster deletes this directory " + KEPT_DAYS +
                        " days after its last change. To keep it, give it another name.\n");
                }
                else if (isUnusedSince(dir, limitMs))
                {
                    FileTrees.delete(dir);
                    log.accept("Deleted " + dir + ", which a restore set aside more than " + KEPT_DAYS + " days ago");
                }
            }
            catch (final IOException | UncheckedIOException ex)
            {
                log.accept("Cannot delete " + dir + ", which has expired: " + ex.getMessage());
            }
        }
    }

    /** An operator may have gone back by naming the directory in the settings. */
    private static boolean isUnusedSince(final Path dir, final long limitMs) throws IOException
    {
        try (Stream<Path> paths = Files.walk(dir))
        {
            return paths.filter(Files::isRegularFile).allMatch((file) -> file.toFile().lastModified() < limitMs);
        }
    }
}
