package io.muster.replay.restore;

import io.muster.node.disk.DurableFiles;
import io.muster.node.disk.FileTrees;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.MasterMembers;
import io.muster.operations.master.MasterPage;
import io.muster.operations.master.MasterPages;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The directories of all new replicas. They get the same files. Nothing that exists is changed or deleted. */
public final class TargetDirectories
{
    private static final String PARTIAL = ".partial";

    private final Path into;
    private final MasterMembers members;

    public TargetDirectories(final Path into, final MasterMembers members)
    {
        this.into = into;
        this.members = members;
    }

    /**
     * Checks that no replica uses the addresses or the directories.
     *
     * @param isSetAside true if existing directories are to be renamed.
     * @throws io.muster.node.error.CodedException CLUSTER_ALIVE, TARGET_NOT_EMPTY.
     */
    public void check(final boolean isSetAside)
    {
        final List<MasterPage> alive = MasterPages.of(members).readAll();
        if (!alive.isEmpty())
        {
            throw ErrorCode.CLUSTER_ALIVE.exception(alive.get(0).name() + " replies at " +
                alive.get(0).member().host() + ":" + alive.get(0).member().basePort());
        }
        for (final Path dir : directories())
        {
            if (isLocked(dir.resolve("lock")))
            {
                throw ErrorCode.CLUSTER_ALIVE.exception("a running master uses " + dir.toAbsolutePath());
            }
            if (!isSetAside && !isEmpty(dir))
            {
                throw ErrorCode.TARGET_NOT_EMPTY.exception(dir.toAbsolutePath() + " is not empty");
            }
        }
    }

    /** Returns the directories, one for each member. */
    public List<Path> directories()
    {
        return members.all().stream().map((member) -> into.resolve("master-" + member.memberId())).toList();
    }

    private static boolean isEmpty(final Path dir)
    {
        try (Stream<Path> entries = Files.exists(dir) ? Files.list(dir) : Stream.empty())
        {
            return entries.findAny().isEmpty();
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    /** A running replica locks a file of its directory, and a connection of SQLite locks its database. */
    static boolean isLocked(final Path lockFile)
    {
        if (!Files.exists(lockFile))
        {
            return false;
        }
        try (FileChannel channel = FileChannel.open(lockFile, StandardOpenOption.WRITE);
            FileLock lock = channel.tryLock())
        {
            return lock == null;
        }
        catch (final IOException ex)
        {
            return true;
        }
    }

    /**
     * Writes one replica and copies it for all members. The directories get their names when all are complete.
     *
     * @param writer receives the directory to write.
     * @return directories that were renamed because they existed.
     */
    public List<Path> write(final Consumer<Path> writer)
    {
        final List<Path> targets = directories();
        final List<Path> partials = targets.stream().map((dir) -> dir.resolveSibling(dir.getFileName() + PARTIAL))
            .toList();
        try
        {
            partials.forEach(FileTrees::delete);
            DurableFiles.createDirectories(partials.get(0));
            writer.accept(partials.get(0));
            Files.deleteIfExists(partials.get(0).resolve("archive").resolve("archive-mark.dat"));
            DurableFiles.sync(partials.get(0));
            for (final Path partial : partials.subList(1, partials.size()))
            {
                DurableFiles.copy(partials.get(0), partial);
            }
            return rename(partials, targets);
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot write " + ex.getMessage(), ex);
        }
        finally
        {
            partials.forEach(FileTrees::delete);
        }
    }

    private static List<Path> rename(final List<Path> partials, final List<Path> targets) throws IOException
    {
        final List<Path> renamed = new ArrayList<>();
        final String suffix = AsideDirectories.suffix();
        for (int i = 0; i < targets.size(); i++)
        {
            final Path target = targets.get(i);
            if (!isEmpty(target))
            {
                renamed.add(DurableFiles.rename(target, target.resolveSibling(target.getFileName() + suffix)));
            }
            Files.deleteIfExists(target);
            DurableFiles.rename(partials.get(i), target);
        }
        return renamed;
    }
}
