package io.muster.node.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.WRITE;

/**
 * The memory limit of this process's control group, which a container has. Beyond it the kernel kills a process. Reads
 * both versions of control groups; a system without them has no limit.
 */
public final class MemoryLimit
{
    /** Without a limit. */
    public static final long NONE = Long.MAX_VALUE;

    /** Version 1 reports no limit as the highest number of whole pages. */
    private static final long UNLIMITED_FROM = 1L << 60;
    private static final Path PROCESS = Path.of("/proc/self/cgroup");
    private static final Path ROOT = Path.of("/sys/fs/cgroup");

    /** The names of a version's files. */
    private enum Version
    {
        ONE("memory.limit_in_bytes", "memory.usage_in_bytes", "total_inactive_file"),
        TWO("memory.max", "memory.current", "inactive_file");

        private final String limit;
        private final String usage;
        private final String reclaimable;

        Version(final String limit, final String usage, final String reclaimable)
        {
            this.limit = limit;
            this.usage = usage;
            this.reclaimable = reclaimable;
        }
    }

    /** A group with a limit. */
    private record Group(long limitBytes, long freeBytes)
    {
    }

    private final List<Group> groups = new ArrayList<>();

    private MemoryLimit()
    {
    }

    /** Reads the limits of this process. */
    public static MemoryLimit read()
    {
        return read(PROCESS, ROOT);
    }

    /**
     * Reads the limits of a process.
     *
     * @param process lists its groups, as {@code /proc/self/cgroup}.
     * @param root    the directory in which the hierarchies are mounted.
     */
    static MemoryLimit read(final Path process, final Path root)
    {
        final MemoryLimit limit = new MemoryLimit();
        if (Files.isReadable(process))
        {
            try (Stream<String> lines = Files.lines(process))
            {
                lines.map((line) -> line.split(":", 3)).filter((fields) -> fields.length == 3).forEach((fields) ->
                {
                    if (List.of(fields[1].split(",")).contains("memory"))
                    {
                        limit.addAll(Version.ONE, root.resolve("memory"), fields[2]);
                    }
                    else if (fields[1].isEmpty())
                    {
                        limit.addAll(Version.TWO, root, fields[2]);
                    }
                });
            }
            catch (final IOException | UncheckedIOException ex)
            {
                return limit;
            }
        }
        return limit;
    }

    /** Asks the kernel to end a child before any other process if the memory runs out. Only Linux has that choice. */
    public static void endFirst(final Process child)
    {
        try (FileChannel score = FileChannel.open(Path.of("/proc/" + child.pid() + "/oom_score_adj"), WRITE))
        {
            score.write(US_ASCII.encode("1000"));
        }
        catch (final IOException ignored)
        {
            // The kernel then ends the largest process.
        }
    }

    /** Returns the lowest limit of the group and those around it, or {@link #NONE}. */
    public long limitBytes()
    {
        return groups.stream().mapToLong(Group::limitBytes).min().orElse(NONE);
    }

    /** Returns how much the process can allocate until a limit is reached, or {@link #NONE}. */
    public long freeBytes()
    {
        return groups.stream().mapToLong(Group::freeBytes).min().orElse(NONE);
    }

    /**
     * Adds a group and those around it. In a container the path may be that of the host. Then the container sees only
     * its own group, as the root of the hierarchy.
     */
    private void addAll(final Version version, final Path hierarchy, final String path)
    {
        final Path own = hierarchy.resolve(path.substring(1)).normalize();
        Path group = own.startsWith(hierarchy) ? own : hierarchy;
        while (group.startsWith(hierarchy))
        {
            add(version, group);
            group = group.getParent();
        }
    }

    private void add(final Version version, final Path group)
    {
        final long limitBytes = number(group.resolve(version.limit)).orElse(NONE);
        if (limitBytes < UNLIMITED_FROM)
        {
            final long usedBytes = number(group.resolve(version.usage)).orElse(0L);
            final long reclaimableBytes = reclaimable(group.resolve("memory.stat"), version.reclaimable);
            groups.add(new Group(limitBytes, Math.max(0, limitBytes - usedBytes + reclaimableBytes)));
        }
    }

    /** Returns the number in a file, or empty if it does not exist or contains the text {@code max}. */
    private static Optional<Long> number(final Path file)
    {
        try
        {
            return Optional.of(Long.parseLong(Files.readString(file).trim()));
        }
        catch (final IOException | NumberFormatException ex)
        {
            return Optional.empty();
        }
    }

    /** Returns the size of cached files that the kernel drops when it needs memory. */
    private static long reclaimable(final Path file, final String name)
    {
        try (Stream<String> lines = Files.lines(file))
        {
            return lines.filter((line) -> line.startsWith(name + " "))
                .mapToLong((line) -> Long.parseLong(line.substring(name.length() + 1))).findFirst().orElse(0);
        }
        catch (final IOException ex)
        {
            return 0;
        }
    }
}
