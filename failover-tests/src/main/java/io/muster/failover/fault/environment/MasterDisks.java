package io.muster.failover.fault.environment;

import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeSpec;
import io.muster.operations.local.ProcessKind;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A file system in a file for each master, or for the spool of each game node. It can be shut down at once, which
 * loses all data that was not synced, and it can be filled.
 */
public final class MasterDisks implements AutoCloseable
{
    /** EXT4_IOC_SHUTDOWN of Linux, also for xfs: stops the file system without writing what is in memory. */
    private static final String SHUT_DOWN = """
        import fcntl, os, struct, sys
        for folder in sys.argv[1:]:
            fd = os.open(folder, os.O_RDONLY)
            fcntl.ioctl(fd, 0x8004587D, struct.pack('I', 2))
            os.close(fd)
        """;

    private static final String SIZE = "1500M";
    private static final String FILLER = "filler";
    private static final String CANARY = "canary";
    private static final byte[] CANARY_DATA = new byte[64 << 10];
    private static final long UNMOUNT_MS = 10_000;

    private final Path images;
    private final List<Path> folders = new ArrayList<>();

    MasterDisks(final ClusterPlan plan, final ProcessKind kind)
    {
        this(plan.data().resolveSibling("disks"), plan.nodes().stream()
            .filter((spec) -> spec.kind() == kind)
            .map((spec) -> directoryOf(plan, spec)).toList());
    }

    /** Returns the directory of a master's files, or of a game node's spool. */
    static Path directoryOf(final ClusterPlan plan, final NodeSpec node)
    {
        return (node.kind() == ProcessKind.GAME ? plan.data().resolve("spool") : plan.data()).resolve(node.name());
    }

    /** Mounts a new file system at each folder. @param images directory of their files. */
    MasterDisks(final Path images, final List<Path> mountPoints)
    {
        this.images = images;
        try
        {
            Files.createDirectories(images);
            for (final Path folder : mountPoints)
            {
                make(Files.createDirectories(folder));
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private void make(final Path folder)
    {
        SystemTool.run("truncate", "-s", SIZE, image(folder));
        SystemTool.run("mkfs.ext4", "-q", "-F", image(folder));
        mount(folder);
        folders.add(folder);
    }

    private String image(final Path folder)
    {
        return images.resolve(folder.getFileName() + ".img").toString();
    }

    private void mount(final Path folder)
    {
        SystemTool.run("mount", "-o", "loop", image(folder), folder.toString());
    }

    /** Shuts down the file systems of the given folders: data that was not synced is lost. */
    void shutDown(final List<Path> chosen)
    {
        final List<String> command = new ArrayList<>(List.of("python3", "-c", SHUT_DOWN));
        for (final Path folder : chosen)
        {
            writeCanary(folder);
            command.add(folder.toString());
        }
        SystemTool.run(command);
    }

    /** Writes a file without syncing it, to prove later that unsynced data was lost. */
    private static void writeCanary(final Path folder)
    {
        try
        {
            Files.write(folder.resolve(CANARY), CANARY_DATA);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Mounts the file system again, before its process is restarted. Returns the lost bytes of the canary file. */
    long powerOn(final Path folder)
    {
        if (!Await.within(UNMOUNT_MS, () -> SystemTool.succeeds("umount", folder.toString())))
        {
            throw new SystemToolException(folder + " is still in use");
        }
        mount(folder);
        try
        {
            final Path canary = folder.resolve(CANARY);
            final long left = Files.exists(canary) ? Files.size(canary) : 0;
            Files.deleteIfExists(canary);
            return CANARY_DATA.length - left;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Fills the file system. Returns the free bytes that are left. */
    public long fill(final LocalNode node, final Path folder)
    {
        try
        {
            final long room = Files.getFileStore(folder).getUsableSpace();
            // In two steps, since the file's metadata needs space too, and other files grow meanwhile.
            SystemTool.succeeds("fallocate", "-l", String.valueOf(room - (room >> 6)),
                folder.resolve(FILLER).toString());
            SystemTool.succeeds("dd", "if=/dev/zero", "of=" + folder.resolve(FILLER + 2), "bs=64k");
            return Files.getFileStore(folder).getUsableSpace();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Frees the space again. */
    public void free(final Path folder)
    {
        try
        {
            Files.deleteIfExists(folder.resolve(FILLER));
            Files.deleteIfExists(folder.resolve(FILLER + 2));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Unmounts all; the masters' processes must have ended before. */
    @Override
    public void close()
    {
        folders.forEach((folder) ->
        {
            Await.within(UNMOUNT_MS, () -> SystemTool.succeeds("umount", folder.toString()));
            SystemTool.succeeds("rm", "-f", image(folder));
        });
        folders.clear(); // Both the cluster and its drill close the disks.
    }
}
